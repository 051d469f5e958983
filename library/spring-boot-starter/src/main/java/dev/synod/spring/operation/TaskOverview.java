package dev.synod.spring.operation;

import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.queue.SurveyedTask;
import dev.synod.patterns.queue.TaskSurvey;
import dev.synod.patterns.queue.TaskSurvey.Found;
import dev.synod.patterns.queue.TaskSurvey.Load;
import dev.synod.spring.observation.BacklogHistory;
import dev.synod.spring.operation.SharedReading.Result;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The task queues, as returned by the operations endpoint. It contains no payloads, and each list
 * has the first tasks of each queue.
 *
 * @param running the running tasks, longest first
 * @param delayed the tasks whose initial delay has not passed, beginning with the next one due
 * @param isComplete whether all queues and all dead letters are listed
 * @param error why the tasks could not be read, or an empty string
 */
record TaskOverview(
    List<Queue> queues,
    List<ListedTask> deadLetters,
    List<ListedTask> failing,
    List<ListedTask> running,
    List<ListedTask> delayed,
    List<BlockedKey> blockedKeys,
    BacklogHistory.Chart history,
    boolean isComplete,
    String error) {

  /**
   * The statistics of a queue. The four exact ones are null if the tasks have not been counted.
   *
   * @param key identifies the queue in actions
   * @param oldestMillis the longest time for which a task in the backlog has been due
   * @param countAgeMillis the time since the tasks of a long queue were counted, or else zero
   * @param pause null unless the queue is paused
   */
  record Queue(
      String key,
      String name,
      @Nullable Long backlog,
      @Nullable Long oldestMillis,
      @Nullable Long running,
      @Nullable Long dead,
      long countAgeMillis,
      Count failing,
      Count delayed,
      Count blockedKeys,
      @Nullable Paused pause) {}

  /** The number of results of a search, which is a lower bound unless the search is complete. */
  record Count(long count, boolean isComplete) {
    static Count of(Found<?> found) {
      return new Count(found.count(), found.isComplete());
    }
  }

  /** For how long a queue has been paused, and by whom and why. */
  record Paused(long ageMillis, String reason) {}

  /** A key whose later tasks wait for its head. */
  record BlockedKey(ListedTask head, Count waiting) {}

  static TaskOverview of(
      TaskReading tasks, Result<Map<String, Load>> loads, BacklogHistory history, String error) {
    List<TaskSurvey.Queue> queues = tasks.queues();
    Comparator<ListedTask> byRunningTime =
        Comparator.comparingLong(task -> Objects.requireNonNullElse(task.runningMillis(), 0L));
    return new TaskOverview(
        queues.stream()
            .map(queue -> queue(queue, loads, tasks.pauses().get(queue.name())))
            .toList(),
        listed(queues, TaskSurvey.Queue::dead),
        listed(queues, TaskSurvey.Queue::failing),
        listed(queues, TaskSurvey.Queue::running).stream()
            .sorted(byRunningTime.reversed())
            .toList(),
        listed(queues, TaskSurvey.Queue::delayed).stream()
            .sorted(Comparator.comparingLong(ListedTask::dueInMillis))
            .toList(),
        queues.stream()
            .flatMap(queue -> queue.blocked().first().stream())
            .map(key ->
                new BlockedKey(
                    ListedTask.of(key.head()), new Count(key.waiting(), key.isComplete())))
            .toList(),
        history.chart(queues.stream().map(TaskSurvey.Queue::name).toList()),
        error.isEmpty()
            && tasks.unexamined() == 0
            && queues.stream().allMatch(each -> each.dead().count() == each.dead().first().size()),
        error);
  }

  private static List<ListedTask> listed(
      List<TaskSurvey.Queue> queues, Function<TaskSurvey.Queue, Found<SurveyedTask>> list) {
    return queues.stream()
        .flatMap(q -> list.apply(q).first().stream())
        .map(ListedTask::of)
        .toList();
  }

  /** Only a long queue depends on the count of all tasks, which can be slow and therefore old. */
  static Optional<QueueStatistics> statistics(
      TaskSurvey.Queue queue, Result<Map<String, Load>> loads) {
    return queue
        .statistics()
        .or(() -> loads.value().map(all -> all.get(queue.name())).map(Load::statistics));
  }

  private static Queue queue(
      TaskSurvey.Queue queue, Result<Map<String, Load>> loads, @Nullable Pause pause) {
    Optional<QueueStatistics> counts = statistics(queue, loads);
    return new Queue(
        TaskOperations.PREFIX + queue.name(),
        queue.name(),
        counts.map(QueueStatistics::backlog).orElse(null),
        counts.map(each -> each.oldest().toMillis()).orElse(null),
        counts.map(QueueStatistics::running).orElse(null),
        counts.map(QueueStatistics::dead).orElse(null),
        queue.statistics().isPresent() ? 0 : loads.age().toMillis(),
        Count.of(queue.failing()),
        Count.of(queue.delayed()),
        Count.of(queue.blocked()),
        pause == null ? null : new Paused(pause.age().toMillis(), pause.note()));
  }
}
