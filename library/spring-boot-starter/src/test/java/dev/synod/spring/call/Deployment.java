package dev.synod.spring.call;

import dev.synod.patterns.idempotency.FailureClassifier;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyOptions;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.http.IdempotentHttp;
import dev.synod.patterns.idempotency.http.IdempotentHttpOptions;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOperator;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.task.TaskOperator;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.spring.PropertyCheck;
import dev.synod.stores.h2.H2Store;
import dev.synod.stores.h2.H2Tasks;
import dev.synod.stores.jdbc.Schema;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.http.HttpMethod;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.http.client.MockClientHttpRequest;
import org.springframework.mock.http.client.MockClientHttpResponse;

/**
 * One instance of an application. {@link ReleasedInstanceTest} also compiles this file against a
 * release, so it uses only released types, and exchanges only types of the JDK.
 */
public final class Deployment implements Function<List<String>, String>, AutoCloseable {

  /** The payload of tasks, and the data of sagas. */
  public record Order(String id) {}

  private final H2Store store;
  private final H2Tasks table;
  private final TaskQueues queues;
  private final Tasks<Order> tasks;
  private final Sagas<Order> sagas;
  private final Idempotency idempotency;
  private final Runnable charge;

  /**
   * Starts an instance whose workers are stopped.
   *
   * @param provider receives the derived key of each charge, and throws if the charge fails
   */
  public Deployment(DataSource database, Consumer<String> provider) throws InterruptedException {
    H2Store.createSchema(database, Schema.DEFAULT);
    H2Tasks.createSchema(database);
    store = H2Store.over(database, Durability.MEMORY, Schema.DEFAULT);
    table = H2Tasks.over(database);
    queues = TaskQueues.over(table);
    queues.stop(Duration.ZERO);
    charge = () -> provider.accept(deriveKey());
    tasks = queues.of("charges", Order.class);
    tasks.handle(TaskOptions.DEFAULT.withAttempts(1), (order, task) -> charge.run());
    Saga<Order> saga =
        Saga.of("checkout", Order.class)
            .pivot(
                "charge",
                (order, key) -> {
                  charge.run();
                  return order;
                });
    SagaOptions once = SagaOptions.DEFAULT.onAnyStore().withAttempts(1);
    sagas = new Sagas<>(Leases.over(store), once, saga, List.of());
    idempotency =
        new Idempotency(
            Leases.over(store),
            IdempotencyOptions.DEFAULT.withRecovery(IdempotencyOptions.Recovery.RUN_AGAIN),
            FailureClassifier.cautious());
  }

  private static String deriveKey() {
    var environment =
        new MockEnvironment()
            .withProperty("synod.calls.bank.idempotency-key", "true")
            .withProperty("synod.calls.bank.timeout-duration", "1m");
    var none = new DefaultListableBeanFactory();
    CallPolicies policies =
        new CallAutoConfiguration()
            .synodCallPolicies(
                PropertyCheck.bind(Binder.get(environment), CallProperties.class),
                none.getBeanProvider(Leases.class),
                none.getBeanProvider(MeterRegistry.class),
                none.getBeanProvider(ObservationRegistry.class),
                environment);
    var request = new MockClientHttpRequest(HttpMethod.POST, URI.create("/charges"));
    try (var response =
        new CallInterceptors(policies)
            .to("bank")
            .intercept(request, new byte[] {5}, (sent, body) -> new MockClientHttpResponse())) {
      return Objects.requireNonNull(request.getHeaders().getFirst("Idempotency-Key"));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Starts or retries the work of a kind with an ID, and returns where it stops. */
  @Override
  public String apply(List<String> kindAndArgument) {
    String argument = kindAndArgument.getLast();
    try {
      return switch (kindAndArgument.getFirst()) {
        case "task" -> runTask(argument);
        case "saga" -> runSaga(argument);
        case "request" -> request(argument, "{}", charge);
        default -> request("json", argument, () -> {});
      };
    } catch (Exception failure) {
      return failure.toString();
    }
  }

  private String runTask(String id) throws Exception {
    table.transaction(connection -> tasks.in(connection).add(id, new Order(id)));
    TaskOperator operator = queues.operator();
    operator.retry(operator.find("charges", id).orElseThrow(), "ann");
    queues.start();
    TaskOperator.Case task;
    do {
      LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
      task = operator.find("charges", id).orElseThrow();
    } while (task.state() == TaskState.RUNNING
        || (task.state() == TaskState.WAITING && task.note().startsWith("retry by")));
    queues.stop(Duration.ofMinutes(1));
    return task.state() == TaskState.COMPLETED ? "done" : task.note();
  }

  private String runSaga(String id) throws InterruptedException {
    SagaOperator operator = SagaOperator.over(store);
    var parked = operator.find("saga/checkout/" + id);
    if (parked.isPresent()) {
      operator.retry(parked.get(), "ann");
    }
    String outcome = sagas.run(id, new Order(id)).toString();
    while (outcome.startsWith("UnderWay") && !outcome.contains("has version")) {
      outcome = sagas.await(id, Duration.ofMillis(50)).orElseThrow().toString();
    }
    return outcome.startsWith("Completed") ? "done" : outcome;
  }

  private String request(String key, String body, Runnable action) throws InterruptedException {
    var headers =
        Map.of("Idempotency-Key", List.of(key), "Content-Type", List.of("application/json"));
    var response =
        new IdempotentHttp(idempotency, IdempotentHttpOptions.documentedAt("about:blank"))
            .handle(
                new IdempotencyScope("", "pay"),
                IdempotentHttp.request("POST", "/", headers, body.getBytes(StandardCharsets.UTF_8)),
                (request, context) -> {
                  action.run();
                  return IdempotentHttp.response(200, "text/plain", "done");
                });
    return response.body().toUtf8();
  }

  @Override
  public void close() {
    queues.close();
    table.close();
    store.close();
  }
}
