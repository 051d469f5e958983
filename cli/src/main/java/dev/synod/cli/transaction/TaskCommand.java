package dev.synod.cli.transaction;

import dev.synod.cli.terminal.BadInputException;
import dev.synod.cli.terminal.ExitStatus;
import dev.synod.cli.terminal.Terminal;
import dev.synod.patterns.queue.SagaNames;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskFilter;
import dev.synod.patterns.task.TaskOperator;
import dev.synod.patterns.task.TaskOperator.Case;
import dev.synod.patterns.task.TaskOperator.Page;
import dev.synod.patterns.task.TaskOperator.Tally;
import dev.synod.report.html.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code task} command. */
@Command(
    name = "task",
    description = "Lists task queues and dead letters, and retries or cancels tasks.",
    footer = {
      "",
      "Actions:",
      "  list     Lists the queues or, with QUEUE, its dead letters.",
      "  show     Shows one task, and the dead letter that blocks it.",
      "  retry    Runs a dead letter or a waiting task now, with a new set of attempts.",
      "  cancel   Cancels a dead letter, a waiting task, or a running task whose lease",
      "           has expired, which unblocks its key.",
      "",
      "Without ID, retry and cancel apply to every task that matches --key, --reason, --blocking"
          + " and --state. Run list with the same options to preview the selection.",
      "",
      "Examples:",
      "  ./synod task list --store jdbc:postgresql://db/shop",
      "  ./synod task list mail --blocking",
      "  ./synod task show mail order-17 --payload",
      "  ./synod task retry mail --reason timeout --by \"ann: outage over\"",
      "  ./synod task cancel mail order-17 --by \"ann: no such address\"",
    })
public final class TaskCommand implements Callable<Integer> {

  private static final int MAX_LIMIT = 100_000;
  private static final String FILTERS = "--state --key --reason --blocking";

  private final Terminal terminal;
  private final Map<String, String> environment;

  /** The actions. */
  private enum Verb {
    LIST,
    SHOW,
    RETRY,
    CANCEL
  }

  @Spec private @Nullable CommandSpec spec;

  @Parameters(
      paramLabel = "ACTION",
      index = "0",
      description = "Action to perform: list, show, retry or cancel.")
  private Verb verb = Verb.LIST;

  @Parameters(paramLabel = "QUEUE", arity = "0..1", index = "1", description = "Queue name.")
  private @Nullable String queue;

  @Parameters(paramLabel = "ID", arity = "0..1", index = "2", description = "Task ID.")
  private @Nullable String id;

  @Mixin private StoreOption store = new StoreOption();

  @Option(
      names = "--by",
      paramLabel = "WHO",
      description =
          "Operator name and reason, stored with the task. Required for retry and cancel.")
  private String who = "";

  @Option(
      names = "--state",
      paramLabel = "STATE",
      description =
          "Select tasks in this state: dead (default), waiting, running, completed or canceled.")
  private TaskState state = TaskState.DEAD;

  @Option(names = "--key", paramLabel = "KEY", description = "Select only tasks with this key.")
  private @Nullable String key;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Select only tasks whose last failure or action contains this text.")
  private String reason = "";

  @Option(names = "--blocking", description = "Select only dead letters that block their keys.")
  private boolean blocking;

  @Option(names = "--all", description = "Retry or cancel all tasks in the selected state.")
  private boolean all;

  @Option(
      names = "--token",
      paramLabel = "TOKEN",
      description =
          "Reject the action if the task has changed since show or list --json printed this token.")
  private @Nullable String token;

  @Option(names = "--limit", paramLabel = "N", description = "List at most N tasks (default: 100).")
  private int limit = 100;

  @Option(names = "--after", paramLabel = "CURSOR", description = "Continue a truncated list.")
  private long after;

  @Option(names = "--payload", description = "Show the payload, which may contain personal data.")
  private boolean payload;

  @Option(names = "--json", description = "Print the result as JSON.")
  private boolean json;

  public TaskCommand(Terminal terminal, Map<String, String> environment) {
    this.terminal = terminal;
    this.environment = environment;
  }

  @Override
  public Integer call() {
    checkArguments();
    try (TaskStore opened =
        verb == Verb.LIST || verb == Verb.SHOW
            ? store.read("task", environment, terminal, ListedDatabase::tasks)
            : store.openTasks("task", environment)) {
      TaskOperator operator = TaskOperator.over(opened);
      TaskOutput output = new TaskOutput(terminal, json);
      if (queue == null) {
        output.queues(operator);
      } else if (verb == Verb.LIST) {
        TaskFilter filter = filter(queue);
        output.tasks(filter, list(operator, filter), operator.queues().contains(queue));
      } else if (id == null) {
        output.tally(decideAll(operator, filter(queue)), outcome());
      } else if (verb == Verb.SHOW) {
        Case task = find(operator, queue, id);
        output.task(
            task, operator.blockerOf(task), payload ? operator.payload(task) : Optional.empty());
      } else {
        decide(operator, find(operator, queue, id));
        output.decided(id, outcome());
      }
      return ExitStatus.DONE;
    } catch (IllegalArgumentException invalid) {
      throw invalid(String.valueOf(invalid.getMessage()));
    } catch (StoreException failure) {
      throw new BadInputException("--store: " + failure.getMessage());
    }
  }

  private void checkArguments() {
    boolean acts = verb == Verb.RETRY || verb == Verb.CANCEL;
    if (verb == Verb.LIST && id != null) {
      throw invalid("unexpected argument " + id);
    } else if (verb != Verb.LIST && queue == null) {
      throw invalid("missing QUEUE");
    } else if (verb == Verb.SHOW && id == null) {
      throw invalid("missing ID");
    } else if (acts && id == null && !all && key == null && reason.isEmpty() && !blocking) {
      throw invalid("missing ID. To select many tasks, pass --key, --reason, --blocking or --all.");
    } else if (acts && who.isBlank()) {
      throw invalid("missing --by");
    } else if (limit < 1 || limit > MAX_LIMIT) {
      throw invalid("--limit: found %d, expected 1 to %d".formatted(limit, MAX_LIMIT));
    } else if (blocking && state != TaskState.DEAD) {
      throw invalid("--blocking selects dead letters, and cannot be combined with another --state");
    }
    checkOptions();
  }

  /** An ignored option could make an action apply to other tasks than the operator meant. */
  private void checkOptions() {
    String own =
        switch (verb) {
          case LIST -> queue == null ? "" : FILTERS + " --limit --after";
          case SHOW -> "--payload";
          case RETRY, CANCEL -> id == null ? FILTERS + " --all --by" : "--token --by";
        };
    List<String> allowed = List.of(("--store --schema --json " + own).split(" ", -1));
    for (OptionSpec given :
        Objects.requireNonNull(spec).commandLine().getParseResult().matchedOptions()) {
      if (!allowed.contains(given.longestName())) {
        String form = queue == null ? "without QUEUE" : id == null ? "without ID" : "with ID";
        throw invalid(
            "%s does not apply to %s %s".formatted(given.longestName(), Words.of(verb), form));
      }
    }
  }

  private BadInputException invalid(String message) {
    return new BadInputException("task %s: %s".formatted(Words.of(verb), message));
  }

  private TaskFilter filter(String name) {
    return new TaskFilter(name, state, key, reason, blocking);
  }

  private Page list(TaskOperator operator, TaskFilter filter) {
    List<Case> cases = new ArrayList<>();
    OptionalLong next = OptionalLong.of(after);
    while (next.isPresent() && cases.size() < limit) {
      int most = Math.min(limit - cases.size(), TaskOperator.MAX_SCAN);
      Page page = operator.list(filter, next.getAsLong(), most);
      cases.addAll(page.cases());
      next = page.next();
    }
    return new Page(cases, next);
  }

  private Case find(TaskOperator operator, String name, String taskId) {
    return operator
        .find(name, taskId)
        .orElseThrow(() -> invalid("\"%s\" not found in queue \"%s\"".formatted(taskId, name)));
  }

  private void decide(TaskOperator operator, Case task) {
    protectSagas(task.queue(), task.state());
    boolean unchanged = token == null || token.equals(task.version());
    if (!unchanged
        || !(verb == Verb.RETRY ? operator.retry(task, who) : operator.cancel(task, who))) {
      throw invalid(
          "\"%s\" has changed since it was read. List the tasks again.".formatted(task.id()));
    }
  }

  private Tally decideAll(TaskOperator operator, TaskFilter filter) {
    protectSagas(filter.queue(), filter.state());
    return verb == Verb.RETRY
        ? operator.retryAll(filter, Long.MAX_VALUE, who)
        : operator.cancelAll(filter, Long.MAX_VALUE, who);
  }

  private void protectSagas(String name, TaskState selected) {
    if (name.startsWith(SagaNames.PREFIX)
        && (selected == TaskState.WAITING || selected == TaskState.RUNNING)) {
      throw invalid(
          "the %s tasks in \"%s\" are the starts, signals and timers of sagas."
                  .formatted(Words.of(selected), name)
              + " Use 'saga skip' or 'saga cancel' instead.");
    }
  }

  private String outcome() {
    return verb == Verb.RETRY ? "retried" : "canceled";
  }
}
