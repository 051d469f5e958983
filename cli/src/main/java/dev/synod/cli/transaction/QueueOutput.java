package dev.synod.cli.transaction;

import static dev.synod.cli.transaction.TaskOutput.time;

import dev.synod.cli.terminal.Json;
import dev.synod.cli.terminal.Terminal;
import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.queue.SagaNames;
import dev.synod.patterns.task.TaskOperator;
import dev.synod.report.html.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Prints what the {@code task} command reports about whole queues, as text or as JSON. */
record QueueOutput(Terminal terminal, boolean json) {

  record Queue(String name, QueueStatistics statistics, Optional<Pause> pause) {

    static Queue read(TaskOperator operator, Queues known, String name) {
      return new Queue(name, operator.statistics(name), known.pauseOf(name));
    }
  }

  void list(List<Queue> queues) {
    if (json) {
      print(Json.object().set("queues", Json.array(queues, QueueOutput::write)));
      return;
    } else if (queues.isEmpty()) {
      terminal.line("No tasks are stored.");
    } else {
      terminal.tableKeepingWhole(
          Table.onlyPrinted(queues)
              .names("Queue", Queue::name)
              .numbers("Backlog", queue -> queue.statistics.backlog())
              .numbers("Oldest", queue -> time(queue.statistics.oldest()))
              .numbers("Running", queue -> queue.statistics.running())
              .numbers("Dead letters", queue -> queue.statistics.dead()),
          "Queue");
      terminal.line("Delayed tasks are not counted. Run 'task list QUEUE --state waiting'.");
    }
    pauses(queues.stream().flatMap(queue -> queue.pause().stream()).toList());
  }

  private void pauses(List<Pause> pauses) {
    if (!pauses.isEmpty()) {
      terminal.line("");
      terminal.tableKeepingWhole(
          Table.onlyPrinted(pauses)
              .names("Paused queue", Pause::queue)
              .numbers("Since", pause -> time(pause.age()) + " ago")
              .words("By", Pause::note),
          "Paused queue");
    }
  }

  /**
   * Prints the result of a pause.
   *
   * @param current empty if another operator has just resumed the queue
   */
  void paused(String queue, boolean changed, Optional<Pause> current) {
    List<String> notes = new ArrayList<>();
    notes.add("Tasks that workers have already claimed finish, and tasks can still be added.");
    notes.add("Instances of earlier Synod releases ignore a pause, and continue to run tasks.");
    if (queue.startsWith(SagaNames.PREFIX)) {
      notes.add("The starts, signals and timers of these sagas wait until the queue is resumed.");
    }
    if (json) {
      ObjectNode result = Json.object().put("queue", queue).put("changed", changed);
      write(current, result).put("paused", true).set("notes", Json.of(notes));
      print(result);
      return;
    }
    terminal.line(
        changed
            ? "Queue \"%s\" is paused. Run 'task resume %1$s' to resume it.".formatted(queue)
            : "Queue \"%s\" was already paused%s"
                .formatted(queue, current.map(pause -> " " + sinceAndBy(pause)).orElse(".")));
    notes.forEach(terminal::line);
  }

  void resumed(String queue, boolean changed) {
    if (json) {
      print(Json.object().put("queue", queue).put("changed", changed).put("paused", false));
    } else if (changed) {
      terminal.line(
          "Queue \"%s\" was resumed. Workers continue within their poll interval."
              .formatted(queue));
    } else {
      terminal.line("Queue \"%s\" was not paused. Nothing was changed.".formatted(queue));
    }
  }

  static String sinceAndBy(Pause pause) {
    return "%s ago by %s".formatted(time(pause.age()), pause.note());
  }

  private void print(ObjectNode result) {
    terminal.finish(true, () -> result);
  }

  static void write(Queue queue, ObjectNode node) {
    node.put("name", queue.name())
        .put("backlog", queue.statistics().backlog())
        .put("oldestMillis", queue.statistics().oldest().toMillis())
        .put("running", queue.statistics().running())
        .put("dead", queue.statistics().dead());
    write(queue.pause(), node);
  }

  static ObjectNode write(Optional<Pause> pause, ObjectNode node) {
    node.put("paused", pause.isPresent());
    pause.ifPresent(
        found -> node.put("pausedBy", found.note()).put("pausedMillis", found.age().toMillis()));
    return node;
  }
}
