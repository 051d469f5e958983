package dev.synod.patterns.task;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.task.TestTasks.Attempt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Advances the time of {@link TestTasks} from one event to the next.
 *
 * <p>The database's clock cannot be moved, so a step backdates the waiting tasks instead. A step is
 * never longer than the time to the next event, and real time passes in addition. A chain of delays
 * therefore ends within their sum, however long its handlers take.
 */
final class ManualRun {
  private static final System.Logger LOG = System.getLogger(TestTasks.class.getName());
  private static final long LOOK_NANOS = Duration.ofMillis(1).toNanos();

  /** How long a reset waits for the sagas of a test that has failed or timed out. */
  private static final long RESET_NANOS = Duration.ofSeconds(10).toNanos();

  /** The resolution of the stores. */
  private static final Duration MIN_STEP = Duration.ofNanos(1_000);

  private static final int SHOWN = 5;

  private final TaskQueues queues;
  private final Host host;
  private final ManualTime time;
  private final OwnTasks own;
  private final Map<String, ManualWorker> workers = new TreeMap<>();
  private final Set<String> unhandled = new TreeSet<>();
  private final AtomicBoolean inUse = new AtomicBoolean();

  /** What one call has run. */
  record Log(List<Attempt> attempts, boolean allowsFailures, int limit) {

    void add(Attempt attempt) {
      attempts.add(attempt);
      if (!allowsFailures && attempt.failure().isPresent()) {
        throw new AssertionError(
            attempt + ". If the test expects failures, use allowingFailures()",
            attempt.failure().get());
      }
      if (attempts.size() > limit) {
        throw new IllegalStateException(
            ("Stopped after more than %d attempts in one call. Tasks may be adding or postponing"
                    + " themselves without end; if not, use withLimit(). The last attempts:%n  %s")
                .formatted(limit, last()));
      }
    }

    private String last() {
      return attempts.subList(Math.max(0, attempts.size() - SHOWN), attempts.size()).stream()
          .map(Attempt::toString)
          .collect(Collectors.joining(System.lineSeparator() + "  "));
    }
  }

  @FunctionalInterface
  private interface Work {
    void run() throws InterruptedException;
  }

  ManualRun(TaskQueues queues, ManualTime time, OwnTasks own) {
    this.queues = queues;
    this.host = queues.runtime().host();
    this.time = time;
    this.own = own;
  }

  void advance(Duration duration, Log log) {
    alone(() -> {
      queues.handled().forEach(own::requireOnlyOwn);
      Duration left = duration;
      while (true) {
        awaitSagas(log);
        List<Duration> next = new ArrayList<>();
        queues.companions().forEach(companion -> companion.runDue().ifPresent(next::add));
        Map<String, List<StoredTask>> tasks = own.unfinished(queues.handled());
        if (runTasks(tasks, log, next) || ringTimer()) {
          continue;
        }
        if (!left.isPositive()) {
          tasks.forEach(this::explainUnrun);
          return;
        }
        time.untilNextTimer().ifPresent(next::add);
        next.add(left);
        Duration step = Collections.max(List.of(MIN_STEP, Collections.min(next)));
        own.backdate(tasks, step);
        time.skip(step);
        left = left.minus(step);
      }
    });
  }

  /**
   * Runs the queues that have due tasks, in turns, until none of them can continue.
   *
   * @param next receives the times until further tasks can run, which are valid if none has run
   * @return whether a task has run
   */
  private boolean runTasks(Map<String, List<StoredTask>> tasks, Log log, List<Duration> next)
      throws InterruptedException {
    List<ManualWorker> due = new ArrayList<>();
    for (Delivery<?> delivery : queues.deliveries()) {
      List<Duration> delays =
          tasks.getOrDefault(delivery.queue(), List.of()).stream()
              .filter(task -> task.state() == TaskState.WAITING)
              .map(StoredTask::dueIn)
              .toList();
      delays.stream().filter(Duration::isPositive).forEach(next::add);
      if (delays.contains(Duration.ZERO)) {
        due.add(
            workers.computeIfAbsent(
                delivery.queue(), absent -> new ManualWorker(delivery, time, own)));
      }
    }
    boolean ran = false;
    while (!due.isEmpty()) {
      ManualWorker worker = due.removeFirst();
      Duration untilPermit = worker.untilPermit();
      if (untilPermit.isPositive()) {
        next.add(untilPermit);
        continue;
      }
      Optional<Attempt> attempt = worker.runNext();
      if (attempt.isPresent()) {
        log.add(attempt.get());
        awaitSagas(log);
        due.add(worker);
        ran = true;
      }
    }
    return ran;
  }

  /** A queue without a handler is no error, because another application may be its consumer. */
  private void explainUnrun(String queue, List<StoredTask> left) {
    if (queues.handled().contains(queue)) {
      own.requireNotHeldBack(queue, left);
    } else if (left.stream().anyMatch(OwnTasks::isDue) && unhandled.add(queue)) {
      LOG.log(
          System.Logger.Level.WARNING,
          "The due tasks of queue '%s' did not run, because it has no handler in this test"
              .formatted(queue));
    }
  }

  private boolean ringTimer() throws InterruptedException {
    Optional<ManualTime.Alarm> alarm = time.takeDue();
    if (alarm.isPresent()) {
      alarm.get().ring();
    }
    return alarm.isPresent();
  }

  private void awaitSagas(Log log) throws InterruptedException {
    host.throwIfInterrupted();
    while (time.isBusy()) {
      host.signal().awaitUntil(host.nanoTime() + LOOK_NANOS);
    }
    time.takeFailures().forEach(log::add);
  }

  void reset() {
    alone(() -> {
      long deadline = host.nanoTime() + RESET_NANOS;
      // A saga that is still working can set another timer.
      for (boolean idle = false; !idle && host.nanoTime() - deadline < 0; ) {
        host.signal().awaitUntil(host.nanoTime() + LOOK_NANOS);
        idle = !time.isBusy() && time.untilNextTimer().isEmpty();
        time.discardTimers();
      }
      workers.clear();
      unhandled.clear();
      time.reset();
      own.reset();
    });
  }

  private void alone(Work work) {
    if (inUse.getAndSet(true)) {
      throw new IllegalStateException(
          "TestTasks is already running tasks. It cannot be called from a handler, or from tests"
              + " that run in parallel");
    }
    try {
      work.run();
    } catch (InterruptedException interrupt) {
      host.current().interrupt();
      throw new IllegalStateException("interrupted while waiting for a task or a saga", interrupt);
    } finally {
      inUse.set(false);
    }
  }
}
