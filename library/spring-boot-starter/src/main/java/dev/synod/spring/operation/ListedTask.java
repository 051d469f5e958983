package dev.synod.spring.operation;

import dev.synod.patterns.queue.SurveyedTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.task.TaskOperator.Case;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A task, as returned by the operations endpoint.
 *
 * @param key identifies the task in actions
 * @param token the version of the task when it was read
 * @param blocksKey whether it is a dead letter for which the later tasks of its key wait
 * @param dueInMillis the time until it is due or its lease expires, or zero
 * @param runningMillis the running time of its attempt, or null if it is not running or the store
 *     does not know
 * @param reason the last failure or operator action, or an empty string
 */
record ListedTask(
    String key,
    String token,
    String queue,
    String id,
    @Nullable String orderingKey,
    TaskState state,
    boolean isFailing,
    boolean blocksKey,
    int attempts,
    long ageMillis,
    long dueInMillis,
    @Nullable Long runningMillis,
    String reason) {

  static ListedTask of(SurveyedTask task) {
    boolean isRunning = task.state() == TaskState.RUNNING;
    return new ListedTask(
        TaskOperations.PREFIX + task.queue() + ":" + task.id(),
        token(task),
        task.queue(),
        task.id(),
        task.key(),
        task.state(),
        task.isFailing(),
        task.blocksKey(),
        task.attempts(),
        task.age().toMillis(),
        task.dueIn().toMillis(),
        isRunning ? task.sinceClaim().map(Duration::toMillis).orElse(null) : null,
        task.note());
  }

  /** A failing task is retried while the operator types a reason, so its token outlasts that. */
  static String token(SurveyedTask task) {
    return task.isFailing() ? task.sequence() + "-failing" : asCase(task).version();
  }

  static Case asCase(SurveyedTask task) {
    return new Case(
        task.queue(),
        task.id(),
        task.key(),
        task.sequence(),
        task.state(),
        task.attempts(),
        task.token(),
        task.age(),
        task.dueIn(),
        task.blocksKey(),
        task.note());
  }
}
