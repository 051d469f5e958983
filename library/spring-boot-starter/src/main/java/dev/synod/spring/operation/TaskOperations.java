package dev.synod.spring.operation;

import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskFilter;
import dev.synod.patterns.task.TaskOperator;
import dev.synod.patterns.task.TaskOperator.Case;
import dev.synod.patterns.task.TaskOperator.Tally;
import dev.synod.spring.operation.TaskOverview.DeadLetter;
import dev.synod.spring.operation.TaskOverview.Queue;
import dev.synod.spring.task.QueuesInUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the task queues for the endpoint, and acts on their dead letters. */
record TaskOperations(QueuesInUse inUse) {

  /** Keys are {@code task:QUEUE} and {@code task:QUEUE:ID}. A queue name has no colon. */
  static final String PREFIX = "task:";

  static final String UNUSED = "This application does not use task queues.";

  private static final int MAX_QUEUES = 100;
  private static final int MAX_DEAD_PER_QUEUE = 20;
  private static final int MAX_RETRIES = 1_000;

  /** A failure is part of the result, because the coordination store may be another database. */
  TaskOverview read() {
    try {
      return operator()
          .map(TaskOperations::read)
          .orElseGet(() -> new TaskOverview(List.of(), List.of(), true, ""));
    } catch (StoreException failure) {
      return new TaskOverview(List.of(), List.of(), false, String.valueOf(failure.getMessage()));
    }
  }

  private Optional<TaskOperator> operator() {
    return inUse.get().map(queues -> TaskOperator.over(queues.runtime().store()));
  }

  private static TaskOverview read(TaskOperator operator) {
    List<String> names = operator.queues();
    List<Queue> queues = new ArrayList<>();
    List<DeadLetter> deadLetters = new ArrayList<>();
    boolean isComplete = names.size() <= MAX_QUEUES;
    for (String name : names.stream().limit(MAX_QUEUES).toList()) {
      QueueStatistics now = operator.statistics(name);
      long oldest = now.oldest().toMillis();
      queues.add(new Queue(PREFIX + name, name, now.backlog(), oldest, now.running(), now.dead()));
      if (now.dead() > 0) {
        TaskOperator.Page page = operator.list(TaskFilter.deadLetters(name), 0, MAX_DEAD_PER_QUEUE);
        page.cases().forEach(task -> deadLetters.add(deadLetter(task)));
        isComplete &= page.next().isEmpty();
      }
    }
    return new TaskOverview(queues, deadLetters, isComplete, "");
  }

  private static DeadLetter deadLetter(Case task) {
    return new DeadLetter(
        PREFIX + task.queue() + ":" + task.id(),
        task.version(),
        task.queue(),
        task.id(),
        task.key(),
        task.blocksKey(),
        task.attempts(),
        task.age().toMillis(),
        task.note());
  }

  /**
   * Performs an action.
   *
   * @return the message for the operator, or empty if the task has changed since it was read
   * @throws IllegalArgumentException if the action or the key is invalid
   */
  Optional<String> decide(String action, String key, String token, String who) {
    TaskOperator operator = operator().orElseThrow(() -> new IllegalArgumentException(UNUSED));
    String[] parts = key.substring(PREFIX.length()).split(":", 2);
    if (parts.length == 1 && action.equals("retry-all")) {
      return Optional.of(
          describe(operator.retryAll(TaskFilter.deadLetters(parts[0]), MAX_RETRIES, who)));
    }
    if (parts.length == 1 || !List.of("retry", "cancel", "payload").contains(action)) {
      throw new IllegalArgumentException(
          "action: found \"%s\", expected retry, cancel or payload for a task,".formatted(action)
              + " or retry-all for a queue");
    }
    Optional<Case> dead =
        operator
            .find(parts[0], parts[1])
            .filter(task -> task.state() == TaskState.DEAD && task.version().equals(token));
    if (action.equals("payload")) {
      return dead.flatMap(operator::payload);
    }
    return dead.filter(
            task -> action.equals("retry") ? operator.retry(task, who) : operator.cancel(task, who))
        .map(task -> OperationsEndpoint.DONE);
  }

  private static String describe(Tally tally) {
    return "Retried %s of %s dead letters.%s"
        .formatted(
            tally.applied(),
            tally.applied() + tally.changed(),
            tally.isComplete() ? "" : " More remain; repeat the action to retry them.");
  }
}
