package dev.synod.patterns.saga;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.store.CoordinationStore;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * An instance of the order service that runs the saga classes of an earlier release. Each resource
 * {@code COMMIT.jar} holds the packages {@code saga} and {@code lease} of {@code synod-patterns},
 * compiled from that commit. The stores and the host are today's, through their public types.
 */
public interface ReleasedInstance {

  /** Runs a saga with the steps {@code reserve,ship!} and parks it, as its pivot fails. */
  void park(String id) throws InterruptedException;

  int recover() throws InterruptedException;

  String find(String id) throws InterruptedException;

  /** Returns the keys of the parked and the unreadable sagas. */
  List<String> problems();

  /** Returns the keys of the unfinished sagas; not in the first release. */
  List<String> open();

  /** Cancels a saga; not in the first release. */
  boolean cancel(String key) throws InterruptedException;

  /** Skips the step of a saga; not in the first release. */
  boolean skip(String key) throws InterruptedException;

  /** Starts an instance that adds the names of its steps to {@code effects}. */
  static ReleasedInstance of(
      String commit, CoordinationStore store, Host host, List<String> effects)
      throws ReflectiveOperationException {
    return (ReleasedInstance)
        new Loader(Objects.requireNonNull(ReleasedInstance.class.getResource(commit + ".jar")))
            .loadClass(Service.class.getName())
            .getConstructor(CoordinationStore.class, Host.class, List.class)
            .newInstance(store, host, effects);
  }

  /** Prefers the released classes, and links {@link Service} against them. */
  final class Loader extends URLClassLoader {
    Loader(URL jar) {
      super(new URL[] {jar}, ReleasedInstance.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      String file = name.replace('.', '/') + ".class";
      Class<?> loaded = findLoadedClass(name);
      if (loaded != null) {
        return loaded;
      }
      if (!name.startsWith(Service.class.getName())) {
        return findResource(file) != null ? findClass(name) : super.loadClass(name, resolve);
      }
      try (InputStream in = Objects.requireNonNull(getParent().getResourceAsStream(file))) {
        byte[] code = in.readAllBytes();
        return defineClass(name, code, 0, code.length);
      } catch (IOException failure) {
        throw new ClassNotFoundException(name, failure);
      }
    }
  }

  /** The application, which uses only what the releases have. */
  final class Service implements ReleasedInstance {

    /** The data of its sagas. */
    public record Order(String item, int paid, Instant shipAt) {}

    private final Sagas<Order> sagas;
    private final SagaOperator operator;

    public Service(CoordinationStore store, Host host, List<String> effects) {
      StepAction<Order> act =
          (order, key) -> {
            if (order.item().isEmpty() && key.step().equals("ship")) {
              throw new IOException("the carrier is down");
            }
            effects.add("released " + key.step());
            return order;
          };
      Saga<Order> saga =
          Saga.of("order", Order.class)
              .step("reserve", act, (order, key) -> effects.add("released -" + key.step()))
              .pivot("ship", act);
      Duration second = Duration.ofSeconds(1);
      SagaOptions options =
          new SagaOptions(
              Duration.ofSeconds(30), Duration.ofDays(7), 1, new Backoff(second, second), true);
      Leases leases = new Leases(store, host, event -> {}, Leases.over(store, host).options());
      this.sagas = new Sagas<>(leases, options, saga, List.of());
      this.operator = new SagaOperator(leases, options);
    }

    @Override
    public void park(String id) throws InterruptedException {
      sagas.run(id, new Order("", 0, Instant.EPOCH));
    }

    @Override
    public int recover() throws InterruptedException {
      return sagas.recover();
    }

    @Override
    public String find(String id) throws InterruptedException {
      return sagas.find(id).orElseThrow().toString();
    }

    @Override
    public List<String> problems() {
      SagaOperator.Page page = operator.list("", 10);
      return page.unreadable().isEmpty() ? keys(page) : page.unreadable();
    }

    @Override
    public List<String> open() {
      return keys(operator.listOpen("", 10));
    }

    private static List<String> keys(SagaOperator.Page page) {
      return page.cases().stream().map(SagaOperator.Case::key).toList();
    }

    @Override
    public boolean cancel(String key) throws InterruptedException {
      return operator.cancel(operator.findOpen(key).orElseThrow(), "Ada");
    }

    @Override
    public boolean skip(String key) throws InterruptedException {
      return operator.skip(operator.findOpen(key).orElseThrow(), "Ada");
    }
  }
}
