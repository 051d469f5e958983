package dev.synod.patterns.schedule;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskQueues;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Runs the schedules of one process in one thread, which starts with the first declaration. */
final class Scheduler implements TaskQueues.Companion {
  private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long REMINDER_NANOS = Duration.ofMinutes(1).toNanos();

  /** A longer gap between two reads may have been an outage of the database. */
  private static final Duration MAX_GAP = Round.INTERVAL.multipliedBy(3);

  private final TaskQueues queues;
  private final Host host;
  private final AtomicReference<Declarations> declarations =
      new AtomicReference<>(Declarations.NONE);
  private volatile @Nullable Contact contact;
  private volatile @Nullable Run run;

  /** The period in which this process has read the table without a gap. */
  private record Contact(Instant since, Instant last) {}

  Scheduler(TaskQueues queues) {
    this.queues = queues;
    this.host = queues.runtime().host();
  }

  void declare(UnaryOperator<Declarations> change) {
    declarations.updateAndGet(change);
    wake();
  }

  boolean hasDeclarations() {
    return !declarations.get().isEmpty();
  }

  void noteInSimulation() {
    declarations
        .get()
        .definitions()
        .keySet()
        .forEach(it -> Declarations.noteInSimulation(it, false));
  }

  /** Makes the thread read the table, unless the workers are stopped. */
  void wake() {
    Run current = run;
    if (current != null && hasDeclarations()) {
      current.wake();
    }
  }

  @Override
  public Scope start() {
    Run started = new Run();
    run = started;
    wake();
    return started::stop;
  }

  @Override
  public boolean awaitIdle(long deadline) throws InterruptedException {
    Run last = run;
    Host.Task thread = last == null ? null : last.thread;
    return thread == null || thread.joinUntil(deadline);
  }

  @Override
  public Optional<Duration> runDue() {
    return enqueueDue();
  }

  /** Runs rounds in the calling thread until nothing more can be enqueued. */
  Optional<Duration> enqueueDue() {
    while (hasDeclarations()) {
      Round.Outcome outcome = round(StoredSchedules.read(queues.runtime().store()));
      for (Map.Entry<String, RuntimeException> failure : outcome.failures().entrySet()) {
        throw new IllegalStateException(cannotRun(failure.getKey()), failure.getValue());
      }
      if (!outcome.untilRound().isZero()) {
        return outcome.untilNext();
      }
    }
    return Optional.empty();
  }

  private Round.Outcome round(StoredSchedules table) {
    Instant now = table.now();
    Contact before = contact;
    boolean unbroken =
        before != null && Duration.between(before.last(), now).abs().compareTo(MAX_GAP) <= 0;
    Instant since = before != null && unbroken ? before.since() : now;
    contact = new Contact(since, now);
    boolean canTakeOver = !since.plus(Heartbeat.TIMEOUT).isAfter(now);
    return new Round(queues, declarations.get(), table, canTakeOver).run();
  }

  private static String cannotRun(String name) {
    return "cannot run schedule '" + name + "'";
  }

  /** The time from one start of the workers to their stop. */
  private final class Run {
    private final Host.Signal signal = host.signal();
    private final AtomicBoolean started = new AtomicBoolean();
    private final Map<String, Long> reportedAt = new TreeMap<>();

    /** How long after the next round this thread has work, unless the table changes. */
    private long idleNanos;

    private volatile boolean stopped;
    private volatile Host.@Nullable Task thread;

    void wake() {
      if (!stopped && started.compareAndSet(false, true)) {
        thread = host.startWatch("enqueue recurring tasks", this::work);
      } else {
        signal.raise();
      }
    }

    void stop() {
      stopped = true;
      signal.raise();
    }

    private void work() {
      while (!stopped) {
        try {
          long pollAt = roundOrReport();
          SimulationHook.awaitPoll(
              signal, SimulationHook.Polled.TASKS, pollAt, () -> pollAt + idleNanos);
        } catch (InterruptedException ignored) {
          // Only the workers' stop ends the schedules.
        }
      }
    }

    /** Returns the time of the next round. */
    private long roundOrReport() {
      idleNanos = 0;
      try {
        StoredSchedules table = StoredSchedules.read(queues.runtime().store());
        long readAt = host.nanoTime();
        Round.Outcome outcome = round(table);
        outcome.failures().forEach((name, failure) -> report(cannotRun(name), failure));
        idleNanos = outcome.idleTime().toNanos();
        return readAt + outcome.untilRound().toNanos();
      } catch (RuntimeException | VirtualMachineError | LinkageError failure) {
        if (failure instanceof StoreException store && store.isClosed()) {
          stopped = true;
        }
        report("cannot enqueue recurring tasks; trying again", failure);
        return host.nanoTime() + (stopped ? 0 : RETRY_NANOS);
      }
    }

    private void report(String what, Throwable failure) {
      long now = host.nanoTime();
      reportedAt.values().removeIf(time -> now - time >= REMINDER_NANOS);
      if (!stopped && reportedAt.putIfAbsent(what, now) == null) {
        host.report(what, failure);
      }
    }
  }
}
