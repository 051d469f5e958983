package dev.synod.patterns.queue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Finds the tasks that an operator has to know about. Each method runs in one transaction that
 * changes nothing, and returns no payloads. Tasks can change between its statements.
 *
 * <p>The task table has no index of failures, which every task would have to pay for. A search
 * therefore reads at most {@link #MAX_EXAMINED} entries of an index, beginning where its tasks are
 * most likely to be, and reports whether it has reached the end.
 */
public interface TaskSurvey {
  /** The number of tasks that one search of an index examines. */
  int MAX_EXAMINED = 5_000;

  /**
   * Counts the tasks of each queue that has stored tasks. As with {@link TaskStore#statistics}, the
   * cost grows with the backlog and the dead letters.
   */
  SortedMap<String, Load> loads();

  /**
   * Examines queues, at a cost that does not depend on their size.
   *
   * @param queues valid names, of queues that need not have tasks
   * @param listed the maximum length of each list in the result, from 1 to {@link #MAX_EXAMINED}
   * @return a result for each of the queues, in the same order
   */
  List<Queue> examine(List<String> queues, int listed);

  /** Looks up an ID in each of the queues, and returns the tasks in any state that have it. */
  List<Match> find(List<String> queues, String id);

  /**
   * The result of a search.
   *
   * @param first the first of the results
   * @param count the number of results, which is a lower bound unless the search is complete
   * @param isComplete whether all candidates were examined
   */
  record Found<T>(List<T> first, long count, boolean isComplete) {
    public Found {
      first = List.copyOf(first);
    }
  }

  /**
   * The counts of a queue.
   *
   * @param failing the number of {@linkplain SurveyedTask#isFailing failing} tasks that were found
   * @param isComplete false if more tasks can be failing
   */
  record Load(QueueStatistics statistics, long failing, boolean isComplete) {}

  /**
   * What was found in a queue.
   *
   * @param statistics empty if the queue is too long to be counted at a bounded cost
   * @param failing the {@linkplain SurveyedTask#isFailing failing} tasks, oldest first
   * @param running the leased tasks, beginning with the one that has been running longest
   * @param delayed the tasks whose initial delay has not passed, beginning with the next one due
   * @param dead the dead letters, oldest first
   * @param blocked the keys whose head is dead, failing or {@linkplain SurveyedTask#isSlow slow},
   *     and has tasks behind it, beginning with the longest line that was found
   * @param unattended the time for which a task has been ready for a worker, while no task of the
   *     queue was seen to be claimed, leased or finished. It is zero in a queue that has a worker,
   *     unless the queue is paused, or the worker waits for its rate limit or its next poll.
   */
  record Queue(
      String name,
      Optional<QueueStatistics> statistics,
      Found<SurveyedTask> failing,
      Found<SurveyedTask> running,
      Found<SurveyedTask> delayed,
      Found<SurveyedTask> dead,
      Found<BlockedKey> blocked,
      Duration unattended) {}

  /**
   * A key whose later tasks wait for its head.
   *
   * @param waiting the number of tasks behind the head, including delayed ones
   * @param isComplete false if there are more than that
   */
  record BlockedKey(SurveyedTask head, long waiting, boolean isComplete) {}

  /**
   * A task that was found by its ID.
   *
   * @param behind the first task of its key, if that is another task and this one waits for it
   */
  record Match(SurveyedTask task, Optional<SurveyedTask> behind) {}
}
