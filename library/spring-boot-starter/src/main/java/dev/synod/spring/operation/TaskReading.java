package dev.synod.spring.operation;

import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.queue.TaskSurvey;
import dev.synod.patterns.task.TaskQueues;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a survey has found in the task queues, at a cost that does not depend on their size.
 *
 * @param queues those that are paused, have tasks, or have a handler in this instance, by name
 * @param handled the last of these groups, with the time for which a worker can rest
 * @param unexamined the number of further queues that have tasks or are paused
 */
record TaskReading(
    List<TaskSurvey.Queue> queues,
    Map<String, Pause> pauses,
    Map<String, Duration> handled,
    long unexamined) {

  static final TaskReading NONE = new TaskReading(List.of(), Map.of(), Map.of(), 0);

  static final int MAX_QUEUES = 100;
  private static final int MAX_LISTED = 20;

  static TaskReading of(TaskQueues queues) {
    TaskStore store = queues.runtime().store();
    Map<String, Pause> pauses = new TreeMap<>();
    store.pauses().forEach(pause -> pauses.put(pause.queue(), pause));
    Set<String> names = new LinkedHashSet<>(pauses.keySet());
    names.addAll(store.queues());
    long unexamined = Math.max(0, names.size() - MAX_QUEUES);
    names.addAll(queues.handled());
    List<String> examined = names.stream().limit(MAX_QUEUES).sorted().toList();
    return new TaskReading(
        store.survey().examine(examined, MAX_LISTED), pauses, queues.longestRests(), unexamined);
  }
}
