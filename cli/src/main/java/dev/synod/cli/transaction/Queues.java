package dev.synod.cli.transaction;

import dev.synod.design.document.Suggestions;
import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.task.TaskOperator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The queues that a database knows of. Queues are not registered, so a misspelled name looks the
 * same as a queue whose tasks have all been deleted.
 *
 * @param names those that have tasks or are paused, in ascending order
 */
record Queues(List<String> names, List<Pause> pauses) {

  static Queues read(TaskOperator operator) {
    List<Pause> pauses = operator.pauses();
    return new Queues(
        Stream.concat(operator.queues().stream(), pauses.stream().map(Pause::queue))
            .distinct()
            .sorted()
            .toList(),
        pauses);
  }

  Optional<Pause> pauseOf(String queue) {
    return pauses.stream().filter(pause -> pause.queue().equals(queue)).findFirst();
  }

  /** Returns a hint if the name may be misspelled. */
  Optional<String> hintFor(String queue) {
    if (names.contains(queue)) {
      return Optional.empty();
    }
    String similar = Suggestions.nearest(queue, names);
    return Optional.of(
        "No tasks are stored in queue \"%s\".%s Run 'task list' to see the queues."
            .formatted(queue, similar == null ? "" : " Did you mean \"%s\"?".formatted(similar)));
  }
}
