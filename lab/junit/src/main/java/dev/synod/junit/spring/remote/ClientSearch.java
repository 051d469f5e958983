package dev.synod.junit.spring.remote;

import dev.synod.core.api.Internal;
import dev.synod.junit.reflect.ObjectField;
import dev.synod.junit.reflect.PrivateMember;
import dev.synod.junit.run.RunThreads;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the clients of an application, and lets their transports be replaced.
 *
 * <p>Many clients are not beans: a service builds one in its constructor, or a proxy hides it. So
 * the search follows the fields of each bean. It does so before the bean is initialized, so that no
 * call at startup reaches the network, and again before the first run, when the beans are complete.
 * A client in a static field outlives the application context and may be used by other tests, so
 * its transport is replaced only for the duration of a run.
 */
@Internal
public final class ClientSearch implements BeanPostProcessor {

  /** Replaces the transport of the clients of one library. */
  public interface Library {
    /** Is called with every object found, possibly more than once. */
    void adapt(Object found, Replacer replacer);
  }

  /** Changes a field of a client. */
  public interface Replacer {
    /** Replaces the value of a field with a function of it. */
    void replace(Object client, String field, UnaryOperator<@Nullable Object> replacement);

    /** Replaces the value of a declared field. Libraries use this method. */
    default void replace(
        Object client, PrivateMember field, UnaryOperator<@Nullable Object> replacement) {
      replace(client, field.member(), replacement);
    }
  }

  /** Frameworks whose large object graphs hold no clients of the application. */
  private static final List<String> SKIPPED =
      List.of(
          "org.springframework.",
          "org.hibernate.",
          "org.apache.",
          "org.mybatis.",
          "org.mockito.",
          "org.slf4j.",
          "org.aspectj.",
          "org.h2.",
          "org.postgresql.",
          "org.junit.",
          "net.bytebuddy.",
          "com.fasterxml.",
          "tools.jackson.",
          "com.zaxxer.",
          "com.github.benmanes.",
          "ch.qos.",
          "io.micrometer.",
          "io.netty.",
          "reactor.",
          "jakarta.");

  /** The parts of those frameworks that do. */
  private static final List<String> SEARCHED =
      List.of(
          "org.springframework.web.client.",
          "org.springframework.web.service.",
          "org.springframework.web.reactive.function.client.",
          "org.springframework.aop.",
          "org.springframework.cloud.openfeign.",
          "org.springframework.security.oauth2.",
          "org.springframework.kafka.core.",
          "org.springframework.kafka.config.",
          "org.springframework.kafka.listener.",
          "org.springframework.amqp.rabbit.core.",
          "org.springframework.amqp.rabbit.retry.",
          "org.springframework.jms.core.");

  /** The clients of tests. Ordinary tests use the same beans, to call any server. */
  private static final List<String> OF_TESTS =
      List.of(
          "org.springframework.boot.test.web.client.",
          "org.springframework.boot.resttestclient.",
          "org.springframework.test.web.reactive.server.",
          "org.springframework.test.web.servlet.client.");

  /** The swaps for the clients of one test method. */
  private record OfTest(List<Swap> swaps) implements AutoCloseable {
    @Override
    public void close() {}
  }

  /** A replacement that lasts for a run. A test may change the field between the runs. */
  private static final class Swap {

    private final ObjectField field;
    private final UnaryOperator<@Nullable Object> with;
    private @Nullable Object original;
    private @Nullable Object replacement;

    Swap(ObjectField field, UnaryOperator<@Nullable Object> with) {
      this.field = field;
      this.with = with;
      this.original = field.get();
      this.replacement = with.apply(original);
    }

    @SuppressWarnings("ReferenceEquality") // An equal object may be another transport.
    void apply(RunThreads threads) {
      Object found = field.get();
      if (found != original) {
        original = found;
        replacement = threads.<@Nullable Object, RuntimeException>outside(() -> with.apply(found));
      }
      field.set(replacement);
      threads.resources().onEnd(() -> field.set(found));
    }
  }

  private final List<Library> libraries;
  private final boolean shared;
  private final Set<Object> beans = Collections.synchronizedSet(identitySet());
  private final Set<Class<?>> classes = ConcurrentHashMap.newKeySet();
  private final List<Swap> runSwaps = new ArrayList<>();
  private volatile boolean complete;

  /** Creates a search among beans that only simulated tests use. */
  public ClientSearch(List<Library> libraries) {
    this(libraries, false);
  }

  /**
   * Creates a search for the clients of the given libraries.
   *
   * @param shared whether ordinary tests use the beans, so that all clients are real between runs
   */
  public ClientSearch(List<Library> libraries, boolean shared) {
    this.libraries = List.copyOf(libraries);
    this.shared = shared;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    return searchBean(bean);
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    return searchBean(bean);
  }

  /** Makes sure that all clients are adapted during the given run. */
  public void attach(RunThreads threads) {
    if (!complete) {
      complete = true;
      threads.outside(() -> {
        search(
            beans.stream().filter(bean -> !isOfTests(bean)).toList(),
            shared ? duringRuns(runSwaps) : ClientSearch::replace);
        search(staticValues(), duringRuns(runSwaps));
        return true;
      });
    }
    swap(threads, runSwaps);
  }

  /**
   * Adapts the clients of a test during the given run.
   *
   * @param searches those of all instances
   * @param holders the objects of the test
   */
  public static void attachTest(
      RunThreads threads, List<ClientSearch> searches, List<Object> holders) {
    Supplier<OfTest> find = () -> threads.outside(() -> searchTest(searches, holders));
    swap(threads, threads.scope().shared(OfTest.class, OfTest.class, find).swaps());
  }

  private static OfTest searchTest(List<ClientSearch> searches, List<Object> holders) {
    ClientSearch search = new ClientSearch(searches.getFirst().libraries);
    searches.forEach(instance -> search.beans.addAll(instance.beans));
    List<Object> roots = new ArrayList<>(holders);
    search.beans.stream().filter(ClientSearch::isOfTests).forEach(roots::add);
    List<Swap> swaps = new ArrayList<>();
    search.search(roots, duringRuns(swaps));
    search.search(search.staticValues(), duringRuns(swaps));
    return new OfTest(swaps);
  }

  private static boolean isOfTests(Object bean) {
    return OF_TESTS.stream().anyMatch(bean.getClass().getName()::startsWith);
  }

  private static void swap(RunThreads threads, List<Swap> swaps) {
    swaps.forEach(swap -> swap.apply(threads));
  }

  private Object searchBean(Object bean) {
    RunThreads.Work<Object, RuntimeException> work =
        () -> {
          search(shared || isOfTests(bean) ? List.of() : List.of(bean), ClientSearch::replace);
          // Prototypes that are created during the runs would accumulate.
          if (!complete) {
            beans.add(bean);
          }
          return bean;
        };
    RunThreads threads = RunThreads.current();
    return threads == null ? work.call() : threads.outside(work);
  }

  private static void replace(Object client, String field, UnaryOperator<@Nullable Object> with) {
    ObjectField transport = ObjectField.named(client, field);
    transport.set(with.apply(transport.get()));
  }

  private static Replacer duringRuns(List<Swap> swaps) {
    return new Replacer() {
      @Override
      public void replace(Object client, String field, UnaryOperator<@Nullable Object> with) {
        swaps.add(new Swap(ObjectField.named(client, field), with));
      }
    };
  }

  private void search(List<Object> roots, Replacer replacer) {
    Set<Object> seen = identitySet();
    seen.addAll(roots);
    Deque<Object> open = new ArrayDeque<>(roots);
    while (!open.isEmpty()) {
      Object found = open.pop();
      libraries.forEach(library -> library.adapt(found, replacer));
      for (Object part : parts(found)) {
        if (part != null && !beans.contains(part) && seen.add(part)) {
          open.add(part);
        }
      }
    }
  }

  private List<@Nullable Object> parts(Object found) {
    List<@Nullable Object> parts = new ArrayList<>();
    if (Proxy.isProxyClass(found.getClass())) {
      parts.add(Proxy.getInvocationHandler(found));
    } else if (found instanceof Object[] array) {
      Collections.addAll(parts, array);
    } else if (isJdk(found.getClass())) {
      addContents(found, parts);
    } else {
      for (Class<?> type = found.getClass(); isSearched(type); type = type.getSuperclass()) {
        classes.add(type);
        addValues(type, found, parts);
      }
    }
    return parts;
  }

  private static void addContents(Object found, List<@Nullable Object> parts) {
    try {
      switch (found) {
        case Collection<?> elements -> parts.addAll(elements);
        case Map<?, ?> entries -> parts.addAll(entries.values());
        case Optional<?> optional -> parts.add(optional.orElse(null));
        case AtomicReference<?> reference -> parts.add(reference.get());
        default -> {}
      }
    } catch (ConcurrentModificationException busy) {
      // A client that is missed here is reported when it tries to connect.
    }
  }

  private List<Object> staticValues() {
    List<@Nullable Object> values = new ArrayList<>();
    List.copyOf(classes).forEach(type -> addValues(type, null, values));
    List<Object> roots = new ArrayList<>();
    for (Object value : values) {
      if (value != null && !beans.contains(value)) {
        roots.add(value);
      }
    }
    return roots;
  }

  /** Adds the values of the instance fields, or of the static fields if there is no owner. */
  private static void addValues(
      Class<?> type, @Nullable Object owner, List<@Nullable Object> values) {
    try {
      for (Field field : type.getDeclaredFields()) {
        if (Modifier.isStatic(field.getModifiers()) == (owner == null)
            && !field.getType().isPrimitive()
            && field.trySetAccessible()) {
          values.add(ReflectionUtils.getField(field, owner));
        }
      }
    } catch (NoClassDefFoundError optionalDependency) {
      // A class whose fields have types that are not on the class path cannot be inspected.
    }
  }

  private static boolean isSearched(@Nullable Class<?> type) {
    if (type == null || isJdk(type)) {
      return false;
    }
    String name = type.getName();
    return SEARCHED.stream().anyMatch(name::startsWith)
        || OF_TESTS.stream().anyMatch(name::startsWith)
        || (SKIPPED.stream().noneMatch(name::startsWith)
            && !type.getProtectionDomain().equals(ClientSearch.class.getProtectionDomain()));
  }

  private static boolean isJdk(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
  }

  private static Set<Object> identitySet() {
    return Collections.newSetFromMap(new IdentityHashMap<>());
  }
}
