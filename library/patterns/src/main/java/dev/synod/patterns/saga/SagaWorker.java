package dev.synod.patterns.saga;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.TransactionEvent;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.saga.Progress.Phase;
import dev.synod.patterns.saga.SagaMessage.Closed;
import dev.synod.patterns.saga.SagaMessage.Signal;
import dev.synod.patterns.saga.SagaMessage.Start;
import dev.synod.patterns.saga.SagaMessage.Timer;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.task.Task;
import dev.synod.patterns.task.TaskHandler;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskPostponedException;
import dev.synod.patterns.task.TaskRejectedException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Handles the starts, signals and timers of one kind of saga. A handler makes one conditional write
 * to the saga's entry, so a repeated delivery has no effect.
 *
 * <p>The steps run in a thread of their own. The handler waits for them only briefly: a backlog of
 * fast sagas then runs at the concurrency of the queue, while slow steps do not block the queue.
 */
final class SagaWorker<T> implements TaskHandler<SagaMessage> {

  /** With this many sagas running in the process, further starts are postponed. */
  static final int MAX_STARTED = 500;

  /** Signals and timers have a higher limit, so that a backlog of starts leaves room for them. */
  private static final int MAX_WOKEN = 2 * MAX_STARTED;

  private static final int CONCURRENCY = 8;
  private static final Duration SHORT_WAIT = Duration.ofMillis(50);
  private static final Duration SOON = Duration.ofMillis(5);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration LATER = Duration.ofSeconds(5);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration FIRST_LOOK = Duration.ofSeconds(30);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration REMINDER = Duration.ofHours(1);
  private static final int MAX_REASONS = 100;

  private final SagaRunner<T> runner;
  private final SagaQueue queue;
  private final Leases leases;
  private final Duration retention;

  /** When each reason for which this process cannot continue a saga was last reported. */
  private final Map<String, Long> told = new ConcurrentHashMap<>();

  SagaWorker(SagaRunner<T> runner, SagaQueue queue) {
    this.runner = runner;
    this.queue = queue;
    this.leases = runner.leases();
    this.retention = runner.options().retention();
  }

  /** An outage of the coordination store, however long, must not create dead letters. */
  TaskOptions options() {
    return TaskOptions.DEFAULT
        .withConcurrency(CONCURRENCY)
        .withAttempts(Integer.MAX_VALUE)
        .withBackoff(new Backoff(Duration.ofMillis(100), MINUTE))
        .withLease(clamp(runner.options().lease(), Duration.ofMillis(100), Duration.ofDays(1)))
        .withRetention(retention);
  }

  private static Duration clamp(Duration value, Duration least, Duration most) {
    Duration raised = value.compareTo(least) < 0 ? least : value;
    return raised.compareTo(most) > 0 ? most : raised;
  }

  @Override
  public void handle(SagaMessage message, Task task) throws InterruptedException {
    switch (message) {
      case Start start -> begin(start, task);
      case Signal signal -> deliver(signal, task);
      case Timer timer -> fire(timer);
      case Closed closed -> {}
    }
  }

  private void begin(Start start, Task task) throws InterruptedException {
    String id = start.id();
    requireRoom(MAX_STARTED, clamp(task.age().dividedBy(4), SECOND, MINUTE));
    Definitions.Resolved<T> known =
        resolved(id, 0, () -> Progress.decode(runner.key(id), start.progress()));
    SagaRunner.Reuse reuse =
        () -> {
          rejectRepeatedStart(id, task);
          runner
              .leftover(id, task.age())
              .ifPresent(reason -> {
                throw new TaskRejectedException(reason);
              });
        };
    switch (runner.begin(id, known, reuse)) {
      case SagaRunner.Begun<T>(SagaRun<T> run) -> linger(run.start());
      case SagaRunner.Existing<T>(Entry entry) -> {
        if (mayBeWithdrawn(entry)) {
          Duration longest = clamp(retention.dividedBy(4), Duration.ZERO, MINUTE);
          throw new TaskPostponedException(clamp(task.age(), SHORT_WAIT, longest));
        }
      }
    }
  }

  /** A process that got no response when it created the entry releases it in the background. */
  private static boolean mayBeWithdrawn(Entry entry) {
    Progress progress = Progress.decode(entry.key(), entry.value());
    return progress.phase() == Phase.FORWARD
        && progress.isRunnable()
        && progress.index() == 0
        && progress.attempt().equals(Progress.Attempt.FIRST);
  }

  /** A start that has outlived a whole retention may be the one that began the earlier saga. */
  private void rejectRepeatedStart(String id, Task task) {
    if (task.age().compareTo(retention) < 0) {
      return;
    }
    boolean retriedByOperator =
        task.attempt() == 1
            && queue.findStart(id).filter(t -> t.note().startsWith("retry by ")).isPresent();
    if (!retriedByOperator) {
      throw new TaskRejectedException(
          ("saga '%s' may have run and finished since this start was added;"
                  + " retry the task to run it again, or cancel the task")
              .formatted(runner.key(id)));
    }
  }

  private void deliver(Signal signal, Task task) throws InterruptedException {
    while (true) {
      Entry entry = awaitedBy(signal, task);
      Progress found = readable(signal.id(), () -> Progress.decode(entry.key(), entry.value()));
      WaitProgress waits = found.waits();
      if (waits.hasReceived(signal.name())) {
        return;
      }
      if (!waits.mayReceive(signal.name())) {
        throw new TaskRejectedException(
            "saga '%s' did not receive signal '%s', because it %s"
                .formatted(entry.key(), signal.name(), fate(found)));
      }
      if (!waits.isAtWait() || !waits.signal(found.index()).equals(Optional.of(signal.name()))) {
        throw new TaskPostponedException(untilNextLook(task));
      }
      if (waits.current().isEmpty()) {
        throw new TaskPostponedException(
            entry.held() ? clamp(task.age().dividedBy(2), SOON, SECOND) : untilNextLook(task));
      }
      if (wake(signal.id(), entry, found, wait -> wait.receive(signal))
          .filter(next -> next.waits().hasReceived(signal.name()))
          .isPresent()) {
        return;
      }
    }
  }

  /** Returns the entry of a signal's saga. Without one, the signal is postponed or rejected. */
  private Entry awaitedBy(Signal signal, Task task) throws InterruptedException {
    Optional<Entry> entry = readable(signal.id());
    if (entry.isPresent()) {
      return entry.get();
    }
    Duration left = runner.earlySignals().minus(task.age());
    if (left.isPositive()) {
      throw new TaskPostponedException(clamp(untilNextLook(task), Duration.ZERO, left));
    }
    Optional<StoredTask> start = queue.findStart(signal.id());
    if (start.isPresent() && !SagaQueue.isFinished(start.get())) {
      throw new TaskPostponedException(untilNextLook(task));
    }
    // The saga may have begun since the first read.
    return readable(signal.id())
        .orElseThrow(() ->
            new TaskRejectedException(
                "signal '%s' has no saga: '%s' was not started, or its retention has expired"
                    .formatted(signal.name(), runner.key(signal.id()))));
  }

  /**
   * The saga fetches an early signal itself, so these looks only cover a crash, or a saga that did
   * so while this handler was running. They begin soon, because the task counts as backlog. One
   * must fall within the saga's retention, or the signal could reach a later saga with its ID.
   */
  private Duration untilNextLook(Task task) {
    return clamp(task.age(), FIRST_LOOK, clamp(retention.dividedBy(4), SOON, HOUR));
  }

  private static String fate(Progress progress) {
    if (progress.phase().isForward()) {
      return "had stopped waiting for it";
    }
    return progress.phase() == Phase.COMPLETED
        ? "completed without it"
        : "was compensated: " + progress.cause();
  }

  private void fire(Timer timer) throws InterruptedException {
    while (true) {
      Optional<Entry> entry = readable(timer.id());
      if (entry.isEmpty()) {
        return;
      }
      Progress found =
          readable(timer.id(), () -> Progress.decode(entry.get().key(), entry.get().value()));
      if (!found.waits().isAtWait() || !found.step().equals(timer.step())) {
        return;
      }
      Optional<StoredWaits.Waiting> waiting = found.waits().current();
      if (waiting.isEmpty()) { // The process that added the timer can still write the entry.
        throw new TaskPostponedException(entry.get().held() ? SHORT_WAIT : LATER);
      }
      if (!waiting.get().timer().equals(timer.token())
          || wake(timer.id(), entry.get(), found, WaitAttempt::expire).isPresent()) {
        return;
      }
    }
  }

  /** Ends a wait. Returns what was written, or empty if the entry has changed since it was read. */
  private Optional<Progress> wake(
      String id, Entry entry, Progress found, Function<WaitAttempt<T>, Progress> decision)
      throws InterruptedException {
    requireRoom(MAX_WOKEN, SECOND);
    Definitions.Resolved<T> known = resolved(id, entry.revision(), () -> found);
    Progress next;
    try {
      next =
          decision
              .apply(runner.waitAt(known.saga(), id, known.progress()))
              .startingAt(runner.timeOfDay());
    } catch (HandOverException lossy) {
      throw declined(id, entry.revision(), lossy);
    }
    long sent = leases.host().nanoTime();
    Optional<Entry> written = runner.replace(entry, next);
    if (written.isEmpty()) {
      return Optional.empty();
    }
    // Only a saga that goes forward is in a hurry. Other sagas first refuse their further signals.
    boolean hurries = next.phase() == Phase.FORWARD;
    if (!hurries) {
      queue.tidy(id, found, next);
    }
    if (!next.phase().isUnderWay()) {
      new SagaEvents(leases, runner.name()).ended(next);
      return Optional.of(next);
    }
    Host.Task steps = runner.woken(known.saga(), id, written.get(), next, sent).start();
    if (hurries) {
      queue.tidy(id, found, next);
    }
    linger(steps);
    return Optional.of(next);
  }

  private void requireRoom(int most, Duration otherwise) {
    if (Math.max(runner.running.get(), runner.stuck.count()) >= most) {
      throw new TaskPostponedException(otherwise);
    }
  }

  private void linger(Host.Task steps) {
    try {
      steps.joinUntil(leases.deadlineIn(SHORT_WAIT));
    } catch (InterruptedException shutdown) {
      // The task is done, and must not be delivered again.
    }
  }

  private Definitions.Resolved<T> resolved(String id, long revision, Supplier<Progress> progress) {
    try {
      Definitions.Resolved<T> known = runner.definitions().resolve(progress.get());
      runner.codecWarning.check(known.saga(), known.progress());
      return known;
    } catch (RuntimeException unreadable) {
      throw declined(id, revision, unreadable);
    }
  }

  private TaskPostponedException declined(String id, long revision, RuntimeException why) {
    runner.census.declined(runner.key(id), revision, String.valueOf(why.getMessage()));
    return leftToOthers(id, why);
  }

  private Optional<Entry> readable(String id) throws InterruptedException {
    Optional<Entry> entry = leases.read(runner.key(id), leases.deadline());
    return readable(id, () -> entry.filter(found -> !Progress.isForgotten(found)));
  }

  private <R> R readable(String id, Supplier<R> reader) {
    try {
      return reader.get();
    } catch (RuntimeException unreadable) {
      throw leftToOthers(id, unreadable);
    }
  }

  /** Leaves a saga that this process cannot read to another one, as during a deployment. */
  private TaskPostponedException leftToOthers(String id, RuntimeException unreadable) {
    String reason = String.valueOf(unreadable.getMessage());
    long now = leases.host().nanoTime();
    Long last = told.get(reason);
    if (last == null || now - last >= REMINDER.toNanos()) {
      if (told.size() >= MAX_REASONS) {
        told.clear();
      }
      told.put(reason, now);
      leases
          .observer()
          .happened(new TransactionEvent.SagaUnreadable(runner.name(), runner.key(id), reason));
    }
    return new TaskPostponedException(LATER);
  }
}
