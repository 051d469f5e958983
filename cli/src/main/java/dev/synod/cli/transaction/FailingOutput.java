package dev.synod.cli.transaction;

import dev.synod.cli.terminal.Json;
import dev.synod.cli.terminal.Terminal;
import dev.synod.patterns.queue.SurveyedTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskSurvey;
import dev.synod.patterns.task.TaskOperator.Case;
import dev.synod.report.html.Table;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Prints the tasks that have failed and are still being retried, as text or as JSON. */
record FailingOutput(Terminal terminal, boolean json) {

  void list(List<TaskSurvey.Queue> queues, int limit) {
    List<SurveyedTask> tasks =
        queues.stream().flatMap(queue -> queue.failing().first().stream()).limit(limit).toList();
    long found = queues.stream().mapToLong(queue -> queue.failing().count()).sum();
    List<String> unfinished =
        queues.stream()
            .filter(queue -> !queue.failing().isComplete())
            .map(TaskSurvey.Queue::name)
            .toList();
    if (json) {
      ObjectNode result = Json.object();
      result.set("tasks", Json.array(tasks, FailingOutput::write));
      terminal.finish(
          true, () -> result.put("failing", found).put("failingIsExact", unfinished.isEmpty()));
      return;
    } else if (tasks.isEmpty()) {
      terminal.line("No failing tasks were found.");
    } else {
      terminal.tableKeepingWhole(table(tasks), "Queue", "Task");
    }
    if (found > tasks.size()) {
      terminal.line("%d more are not shown. Raise --limit.".formatted(found - tasks.size()));
    }
    for (String name : unfinished) {
      terminal.entry(
          ("Queue \"%s\" is too long to examine completely, so more tasks can be failing. To search"
                  + " all of it, run 'task list %1$s --state waiting --reason TEXT'.")
              .formatted(name));
    }
  }

  private static Table<SurveyedTask> table(List<SurveyedTask> tasks) {
    return Table.onlyPrinted(tasks)
        .names("Queue", SurveyedTask::queue)
        .names("Task", SurveyedTask::id)
        .numbers("Attempts", SurveyedTask::attempts)
        .numbers("Age", task -> TaskOutput.time(task.age()))
        .numbers(
            "Due in",
            task -> task.state() == TaskState.RUNNING ? "running" : TaskOutput.time(task.dueIn()))
        .words("Reason", task -> task.note().isEmpty() ? "an attempt did not finish" : task.note());
  }

  private static void write(SurveyedTask task, ObjectNode node) {
    TaskOutput.write(
        new Case(
            task.queue(),
            task.id(),
            task.key(),
            task.sequence(),
            task.state(),
            task.attempts(),
            task.token(),
            task.age(),
            task.dueIn(),
            task.blocksKey(),
            task.note()),
        node);
  }
}
