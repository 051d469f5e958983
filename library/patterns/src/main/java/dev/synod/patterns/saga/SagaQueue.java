package dev.synod.patterns.saga;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.SagaMessage.Closed;
import dev.synod.patterns.saga.SagaMessage.Signal;
import dev.synod.patterns.saga.SagaMessage.Start;
import dev.synod.patterns.saga.SagaMessage.Timer;
import dev.synod.patterns.saga.StoredWaits.Waiting;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.ManualTime;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * The task queue of one kind of saga, which carries its starts, signals and timers.
 *
 * <p>A signal of a saga has one task ID. Its sender adds a {@link Signal} under that ID, and
 * whoever ends the wait without the signal adds a {@link Closed}. The database accepts only the
 * first, which decides the race, and tells the sender so in the sender's own transaction. A sender
 * that finds the wait's timer due adds the {@code Closed} itself, because no worker may be running.
 */
final class SagaQueue {

  private static final int CLEAN_UP_BATCH = 1_000;

  /** Before a deadline is this close by the sender's clock, the database is not asked about it. */
  private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

  private final TaskQueues queues;
  private final TaskStore store;
  private final Tasks<SagaMessage> tasks;
  private volatile Optional<ManualSagas> manual = Optional.empty();

  SagaQueue(TaskQueues queues, String saga) {
    this.queues = queues;
    this.store = queues.runtime().store();
    this.tasks = queues.of(SagaOperator.PREFIX + saga, new SagaMessage.Codec()).withoutRunIds();
  }

  /** Returns the queue as seen from the transaction of the application's framework. */
  Tasks<SagaMessage> tasks() {
    return tasks;
  }

  /** Lets a test that advances time control the sagas, if these are the queues of such a test. */
  void joinTest(SagaRunner<?> runner) {
    queues
        .manualTime()
        .ifPresent(time -> {
          ManualSagas sagas = new ManualSagas(runner, time);
          time.join(sagas);
          manual = Optional.of(sagas);
        });
  }

  Optional<ManualSagas> manual() {
    return manual;
  }

  /** Returns the host's time of day, unless a test advances time. */
  Optional<Instant> timeOfDay(Host host) {
    return queues.manualTime().map(ManualTime::now).or(host::timeOfDay);
  }

  private static String startId(String id) {
    return "start/" + id;
  }

  private static String signalId(String id, String signal) {
    return "signal/" + signal + "/" + id;
  }

  private static String timerId(String id, String token) {
    return "timer/" + token + "/" + id;
  }

  static boolean start(Tasks<SagaMessage> transaction, Start start) {
    return transaction.add(startId(start.id()), start);
  }

  static SignalResult signal(Tasks<SagaMessage> transaction, Signal signal) {
    return offer(transaction, signal, signal);
  }

  /**
   * Sends a signal to a saga whose entry the sender has read.
   *
   * @param now the sender's time of day, if it has a wall clock
   */
  static SignalResult signal(
      Tasks<SagaMessage> transaction, Signal signal, WaitProgress waits, Optional<Instant> now) {
    if (waits.hasReceived(signal.name())) {
      return SignalResult.DUPLICATE;
    }
    boolean late =
        !waits.mayReceive(signal.name())
            || waits
                .lastChanceFor(signal.name())
                .filter(wait -> isOverdue(transaction, signal.id(), wait, now))
                .isPresent();
    return late ? refuse(transaction, signal) : signal(transaction, signal);
  }

  /** The sender's clock decides only if the timer is newer than the transaction's snapshot. */
  private static boolean isOverdue(
      Tasks<SagaMessage> transaction, String id, Waiting wait, Optional<Instant> now) {
    Optional<Duration> left =
        now.flatMap(time -> wait.deadline().map(end -> Duration.between(time, end)));
    if (left.filter(time -> time.compareTo(CLOCK_SKEW) > 0).isPresent()) {
      return false;
    }
    return transaction
        .find(timerId(id, wait.timer()))
        .map(SagaQueue::hasComeDue)
        .orElseGet(() -> left.filter(time -> !time.isPositive()).isPresent());
  }

  /** After a claim, {@code dueIn} refers to the lease or the next attempt, not to the deadline. */
  private static boolean hasComeDue(StoredTask timer) {
    return timer.state() != TaskState.CANCELED && (timer.token() != 0 || timer.dueIn().isZero());
  }

  /** Refuses a signal whose wait is over, unless another sender was told that it is accepted. */
  private static SignalResult refuse(Tasks<SagaMessage> transaction, Signal signal) {
    SignalResult result = offer(transaction, signal, new Closed(signal.id()));
    return result == SignalResult.ACCEPTED ? SignalResult.TOO_LATE : result;
  }

  private static SignalResult offer(
      Tasks<SagaMessage> transaction, Signal signal, SagaMessage message) {
    String taskId = signalId(signal.id(), signal.name());
    // The second round is for a task whose retention ends between the two statements.
    for (int round = 0; round < 2; round++) {
      if (transaction.add(taskId, message)) {
        return SignalResult.ACCEPTED;
      }
      Optional<StoredTask> first = transaction.find(taskId);
      if (first.isPresent()) {
        return first.get().state() != TaskState.CANCELED
                && transaction.payload(first.get()) instanceof Signal
            ? SignalResult.DUPLICATE
            : SignalResult.TOO_LATE;
      }
    }
    throw new StoreException(
        "task '%s' exists but is not visible; retry the transaction".formatted(taskId), true, null);
  }

  /** Runs work in a transaction of its own. */
  <R> R committed(Function<Tasks<SagaMessage>, R> work) {
    try {
      return store.transaction(connection -> work.apply(tasks.in(connection)));
    } catch (RuntimeException failure) {
      throw failure;
    } catch (Exception failure) {
      throw new StoreException("queue '%s': %s".formatted(tasks.name(), failure), true, failure);
    }
  }

  /** Returns the start of a saga, in any state. */
  Optional<StoredTask> findStart(String id) {
    return store.find(tasks.name(), startId(id));
  }

  /** Cancels the start of a saga, unless a worker holds it. */
  void cancelStart(String id) {
    committed(queue -> queue.cancel(startId(id)));
  }

  /** Returns the task that has decided a wait, in any state. */
  Optional<StoredTask> findSignal(String id, String signal) {
    return store.find(tasks.name(), signalId(id, signal));
  }

  SagaMessage message(StoredTask task) {
    return tasks.payload(task);
  }

  static boolean isFinished(StoredTask task) {
    return task.state() == TaskState.COMPLETED || task.state() == TaskState.CANCELED;
  }

  /** Refuses a signal from now on. Returns the task that was first, if there is one. */
  Optional<StoredTask> close(String id, String signal) {
    String taskId = signalId(id, signal);
    return committed(
        queue -> queue.add(taskId, new Closed(id)) ? Optional.empty() : queue.find(taskId));
  }

  void startTimer(Timer timer, Duration delay) {
    committed(queue -> queue.after(delay).add(timerId(timer.id(), timer.token()), timer));
  }

  /**
   * Updates the tasks of a saga after a write of its entry: cancels a timer that has lost, closes
   * the signals that the saga no longer waits for, and makes postponed signals due.
   *
   * <p>Safety does not depend on this. If it fails, the timer has no effect when it fires, and the
   * handler of a signal finds out by itself what has become of the saga.
   */
  void tidy(String id, Progress from, Progress to) {
    WaitProgress before = from.waits();
    WaitProgress after = to.waits();
    try {
      if (before.current().isPresent() && after.current().isEmpty()) {
        committed(queue -> queue.cancel(timerId(id, before.current().get().timer())));
      }
      for (String signal : after.signals()) {
        if (after.hasReceived(signal)) {
          // The process that received the signal may have crashed before it got here.
          if (!before.hasReceived(signal) || to.phase().isOver()) {
            findSignal(id, signal).ifPresent(this::makeDue);
          }
        } else if (!after.mayReceive(signal)
            && (before.mayReceive(signal) || to.phase().isOver())) {
          close(id, signal).filter(t -> t.state() == TaskState.WAITING).ifPresent(this::makeDue);
        }
      }
    } catch (StoreException failure) {
      if (!failure.isClosed()) {
        String what = "could not update the tasks of saga '%s/%s'".formatted(tasks.name(), id);
        queues.runtime().host().report(what, failure);
      }
    }
  }

  void makeDue(StoredTask task) {
    if (task.state() == TaskState.WAITING || task.state() == TaskState.DEAD) {
      store.resolve(task, TaskStore.Resolution.RETRY, "");
    }
  }

  /** Deletes the finished tasks that the worker's periodic cleanup has not reached yet. */
  void cleanUp(Duration retention) {
    int deleted;
    do {
      deleted = store.cleanUp(tasks.name(), retention, CLEAN_UP_BATCH);
    } while (deleted == CLEAN_UP_BATCH);
  }
}
