package dev.synod.spring.operation;

import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskSurvey.Match;
import dev.synod.patterns.task.TaskFilter;
import dev.synod.patterns.task.TaskOperator;
import dev.synod.patterns.task.TaskOperator.Case;
import dev.synod.patterns.task.TaskOperator.Tally;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.spring.task.QueuesInUse;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The actions on queues, dead letters and failing tasks.
 *
 * @param onResume called with the name of a queue that has been resumed
 */
record TaskOperations(QueuesInUse inUse, Consumer<String> onResume) {

  /** Keys are {@code task:QUEUE} and {@code task:QUEUE:ID}. A queue name has no colon. */
  static final String PREFIX = "task:";

  static final String UNUSED = "This application does not use task queues.";

  private static final int MAX_RETRIES = 1_000;

  /**
   * Performs an action.
   *
   * @return the message for the operator, or empty if the task has changed since it was read
   * @throws IllegalArgumentException if the action or the key is invalid
   */
  Optional<String> decide(String action, String key, String token, String who) {
    TaskQueues queues = inUse.get().orElseThrow(() -> new IllegalArgumentException(UNUSED));
    TaskOperator operator = queues.operator();
    String[] parts = key.substring(PREFIX.length()).split(":", 2);
    if (parts.length == 1) {
      return Optional.of(decide(operator, action, parts[0], who));
    } else if (!List.of("retry", "cancel", "payload").contains(action)) {
      throw unknown(action);
    }
    Optional<Case> seen =
        queues.runtime().store().survey().find(List.of(parts[0]), parts[1]).stream()
            .map(Match::task)
            .filter(task -> task.state() == TaskState.DEAD || task.isFailing())
            .filter(task -> ListedTask.token(task).equals(token))
            .map(ListedTask::asCase)
            .findFirst();
    if (action.equals("payload")) {
      return seen.flatMap(operator::payload);
    }
    boolean retries = action.equals("retry");
    if (seen.filter(t -> retries ? t.state() == TaskState.RUNNING : !t.isCancelable())
        .isPresent()) {
      throw new ConflictException("The task is running. Try again when its attempt has ended.");
    }
    return seen.filter(task -> retries ? operator.retry(task, who) : operator.cancel(task, who))
        .map(task -> OperationsEndpoint.DONE);
  }

  private String decide(TaskOperator operator, String action, String queue, String who) {
    return switch (action) {
      case "retry-all" ->
          describe(operator.retryAll(TaskFilter.deadLetters(queue), MAX_RETRIES, who));
      case "pause" -> {
        if (!operator.pause(queue, who)) {
          throw new ConflictException("The queue is already paused.");
        }
        yield "Paused. Running tasks finish, and instances of earlier releases ignore the pause.";
      }
      case "resume" -> {
        if (!operator.resume(queue)) {
          throw new ConflictException("The queue is not paused.");
        }
        onResume.accept(queue);
        yield "Resumed.";
      }
      default -> throw unknown(action);
    };
  }

  private static IllegalArgumentException unknown(String action) {
    return new IllegalArgumentException(
        "action: found \"%s\", expected retry, cancel or payload for a task,".formatted(action)
            + " or retry-all, pause or resume for a queue");
  }

  private static String describe(Tally tally) {
    return "Retried %s of %s dead letters.%s"
        .formatted(
            tally.applied(),
            tally.applied() + tally.changed(),
            tally.isComplete() ? "" : " More remain; repeat the action to retry them.");
  }
}
