package dev.synod.cli.transaction;

import dev.synod.cli.terminal.Json;
import dev.synod.cli.terminal.Terminal;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.SurveyedTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.task.TaskFilter;
import dev.synod.patterns.task.TaskOperator.Case;
import dev.synod.patterns.task.TaskOperator.Page;
import dev.synod.patterns.task.TaskOperator.Tally;
import dev.synod.report.html.Table;
import dev.synod.report.html.Words;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Prints what the {@code task} command reports about tasks, as text or as JSON. */
record TaskOutput(Terminal terminal, boolean json) {

  /**
   * What {@code show} knows of a task.
   *
   * @param lane empty if it cannot be read
   * @param head the first task of its key, if this one waits for it
   */
  record Details(
      Case task, Optional<Lane> lane, Optional<SurveyedTask> head, Optional<String> payload) {}

  void tasks(TaskFilter filter, Page page, Queues known) {
    Optional<String> hint = known.hintFor(filter.queue());
    Optional<Pause> pause = known.pauseOf(filter.queue());
    if (json) {
      ObjectNode result = Json.object();
      result.set("tasks", Json.array(page.cases(), TaskOutput::write));
      page.next().ifPresent(next -> result.put("next", next));
      print(known.writePause(filter.queue(), result));
      hint.ifPresent(text -> terminal.error("Warning: " + text));
      return;
    } else if (!page.cases().isEmpty()) {
      terminal.tableKeepingWhole(table(filter.state(), page.cases()), "Task", "Key");
    } else if (page.next().isEmpty()) {
      terminal.line(hint.orElse("No %s tasks match.".formatted(Words.of(filter.state()))));
    }
    page.next()
        .ifPresent(
            next -> terminal.line("The list is truncated. Pass --after " + next + " to continue."));
    pause.ifPresent(
        found -> terminal.line("The queue was paused " + QueueOutput.sinceAndBy(found)));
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

  void task(Details details, Queues known) {
    Case task = details.task();
    if (!json) {
      fields(task, details, known);
      return;
    }
    ObjectNode result = Json.object();
    write(task, result);
    details
        .lane()
        .ifPresent(lane ->
            result
                .put("priority", lane.priority())
                .put("tenant", lane.tenant().isEmpty() ? null : lane.tenant()));
    details
        .head()
        .ifPresent(
            head -> result.put(head.state() == TaskState.DEAD ? "blockedBy" : "behind", head.id()));
    known.writePause(task.queue(), result);
    details.payload().ifPresent(text -> result.put("payload", text));
    print(result);
  }

  private void fields(Case task, Details details, Queues known) {
    field("Task", task.id());
    field("Queue", task.queue());
    known
        .pauseOf(task.queue())
        .ifPresent(
            pause -> field("Paused", "The queue was paused " + QueueOutput.sinceAndBy(pause)));
    field("Key", key(task));
    details.lane().ifPresent(lane -> field("Priority", Integer.toString(lane.priority())));
    details.lane().ifPresent(lane -> field("Tenant", lane.tenant()));
    field("State", Words.of(task.state()));
    details.head().ifPresent(this::head);
    field("Attempts", Integer.toString(task.attempts()));
    field("Age", time(task.age()));
    if (task.state() == TaskState.WAITING || task.state() == TaskState.RUNNING) {
      field(task.state() == TaskState.WAITING ? "Due in" : "Lease left", time(task.dueIn()));
    }
    field("Reason", task.note());
    field("Token", task.version());
    details.payload().ifPresent(text -> field("Payload", text.isEmpty() ? "(empty)" : text));
  }

  private void head(SurveyedTask head) {
    if (head.state() == TaskState.DEAD) {
      field("Blocked by", "dead letter " + head.id());
    } else {
      field(
          "Behind",
          "%s task %s, the first of its key".formatted(Words.of(head.state()), head.id()));
    }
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
      ObjectNode result =
          Json.object().put("applied", tally.applied()).put("changed", tally.changed());
      print(tally.isComplete() ? result : result.put("interrupted", true));
      return;
    }
    long selected = tally.applied() + tally.changed();
    terminal.line(tally.applied() + " of " + selected + " tasks were " + outcome);
    if (tally.changed() > 0) {
      terminal.line(
          "The others were skipped because they changed after they were read, or are still"
              + " leased.");
    }
    if (!tally.isComplete()) {
      terminal.line("The action was interrupted, and more tasks may match.");
    }
  }

  private void print(ObjectNode result) {
    terminal.finish(true, () -> result);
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

  static String time(Duration time) {
    if (time.toMinutes() < 2) {
      return time.toSeconds() + " s";
    }
    if (time.toHours() < 2) {
      return time.toMinutes() + " min";
    }
    return time.toDays() < 2 ? time.toHours() + " h" : time.toDays() + " d";
  }
}
