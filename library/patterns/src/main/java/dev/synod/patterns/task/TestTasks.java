package dev.synod.patterns.task;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.TaskStore;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs tasks and advances time in a test, instead of background workers. With Spring Boot, annotate
 * the test with {@code @AutoConfigureTestTasks} and inject this object. Otherwise, call {@link
 * #over} and give {@link #queues} to the application.
 *
 * <p>Tasks run one at a time, with their real handlers and transactions. Only tasks that were added
 * through these queues are run, changed or deleted. Real time continues to pass in addition to the
 * time that is skipped. Calls must not overlap.
 */
public final class TestTasks implements AutoCloseable {
  private static final int DEFAULT_LIMIT = 10_000;

  private final Shared shared;
  private final boolean allowsFailures;
  private final int limit;

  private record Shared(TaskQueues queues, ManualTime time, ManualRun run, Runnable check) {}

  /** How an attempt ended. */
  public enum Outcome {
    /** The handler returned, and the task is completed. */
    SUCCEEDED,
    /** The handler threw {@link TaskPostponedException}. */
    POSTPONED,
    /** The attempt failed. A task is retried, and a saga retries its step or compensates. */
    FAILED,
    /** The attempt failed, and the task is a dead letter. */
    DEAD_LETTERED
  }

  /**
   * An attempt of a task, or a failed attempt of a saga's step. The starts, signals and timers of a
   * saga are tasks of the queue {@code saga/NAME}.
   *
   * @param id the ID of the task or, for a step, of the saga
   * @param step the name of the step, or empty for a task
   * @param number the number of the attempt, from 1
   * @param time when it ran, by {@link #clock}
   * @param failure the exception, if the outcome is {@code FAILED} or {@code DEAD_LETTERED}
   */
  public record Attempt(
      String queue,
      String id,
      Optional<String> step,
      int number,
      Instant time,
      Outcome outcome,
      Optional<Throwable> failure) {

    @Override
    public String toString() {
      String what =
          step.map(name -> "step '%s' of '%s/%s'".formatted(name, queue, id))
              .orElseGet(() -> "task '%s' in queue '%s'".formatted(id, queue));
      String cause = failure.map(thrown -> ": " + thrown).orElse("");
      return "Attempt %s of %s at %s: %s%s".formatted(number, what, time, outcome, cause);
    }
  }

  private TestTasks(Shared shared, boolean allowsFailures, int limit) {
    this.shared = shared;
    this.allowsFailures = allowsFailures;
    this.limit = limit;
  }

  /** Creates queues without workers over the given store. Failures are also logged. */
  public static TestTasks over(TaskStore store) {
    Host host = new JvmHost();
    TaskTransactions transactions = TaskTransactions.explicit(store);
    TaskRuntime runtime =
        new TaskRuntime(store, transactions, host, Observer.logging(), TaskRuntime.Settings.NONE);
    return over(runtime, new ManualTime(host), () -> {});
  }

  /**
   * Creates queues with the parts that a framework supplies.
   *
   * @param check throws an exception if the calling thread cannot run tasks
   */
  @Internal
  public static TestTasks over(TaskRuntime real, ManualTime time, Runnable check) {
    OwnTasks own = new OwnTasks(real.store(), real.host(), time);
    Host host =
        Forwarding.to(
            Host.class,
            real.host(),
            (method, arguments, target) ->
                method.equals("timeOfDay") ? Optional.of(time.now()) : target.proceed());
    TaskRuntime runtime =
        new TaskRuntime(
            own.recording(),
            real.transactions(),
            host,
            real.observer(),
            real.settings(),
            real.json());
    TaskQueues queues = new TaskQueues(runtime, Optional.of(time));
    Shared shared = new Shared(queues, time, new ManualRun(queues, time, own), check);
    return new TestTasks(shared, false, DEFAULT_LIMIT);
  }

  /** Returns the store that the queues were created over, whether or not they are a test's. */
  @Internal
  public static TaskStore realStore(TaskQueues queues) {
    return (TaskStore) Forwarding.targetOf(queues.runtime().store());
  }

  /** Returns the queues. Their handlers run only during {@link #runDue} and {@link #advance}. */
  public TaskQueues queues() {
    return shared.queues();
  }

  /** Returns a clock in UTC that includes the skipped time. A handler sees the time of its task. */
  public Clock clock() {
    return shared.time().clock();
  }

  /**
   * Runs the due tasks, and the tasks and saga steps that they cause, until nothing is due.
   *
   * @return the attempts, in the order in which they ran
   * @throws AssertionError at the first failure of a handler or a saga's step, unless {@linkplain
   *     #allowingFailures failures are allowed}
   * @throws IllegalStateException if the test's transaction is open, the database has tasks, pauses
   *     or workers that are not the test's, or the {@linkplain #withLimit limit} is exceeded
   */
  public List<Attempt> runDue() {
    return advance(Duration.ZERO);
  }

  /**
   * Advances time. At the start, and whenever something becomes due on the way, it stops and does
   * what {@link #runDue} does. After an exception, the time stays at that point.
   *
   * @param duration not negative; a test can skip ten years in total
   * @return the attempts, in the order in which they ran
   */
  public List<Attempt> advance(Duration duration) {
    Duration most = NewTask.MAX_DELAY.minus(shared.time().skipped());
    if (duration.isNegative() || (duration.isPositive() && duration.compareTo(most) > 0)) {
      throw new IllegalArgumentException(
          "cannot advance by %s: expected a duration that is not negative, and %s days in total"
              .formatted(duration, "at most " + NewTask.MAX_DELAY.toDays()));
    }
    shared.check().run();
    ManualRun.Log log = new ManualRun.Log(new ArrayList<>(), allowsFailures, limit);
    shared.run().advance(duration, log);
    return List.copyOf(log.attempts());
  }

  /** Returns a view that returns failed attempts instead of throwing, for tests of retries. */
  public TestTasks allowingFailures() {
    return new TestTasks(shared, true, limit);
  }

  /**
   * Returns a view with another limit on the attempts in one call, which stops endless chains.
   *
   * @param attempts at least 1; the default is 10,000
   */
  public TestTasks withLimit(int attempts) {
    if (attempts < 1) {
      throw new IllegalArgumentException("the limit must be at least 1, but was " + attempts);
    }
    return new TestTasks(shared, allowsFailures, attempts);
  }

  /**
   * Deletes the tasks and sagas that were added through these queues, so that their IDs are free
   * again. It also resumes the queues that were paused through them, restarts the schedules and
   * rate limits, and returns to the present. With Spring Boot, this happens after each test method.
   */
  public void reset() {
    shared.check().run();
    shared.run().reset();
  }

  /** Calls {@link #reset}. The store remains open. */
  @Override
  public void close() {
    reset();
  }
}
