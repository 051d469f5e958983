package dev.synod.junit.spring.workers;

import dev.synod.junit.reflect.ObjectField;
import dev.synod.junit.reflect.PrivateMember;
import dev.synod.junit.spring.memory.Snapshot;
import java.security.CodeSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;

/**
 * The object whose code a thread or a task runs.
 *
 * @param own whether it belongs to the application, as opposed to a library
 * @param wrappers the thread or task itself, and the futures and decorators between the two
 */
record TaskTarget(Object object, boolean own, List<Object> wrappers) {

  /** They only pass a task on. */
  private static final List<String> DECORATORS =
      names(
          """
          org.springframework.scheduling. org.springframework.core.task. org.springframework.aop.
          org.springframework.util.concurrent. org.springframework.security.concurrent.
          org.springframework.context.event. com.google.common.util.concurrent. kotlin.concurrent.
          """);

  /** Pools, drivers, and the sandbox of a test. */
  private static final List<String> CONNECTIONS =
      names(
          """
          com.zaxxer. com.alibaba.druid. org.apache.commons.dbcp2. org.apache.commons.pool2.
          org.apache.tomcat.jdbc. com.mchange. io.agroal. oracle. org.postgresql. com.mysql.
          org.mariadb. org.h2. org.hsqldb. com.microsoft.sqlserver. org.flywaydb. liquibase.
          org.testcontainers. com.github.dockerjava. io.zonky. dev.synod.junit.jdbc.
          """);

  /** The threads of these and of the connections serve requests, logs, metrics, caches or tests. */
  private static final List<String> HOUSEKEEPING =
      names(
          """
          java. javax. jakarta. jdk. sun. com.sun. dev.synod. org.springframework. org.hibernate.
          com.atomikos. com.arjuna. org.apache.catalina. org.apache.tomcat. org.apache.coyote.
          org.eclipse.jetty. io.undertow. org.xnio. org.jboss. io.netty. reactor. org.apache.hc.
          org.apache.http. okhttp3. okio. org.slf4j. ch.qos.logback. org.apache.logging.
          org.apache.log4j. org.apache.commons.logging. io.micrometer. org.LatencyUtils.
          io.opentelemetry. io.prometheus. zipkin2. brave. io.sentry. com.codahale.metrics.
          com.github.benmanes. com.google.common. org.ehcache. net.sf.ehcache. org.junit.
          org.mockito. org.awaitility. com.github.tomakehurst. wiremock.
          """);

  private static final List<String> CALLERS =
      names("reactor.core.publisher. com.google.common.util.concurrent.");

  private static final List<String> SPRING_WORKERS =
      names("org.springframework.session. org.springframework.integration.");

  /** Quartz starts its threads before they refer to a job or a database. */
  private static final String QUARTZ = "org.quartz.";

  private static final int DEEPEST = 8;
  private static final int MOST_OBJECTS = 20_000;

  private record Step(Object object, @Nullable Step from, int depth) {}

  /** Returns the target of a thread or task; null if that is housekeeping. */
  static @Nullable TaskTarget of(Object work, Predicate<Class<?>> own) {
    Step library = null;
    for (Step step : walk(work, object -> wrapped(object, own))) {
      if (own.test(step.object.getClass())) {
        return new TaskTarget(target(step.object), true, path(step));
      }
      if (library == null && isLibrary(step.object.getClass())) {
        library = step;
      }
    }
    return library == null ? null : new TaskTarget(library.object, false, path(library));
  }

  /**
   * Returns the application's code that a stream of Reactor or a service of Guava calls from this
   * thread or task, or null. Their state is not restored, so such work stays real.
   */
  static @Nullable TaskTarget ofCallback(Object work, Predicate<Class<?>> own) {
    Function<Object, List<?>> next =
        object ->
            isIn(object.getClass().getName(), CALLERS) ? values(object) : wrapped(object, own);
    return walk(work, next).stream()
        .filter(step -> own.test(step.object.getClass()))
        .findFirst()
        .map(step -> new TaskTarget(step.object, true, path(step)))
        .orElse(null);
  }

  /** Returns the name of its class or, for a lambda, of the class that declares it. */
  String name() {
    return object.getClass().getName().replaceAll(".*\\.|\\$\\$.*", "").replace('$', '.');
  }

  /** Whether this is a library's worker, as opposed to the thread of a client or a server. */
  boolean isWorker(Predicate<Class<?>> own) {
    return this.own
        || object.getClass().getName().startsWith(QUARTZ)
        || reaches(DataSource.class::isInstance, own);
  }

  /** Whether it refers to an object of the application, such as a listener. */
  boolean mayCall(Predicate<Class<?>> own) {
    return reaches(each -> own.test(each.getClass()), own);
  }

  /** Returns the target, and the objects that it has captured or is enclosed by. */
  private List<Object> owners() {
    List<Object> owners = new ArrayList<>(List.of(object));
    values(object).stream()
        .filter(value -> value.getClass().getNestHost() == object.getClass().getNestHost())
        .forEach(owners::add);
    return owners;
  }

  /** Returns their fields that hold this thread. */
  List<ObjectField> slotsOf(Thread thread) {
    List<ObjectField> slots = new ArrayList<>();
    for (Object owner : owners()) {
      ObjectField.includingJdk(owner).stream()
          .filter(slot -> slot.field().getType() == Thread.class && !slot.isFinal())
          .filter(slot -> thread.equals(slot.get()))
          .forEach(slots::add);
    }
    return slots;
  }

  /** Records their memory; null if another thread is changing it. */
  @Nullable Snapshot snapshot(Predicate<Class<?>> own, Predicate<Object> isBean) {
    try {
      return Snapshot.of(owners(), own, isBean);
    } catch (ConcurrentModificationException inUse) {
      return null;
    }
  }

  static String jar(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    return source == null ? "" : String.valueOf(source.getLocation());
  }

  /** Whether a class belongs to a library that may have workers. */
  static boolean isLibrary(Class<?> type) {
    return !type.isArray()
        && type.getClassLoader() != null
        && !isHousekeeping(type.getName())
        && !isIn(type.getName(), DECORATORS);
  }

  /** Whether a class belongs to a library that may use the time for more than logs and timeouts. */
  static boolean mayIssueTokens(Class<?> type) {
    return isLibrary(type) || type.getName().startsWith("org.springframework.security.");
  }

  static boolean isHousekeeping(String className) {
    return (isIn(className, HOUSEKEEPING) || isConnecting(className))
        && !isIn(className, SPRING_WORKERS);
  }

  static boolean isConnecting(String className) {
    return isIn(className, CONNECTIONS);
  }

  private boolean reaches(Predicate<Object> goal, Predicate<Class<?>> own) {
    return walk(object, each -> own.test(each.getClass()) ? List.of() : parts(each)).stream()
        .anyMatch(step -> goal.test(step.object));
  }

  private static List<?> parts(Object object) {
    Class<?> type = object.getClass();
    if (isLibrary(type) || type.getName().startsWith("org.springframework.jdbc.")) {
      return values(object);
    }
    if (type.getPackageName().equals("java.util.concurrent") && !type.isArray()) {
      return object instanceof Map<?, ?> map
          ? new ArrayList<>(map.values())
          : object instanceof Collection<?> all ? new ArrayList<>(all) : List.of();
    }
    // An iterator would fail if another thread changed the collection.
    if (type.getPackageName().equals("java.util") && !type.isArray()) {
      return values(object);
    }
    return object instanceof Object[] array ? Arrays.asList(array) : List.of();
  }

  /** Returns the objects to which this one may pass the work. */
  private static List<?> wrapped(Object object, Predicate<Class<?>> own) {
    Class<?> type = object.getClass();
    if (own.test(type)) {
      return List.of();
    }
    if (isIn(type.getName(), DECORATORS) && isTask(object)) {
      return values(object);
    }
    if (isIn(type.getName(), DECORATORS)) {
      return type.getSimpleName().endsWith("MethodInvocation") ? values(object) : List.of();
    }
    List<Object> values = isTask(object) ? values(object) : new ArrayList<>();
    if (object instanceof Thread thread) {
      values.addAll(values(PrivateMember.THREAD_HOLDER.require(thread)));
    }
    return values.stream().filter(value -> isTask(value) && !(value instanceof Thread)).toList();
  }

  private static boolean isTask(Object object) {
    return object instanceof Runnable
        || object instanceof Callable
        || object instanceof Supplier
        || object instanceof ForkJoinTask;
  }

  private static List<Object> values(Object object) {
    List<Object> values = new ArrayList<>();
    for (ObjectField slot : ObjectField.includingJdk(object)) {
      Object value = slot.field().getType().isPrimitive() ? null : slot.get();
      if (value != null) {
        values.add(value);
      }
    }
    return values;
  }

  /** Returns the reachable objects, the nearest first. */
  private static List<Step> walk(Object root, Function<Object, List<?>> next) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    List<Step> steps = new ArrayList<>();
    Deque<Step> pending = new ArrayDeque<>(List.of(new Step(root, null, 0)));
    seen.add(root);
    while (!pending.isEmpty() && steps.size() < MOST_OBJECTS) {
      Step step = pending.remove();
      steps.add(step);
      for (Object object : step.depth < DEEPEST ? next.apply(step.object) : List.of()) {
        if (object != null && seen.add(object)) {
          pending.add(new Step(object, step, step.depth + 1));
        }
      }
    }
    return steps;
  }

  private static List<Object> path(Step last) {
    List<Object> path = new ArrayList<>();
    for (Step step = last.from == null ? last : last.from; step != null; step = step.from) {
      path.addFirst(step.object);
    }
    return path;
  }

  private static Object target(Object bean) {
    Object behind = AopProxyUtils.getSingletonTarget(bean);
    return behind == null ? bean : target(behind);
  }

  private static boolean isIn(String className, List<String> prefixes) {
    return prefixes.stream().anyMatch(className::startsWith);
  }

  private static List<String> names(String text) {
    return List.of(text.replace('\n', ' ').strip().split(" ", -1));
  }
}
