package dev.synod.cli.transaction;

import static dev.synod.cli.transaction.TaskOutput.time;

import dev.synod.cli.terminal.Json;
import dev.synod.cli.terminal.Terminal;
import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.queue.SagaNames;
import dev.synod.patterns.queue.TaskSurvey.Load;
import dev.synod.report.html.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** Prints what the {@code task} command reports about whole queues, as text or as JSON. */
record QueueOutput(Terminal terminal, boolean json) {

  record Queue(String name, Load load) {

    private static final Load EMPTY =
        new Load(new QueueStatistics(0, Duration.ZERO, 0, 0), 0, true);

    static Queue of(String name, Map<String, Load> loads) {
      return new Queue(name, loads.getOrDefault(name, EMPTY));
    }

    QueueStatistics statistics() {
      return load.statistics();
    }
  }

  void list(Queues known, Map<String, Load> loads) {
    List<Queue> queues = known.names().stream().map(name -> Queue.of(name, loads)).toList();
    if (json) {
      ObjectNode result = Json.object();
      result.set("queues", Json.array(queues, (queue, node) -> write(queue, known, node)));
      if (known.notUpgraded().isEmpty()) {
        result.set("recurring", Json.array(known.schedules(), RecurringOutput::write));
      }
      print(result);
      return;
    } else if (queues.isEmpty()) {
      terminal.line("No tasks are stored.");
    } else {
      terminal.tableKeepingWhole(
          Table.onlyPrinted(queues)
              .names("Queue", Queue::name)
              .numbers("Backlog", queue -> queue.statistics().backlog())
              .numbers("Oldest", queue -> time(queue.statistics().oldest()))
              .numbers("Running", queue -> queue.statistics().running())
              .numbers("Dead letters", queue -> queue.statistics().dead()),
          "Queue");
      terminal.line("Delayed tasks are not counted. Run 'task list QUEUE --state waiting'.");
    }
    failing(queues.stream().filter(queue -> queue.load().failing() > 0).toList());
    pauses(known.pauses());
    new RecurringOutput(terminal).list(known.schedules());
  }

  private void failing(List<Queue> queues) {
    if (!queues.isEmpty()) {
      String counts =
          queues.stream()
              .map(queue ->
                  "%s (%s%d)"
                      .formatted(
                          queue.name(),
                          queue.load().isComplete() ? "" : "at least ",
                          queue.load().failing()))
              .collect(Collectors.joining(", "));
      terminal.entry("Failing tasks: %s. Run 'task list --failing'.".formatted(counts));
    }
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

  /** Prints the result of a pause, given the state after it. */
  void paused(String queue, boolean changed, Queues known) {
    List<String> notes = new ArrayList<>();
    notes.add("Tasks that workers have already claimed finish, and tasks can still be added.");
    notes.add("Instances of earlier Synod releases ignore a pause, and continue to run tasks.");
    if (queue.startsWith(SagaNames.PREFIX)) {
      notes.add("The starts, signals and timers of these sagas wait until the queue is resumed.");
    }
    if (json) {
      ObjectNode result = Json.object().put("queue", queue).put("changed", changed);
      known.writePause(queue, result).set("notes", Json.of(notes));
      print(result);
      return;
    }
    terminal.line(
        changed
            ? "Queue \"%s\" is paused. Run 'task resume %1$s' to resume it.".formatted(queue)
            : "Queue \"%s\" was already paused%s"
                .formatted(
                    queue, known.pauseOf(queue).map(pause -> " " + sinceAndBy(pause)).orElse(".")));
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

  static void write(Queue queue, Queues known, ObjectNode node) {
    node.put("name", queue.name())
        .put("backlog", queue.statistics().backlog())
        .put("oldestMillis", queue.statistics().oldest().toMillis())
        .put("running", queue.statistics().running())
        .put("dead", queue.statistics().dead())
        .put("failing", queue.load().failing())
        .put("failingIsExact", queue.load().isComplete());
    known.writePause(queue.name(), node);
  }
}
