package dev.synod.spring.observation;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.task.TaskProblem;
import dev.synod.patterns.task.TaskProblem.Kind;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.spring.task.QueuesInUse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * This instance's problems of one kind in one queue, for health and the operations endpoint.
 *
 * @param oldest the first few of them
 */
@Internal
public record TaskProblems(String queue, Kind kind, int count, List<Example> oldest) {

  private static final int MAX_EXAMPLES = 5;

  /** A task that has the problem. */
  public record Example(String id, long durationMillis, String reason) {}

  /** Returns the current problems, without accessing the database. */
  public static List<TaskProblems> of(QueuesInUse queues) {
    Map<Kind, Map<String, List<Example>>> groups = new EnumMap<>(Kind.class);
    for (TaskProblem each : queues.get().map(TaskQueues::problems).orElse(List.of())) {
      groups
          .computeIfAbsent(each.kind(), kind -> new TreeMap<>())
          .computeIfAbsent(each.queue(), queue -> new ArrayList<>())
          .add(new Example(each.id(), each.duration().toMillis(), each.reason()));
    }
    List<TaskProblems> all = new ArrayList<>();
    groups.forEach((kind, byQueue) ->
        byQueue.forEach(
            (queue, tasks) -> all.add(new TaskProblems(queue, kind, tasks.size(), oldest(tasks)))));
    return all;
  }

  private static List<Example> oldest(List<Example> tasks) {
    return tasks.stream()
        .sorted(Comparator.comparingLong(Example::durationMillis).reversed())
        .limit(MAX_EXAMPLES)
        .toList();
  }
}
