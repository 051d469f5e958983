package dev.synod.micrometer;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.queue.TaskSurvey.Load;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskProblem;
import dev.synod.patterns.task.TaskQueues;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Exports the backlog, its age, the running and failing tasks, the dead letters, the pause and the
 * problems of each queue as gauges. Register them with {@code new
 * TaskMetrics(queues).bindTo(registry)}, and close this object at shutdown. The package
 * documentation lists the meters.
 *
 * <p>A background thread reads the statistics at a fixed interval, so a scrape never waits for the
 * database. The gauges are NaN after a failed read, and if the last read began more than three
 * intervals ago. Every process reports the same totals, so aggregate them with {@code max}.
 * Problems are those of this process, and are always current.
 */
public final class TaskMetrics implements MeterBinder, AutoCloseable {

  /** The default time between two reads of the statistics. */
  public static final Duration INTERVAL = Duration.ofSeconds(15);

  private static final String NAME = "name";
  private static final int STALE_INTERVALS = 3;

  private final TaskQueues queues;
  private final BooleanSupplier isInUse;
  private final TaskStore store;
  private final Host host;
  private final long intervalNanos;
  private final Host.Signal wake;
  private final UnaryOperator<String> tagOf = new LimitedNames(MicrometerObserver.NAMES);
  private final Set<String> tags = new ConcurrentSkipListSet<>();
  private final List<MeterRegistry> registries = new CopyOnWriteArrayList<>();
  private final List<Runnable> removals = new CopyOnWriteArrayList<>();
  private final List<Consumer<Map<String, Load>>> listeners = new CopyOnWriteArrayList<>();
  private final AtomicBoolean started = new AtomicBoolean();
  private volatile @Nullable Sample sample;
  private volatile boolean closed;

  private record Sample(long began, Map<String, List<Load>> byTag, List<String> pausedTags) {
    Stream<Load> loads(String tag) {
      return byTag.getOrDefault(tag, List.of()).stream();
    }

    long oldestMillis(String tag) {
      return loads(tag).mapToLong(load -> load.statistics().oldest().toMillis()).max().orElse(0);
    }
  }

  /** Creates gauges that are refreshed every 15 seconds. */
  public TaskMetrics(TaskQueues queues) {
    this(queues, INTERVAL);
  }

  /**
   * Creates gauges with a custom refresh interval.
   *
   * @param interval from one second to one day; each refresh costs two transactions, whatever the
   *     number of queues
   */
  public TaskMetrics(TaskQueues queues, Duration interval) {
    this(queues, interval, () -> true);
  }

  /** Creates gauges that do not access the store as long as the queues are not in use. */
  @Internal
  public TaskMetrics(TaskQueues queues, Duration interval, BooleanSupplier isInUse) {
    if (interval.toSeconds() < 1 || interval.compareTo(Duration.ofDays(1)) > 0) {
      throw new IllegalArgumentException(
          "the refresh interval is %s, expected 1 second to 1 day".formatted(interval));
    }
    this.queues = queues;
    this.isInUse = isInUse;
    this.store = queues.runtime().store();
    this.host = queues.runtime().host();
    this.intervalNanos = interval.toNanos();
    this.wake = host.signal();
  }

  /** Passes the counts of all queues to a listener after each refresh, on the background thread. */
  @Internal
  public void onRead(Consumer<Map<String, Load>> listener) {
    listeners.add(listener);
  }

  @Override
  public void bindTo(MeterRegistry meters) {
    registries.add(meters);
    tags.forEach(tag -> register(meters, tag));
    if (!started.getAndSet(true)) {
      host.start("task metrics", this::run);
    }
  }

  private void run() {
    boolean failing = false;
    try {
      while (!closed) {
        try {
          refresh();
          failing = false;
        } catch (RuntimeException failure) {
          sample = null;
          if (closed || (failure instanceof StoreException known && known.isClosed())) {
            return;
          } else if (!failing) {
            host.report("cannot read the statistics of the task queues; retrying", failure);
          }
          failing = true;
        }
        wake.awaitUntil(host.nanoTime() + intervalNanos);
      }
    } catch (InterruptedException ended) {
      // Only a shutdown of the process interrupts this thread.
    }
  }

  private void refresh() {
    if (!isInUse.getAsBoolean()) {
      return;
    }
    long began = host.nanoTime();
    // Handled queues get their gauges first, so that an outage at startup shows as NaN.
    queues.handled().forEach(this::track);
    Map<String, Load> loads = store.survey().loads();
    Map<String, List<Load>> byTag = new TreeMap<>();
    loads.forEach(
        (queue, load) -> byTag.computeIfAbsent(track(queue), tag -> new ArrayList<>()).add(load));
    List<String> paused = store.pauses().stream().map(pause -> track(pause.queue())).toList();
    sample = new Sample(began, byTag, paused);
    listeners.forEach(listener -> listener.accept(loads));
  }

  private String track(String queue) {
    String tag = tagOf.apply(queue);
    if (tags.add(tag)) {
      registries.forEach(meters -> register(meters, tag));
    }
    return tag;
  }

  private void register(MeterRegistry meters, String tag) {
    Supplier<Number> oldest = value(last -> last.oldestMillis(tag));
    Supplier<Number> paused = value(last -> Collections.frequency(last.pausedTags(), tag));
    List<Meter> gauges =
        new ArrayList<>(
            List.of(
                gauge(meters, "synod.task.backlog", tag, load -> load.statistics().backlog()),
                gauge(meters, "synod.task.running", tag, load -> load.statistics().running()),
                gauge(meters, "synod.task.dead", tag, load -> load.statistics().dead()),
                gauge(meters, "synod.task.failing", tag, Load::failing),
                Gauge.builder("synod.task.paused", paused).tag(NAME, tag).register(meters),
                TimeGauge.builder("synod.task.oldest", oldest, TimeUnit.MILLISECONDS)
                    .tag(NAME, tag)
                    .register(meters)));
    for (TaskProblem.Kind kind : TaskProblem.Kind.values()) {
      gauges.add(
          Gauge.builder("synod.task.problems", () -> problems(tag, kind))
              .tags(NAME, tag, "kind", kind.name().toLowerCase(Locale.ROOT))
              .register(meters));
    }
    Runnable removal = () -> gauges.forEach(meters::remove);
    removals.add(removal);
    if (closed) {
      removal.run();
    }
  }

  private long problems(String tag, TaskProblem.Kind kind) {
    return queues.problems().stream()
        .filter(problem -> problem.kind() == kind && tagOf.apply(problem.queue()).equals(tag))
        .count();
  }

  private Gauge gauge(MeterRegistry meters, String name, String tag, ToLongFunction<Load> part) {
    Supplier<Number> sum = value(last -> last.loads(tag).mapToLong(part).sum());
    return Gauge.builder(name, sum).tag(NAME, tag).register(meters);
  }

  private Supplier<Number> value(ToDoubleFunction<Sample> part) {
    return () -> {
      Sample last = sample;
      if (last == null) {
        return Double.NaN;
      }
      boolean stale = host.nanoTime() - last.began() > STALE_INTERVALS * intervalNanos;
      return stale ? Double.NaN : part.applyAsDouble(last);
    };
  }

  /** Stops the background thread, and removes the gauges from their registries. */
  @Override
  public void close() {
    closed = true;
    wake.raise();
    removals.forEach(Runnable::run);
  }
}
