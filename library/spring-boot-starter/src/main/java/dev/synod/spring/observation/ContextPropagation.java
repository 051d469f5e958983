package dev.synod.spring.observation;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.framework.DiagnosticContext;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.queue.SagaNames;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.springframework.beans.factory.DisposableBean;

/**
 * Propagates the MDC and the trace context from the thread that starts a saga or adds a task to the
 * threads that run it, in any process. Public only for {@link java.util.ServiceLoader}.
 *
 * <p>Sagas and tasks are traced like messages: the start is a producer observation, into which the
 * application's tracer writes its headers, and each resumption or attempt is a consumer
 * observation.
 */
@Internal
public final class ContextPropagation implements DiagnosticContext {

  private static final Logger LOG = LoggerFactory.getLogger(ContextPropagation.class);
  private static final List<String> TRACE_KEYS = List.of("traceId", "spanId");
  private static final String MDC_KEY = "m.";
  private static final String HEADER = "t.";

  /**
   * Turns the propagation on for as long as an application runs. This bean uses no member of the
   * enclosing class, whose initialization could deadlock with that of {@link DiagnosticContext}.
   */
  static final class Settings implements DisposableBean {

    /** The settings of the running applications; the newest apply. */
    private static final List<Settings> RUNNING = new CopyOnWriteArrayList<>();

    private final Supplier<ObservationRegistry> observations;
    private final boolean forSagas;
    private final boolean forTasks;

    /** Whether the application has chosen what sagas store, or has been warned. */
    private final AtomicBoolean informed;

    Settings(
        Supplier<ObservationRegistry> observations, @Nullable Boolean forSagas, boolean forTasks) {
      this.observations = observations;
      this.forSagas = forSagas == null || forSagas;
      this.informed = new AtomicBoolean(forSagas != null);
      this.forTasks = forTasks;
      RUNNING.addFirst(this);
    }

    @Override
    public void destroy() {
      RUNNING.remove(this);
    }
  }

  private static Optional<Settings> settings() {
    return Settings.RUNNING.stream().findFirst();
  }

  /** Earlier releases stored no MDC with sagas, so an upgrade must not begin to do so silently. */
  private static void disclose(Settings settings, Map<String, String> context) {
    if (settings.informed.get()) {
      return;
    }
    List<String> keys =
        withPrefix(MDC_KEY, context).keySet().stream()
            .filter(key -> !TRACE_KEYS.contains(key))
            .toList();
    if (!keys.isEmpty() && settings.informed.compareAndSet(false, true)) {
      LOG.warn(
          "Running sagas store the MDC entries {} in plain text. Set synod.saga.store-context to"
              + " false to prevent this, or to true to accept it.",
          keys);
    }
  }

  @Override
  public Map<String, String> capture(String saga) {
    Map<String, String> context = send("synod.saga.start", saga, settings -> settings.forSagas);
    settings().ifPresent(settings -> disclose(settings, context));
    return context;
  }

  /** The starts and signals of a saga are tasks, but the setting for sagas applies to them. */
  @Override
  public Map<String, String> captureForTask(String queue) {
    return send(
        "synod.task.add",
        queue,
        settings -> queue.startsWith(SagaNames.PREFIX) ? settings.forSagas : settings.forTasks);
  }

  @Override
  public Scope restore(String saga, Map<String, String> context) {
    return receive("synod.saga.resume", saga, context);
  }

  @Override
  public Scope restoreForTask(String queue, Map<String, String> context) {
    return receive("synod.task.receive", queue, context);
  }

  private static Map<String, String> send(
      String observation, String name, Predicate<Settings> isEnabled) {
    Map<String, String> context = new LinkedHashMap<>();
    Settings settings = settings().filter(isEnabled).orElse(null);
    if (settings == null) {
      return context;
    }
    ObservationRegistry registry = settings.observations.get();
    if (registry.getCurrentObservation() != null) {
      SenderContext<Map<String, String>> sender =
          new SenderContext<>(
              (ignored, header, value) -> context.put(HEADER + header, value), Kind.PRODUCER);
      sender.setCarrier(context);
      Observation.createNotStarted(observation, () -> sender, registry)
          .lowCardinalityKeyValue("name", name)
          .start()
          .stop();
    }
    Map<String, String> mdc = MDC.getCopyOfContextMap();
    if (mdc != null) {
      mdc.entrySet().stream()
          .filter(entry -> entry.getKey() != null && entry.getValue() != null)
          .sorted(Map.Entry.comparingByKey())
          .forEach(entry -> context.put(MDC_KEY + entry.getKey(), entry.getValue()));
    }
    return context;
  }

  private static Scope receive(String observation, String name, Map<String, String> context) {
    if (context.isEmpty()) {
      return Scope.NONE;
    }
    Map<String, String> before = MDC.getCopyOfContextMap();
    withPrefix(MDC_KEY, context).forEach(MDC::put);
    Scope trace = continueTrace(observation, name, withPrefix(HEADER, context));
    return () -> {
      trace.close();
      MDC.setContextMap(before == null ? new TreeMap<>() : before);
    };
  }

  private static Scope continueTrace(String observation, String name, Map<String, String> headers) {
    Settings settings = settings().orElse(null);
    if (settings == null || headers.isEmpty()) {
      return Scope.NONE;
    }
    ReceiverContext<Map<String, String>> receiver = new ReceiverContext<>(Map::get, Kind.CONSUMER);
    receiver.setCarrier(headers);
    Observation started =
        Observation.createNotStarted(observation, () -> receiver, settings.observations.get())
            .lowCardinalityKeyValue("name", name)
            .start();
    Observation.Scope scope = started.openScope();
    return () -> {
      scope.close();
      started.stop();
    };
  }

  private static Map<String, String> withPrefix(String prefix, Map<String, String> context) {
    Map<String, String> part = new TreeMap<>();
    context.forEach((key, value) -> {
      if (key.startsWith(prefix)) {
        part.put(key.substring(prefix.length()), value);
      }
    });
    return part;
  }
}
