package dev.synod.cli.transaction;

import dev.synod.cli.terminal.BadInputException;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.TaskStore.Resolution;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.BulkAction;
import dev.synod.patterns.task.TaskFilter;
import dev.synod.patterns.task.TaskOperator;
import dev.synod.patterns.task.TaskOperator.Case;
import dev.synod.patterns.task.TaskOperator.Page;
import dev.synod.patterns.task.TaskOperator.Tally;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** The parts of the {@code task} command that can read a whole queue. */
final class TaskScans {

  private static final int LARGEST_PAGE = 1_000;

  /** PostgreSQL sends a payload as hexadecimal text, which is then decoded and copied. */
  private static final long HEAP_BYTES_PER_TASK = 6L * NewTask.MAX_PAYLOAD_BYTES;

  private final TaskOperator operator;
  private final LongOperation operation;
  private long read;
  private boolean deciding;

  TaskScans(TaskOperator operator, LongOperation operation) {
    long fitting = Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_TASK;
    this.operator = operator.withPages((int) Math.min(LARGEST_PAGE, fitting), this::count);
    this.operation = operation;
  }

  private void count(int tasks) {
    read += tasks;
    if (!deciding) {
      operation.report(() -> "Tasks: %,d read".formatted(read));
    }
  }

  static String outcome(Resolution resolution) {
    return resolution == Resolution.RETRY ? "retried" : "canceled";
  }

  /** Lists tasks. An interrupt truncates the list. */
  Page list(TaskFilter filter, long after, int limit) {
    List<Case> cases = new ArrayList<>();
    OptionalLong next = OptionalLong.of(after);
    try (operation) {
      while (next.isPresent() && cases.size() < limit && !operation.isInterrupted()) {
        int most = Math.min(limit - cases.size(), TaskOperator.MAX_SCAN);
        long cursor = next.getAsLong();
        Page page = operation.step(() -> operator.list(filter, cursor, most));
        cases.addAll(page.cases());
        next = page.next();
      }
    }
    return new Page(cases, next);
  }

  /** Retries or cancels the matching tasks, until an interrupt. */
  Tally decide(TaskFilter filter, Resolution resolution, String who) {
    BulkAction action = operator.begin(filter, resolution, who);
    deciding = true;
    try (operation) {
      while (!action.tally().isComplete() && !operation.isInterrupted()) {
        Tally tally =
            operation.step(() -> {
              action.step();
              return action.tally();
            });
        operation.report(
            () -> "Tasks: %,d read, %,d %s".formatted(read, tally.applied(), outcome(resolution)));
      }
      return action.tally();
    } catch (StoreException failure) {
      throw new BadInputException(
          "--store: %s (stopped when %d tasks%s had been %s; repeat the command for the rest)"
              .formatted(
                  StoreUrl.reason(failure),
                  action.tally().applied(),
                  action.isInDoubt() ? ", and possibly one more," : "",
                  outcome(resolution)));
    }
  }
}
