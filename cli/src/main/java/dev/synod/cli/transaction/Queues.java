package dev.synod.cli.transaction;

import dev.synod.design.document.Suggestions;
import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.schedule.ScheduleOperator;
import dev.synod.patterns.schedule.ScheduleStatus;
import dev.synod.patterns.store.StoreException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The queues that a database knows of. Queues are not registered, so a misspelled name looks the
 * same as a queue whose tasks have all been deleted.
 *
 * @param names those that have tasks or are paused, in ascending order
 * @param notUpgraded why pauses, schedules and priorities cannot be read. The upgrade script may be
 *     missing, or only this user's privileges, in which case a queue can be paused all the same.
 */
record Queues(
    List<String> names,
    List<Pause> pauses,
    List<ScheduleStatus> schedules,
    Optional<String> notUpgraded) {

  static Queues read(TaskStore store) {
    List<ScheduleStatus> schedules;
    List<Pause> pauses;
    try {
      schedules = ScheduleOperator.over(store).list();
      pauses = store.pauses();
    } catch (StoreException failure) {
      if (failure.isTransient()) {
        throw failure;
      }
      return new Queues(
          store.queues(), List.of(), List.of(), Optional.of(StoreUrl.reason(failure)));
    }
    List<String> names =
        Stream.concat(store.queues().stream(), pauses.stream().map(Pause::queue))
            .distinct()
            .sorted()
            .toList();
    return new Queues(names, pauses, schedules, Optional.empty());
  }

  /** Says what a result leaves out, if anything. */
  Optional<String> omission() {
    return notUpgraded.map(why -> "Pauses, priorities and recurring tasks are not shown. " + why);
  }

  /** Adds whether a queue is paused, if that is known. */
  ObjectNode writePause(String queue, ObjectNode node) {
    if (notUpgraded.isEmpty()) {
      node.put("paused", pauseOf(queue).isPresent());
    }
    pauseOf(queue)
        .ifPresent(pause ->
            node.put("pausedBy", pause.note()).put("pausedMillis", pause.age().toMillis()));
    return node;
  }

  Optional<Pause> pauseOf(String queue) {
    return pauses.stream().filter(pause -> pause.queue().equals(queue)).findFirst();
  }

  /** Returns a hint if the name may be misspelled. */
  Optional<String> hintFor(String queue) {
    List<String> all =
        Stream.concat(names.stream(), schedules.stream().map(ScheduleStatus::queue)).toList();
    if (all.contains(queue)) {
      return Optional.empty();
    }
    String similar = Suggestions.nearest(queue, all);
    return Optional.of(
        "No tasks are stored in queue \"%s\".%s Run 'task list' to see the queues."
            .formatted(queue, similar == null ? "" : " Did you mean \"%s\"?".formatted(similar)));
  }
}
