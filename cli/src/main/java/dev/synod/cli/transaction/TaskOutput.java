package dev.synod.cli.transaction;

import dev.synod.cli.terminal.Json;
import dev.synod.cli.terminal.Terminal;
import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.task.TaskFilter;
import dev.synod.patterns.task.TaskOperator;
import dev.synod.patterns.task.TaskOperator.Case;
import dev.synod.patterns.task.TaskOperator.Page;
import dev.synod.patterns.task.TaskOperator.Tally;
import dev.synod.report.html.Table;
import dev.synod.report.html.Words;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Prints the results of the {@code task} command, as text or as JSON. */
record TaskOutput(Terminal terminal, boolean json) {

  record Queue(String name, QueueStatistics statistics) {}

  void queues(TaskOperator operator) {
    List<Queue> queues =
        operator.queues().stream().map(name -> new Queue(name, operator.statistics(name))).toList();
    if (json) {
      print(Json.object().set("queues", Json.array(queues, TaskOutput::write)));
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
  }

  void tasks(TaskFilter filter, Page page, boolean queueHasTasks) {
    if (json) {
      ObjectNode result = Json.object();
      result.set("tasks", Json.array(page.cases(), TaskOutput::write));
      page.next().ifPresent(next -> result.put("next", next));
      print(result);
    } else if (!queueHasTasks) {
      terminal.line(
          "No tasks are stored in queue \"%s\". Run 'task list' to see the queues."
              .formatted(filter.queue()));
    } else if (page.cases().isEmpty()) {
      terminal.line("No %s tasks match.".formatted(Words.of(filter.state())));
    } else {
      terminal.tableKeepingWhole(table(filter.state(), page.cases()), "Task", "Key");
      page.next()
          .ifPresent(next ->
              terminal.line("The list is truncated. Pass --after " + next + " to continue."));
    }
  }

  private static Table<Case> table(TaskState state, List<Case> cases) {
    Table<Case> table =
        Table.onlyPrinted(cases)
            .names("Task", Case::id)
            .names("Key", TaskOutput::key)
            .numbers("Attempts", Case::attempts)
            .numbers("Age", task -> time(task.age()));
    if (state == TaskState.WAITING) {
      table = table.numbers("Due in", task -> time(task.dueIn()));
    }
    return table.words("Reason", Case::note);
  }

  void task(Case task, Optional<Case> blocker, Optional<String> payload) {
    if (json) {
      ObjectNode result = Json.object();
      write(task, result);
      blocker.ifPresent(dead -> result.put("blockedBy", dead.id()));
      payload.ifPresent(text -> result.put("payload", text));
      print(result);
      return;
    }
    field("Task", task.id());
    field("Queue", task.queue());
    field("Key", key(task));
    field("State", Words.of(task.state()));
    blocker.ifPresent(dead -> field("Blocked by", "dead letter " + dead.id()));
    if (blocker.isEmpty() && task.state() == TaskState.WAITING && task.key() != null) {
      // Finding the head of the key would take a scan of the queue's waiting tasks.
      field(
          "Order",
          "Earlier tasks of its key may hold it back. To list them, run\n"
              + "'task list QUEUE --key KEY' with --state running or --state waiting.");
    }
    field("Attempts", Integer.toString(task.attempts()));
    field("Age", time(task.age()));
    if (task.state() == TaskState.WAITING || task.state() == TaskState.RUNNING) {
      field(task.state() == TaskState.WAITING ? "Due in" : "Lease left", time(task.dueIn()));
    }
    field("Reason", task.note());
    field("Token", task.version());
    payload.ifPresent(text -> field("Payload", text.isEmpty() ? "(empty)" : text));
  }

  private void field(String name, String value) {
    if (!value.isEmpty()) {
      terminal.lines("%-12s".formatted(name + ":"), value.lines().toList());
    }
  }

  void decided(String id, String outcome) {
    if (json) {
      tally(new Tally(1, 0, true), outcome);
    } else {
      terminal.line(id + " was " + outcome);
    }
  }

  void tally(Tally tally, String outcome) {
    if (json) {
      print(Json.object().put("applied", tally.applied()).put("changed", tally.changed()));
      return;
    }
    long selected = tally.applied() + tally.changed();
    terminal.line(tally.applied() + " of " + selected + " tasks were " + outcome);
    if (tally.changed() > 0) {
      terminal.line(
          "The others were skipped because they changed after they were read, or are still"
              + " leased.");
    }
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
  }

  static void write(Case task, ObjectNode node) {
    node.put("queue", task.queue())
        .put("id", task.id())
        .put("key", task.key())
        .put("state", Words.of(task.state()))
        .put("blocksKey", task.blocksKey())
        .put("attempts", task.attempts())
        .put("ageMillis", task.age().toMillis())
        .put("dueInMillis", task.dueIn().toMillis())
        .put("reason", task.note())
        .put("token", task.version());
  }

  private static String key(Case task) {
    return task.key() == null ? "" : task.key() + (task.blocksKey() ? " (blocked)" : "");
  }

  private static String time(Duration time) {
    if (time.toMinutes() < 2) {
      return time.toSeconds() + " s";
    }
    if (time.toHours() < 2) {
      return time.toMinutes() + " min";
    }
    return time.toDays() < 2 ? time.toHours() + " h" : time.toDays() + " d";
  }
}
