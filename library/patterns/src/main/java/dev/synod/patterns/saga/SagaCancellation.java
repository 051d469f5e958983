package dev.synod.patterns.saga;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.saga.Progress.Phase;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.Mutation;
import java.util.Optional;

/**
 * Cancels one saga. Each decision is a conditional write of the saga's entry, so it either precedes
 * a concurrent start or step, or is made again.
 */
record SagaCancellation(SagaRunner<?> runner, String id, boolean runsSagas) {

  private static final String REASON = "canceled by the application";

  CancelResult run() throws InterruptedException {
    Leases leases = runner.leases();
    while (true) {
      // A start is finished only after it has created the entry, so the start is read first.
      Optional<StoredTask> start =
          runner
              .queue()
              .flatMap(queue -> queue.findStart(id))
              .filter(task -> !SagaQueue.isFinished(task));
      Optional<Entry> entry = leases.read(runner.key(id), leases.deadline());
      Optional<CancelResult> result;
      if (entry.isPresent() && !Progress.isForgotten(entry.get())) {
        result = cancelBegun(entry.get());
      } else if (start.isPresent()) {
        result = cancelQueued(start.get(), entry.map(Entry::revision).orElse(0L));
      } else {
        return CancelResult.NOT_FOUND;
      }
      if (result.isPresent()) {
        return result.get();
      }
    }
  }

  private Optional<CancelResult> cancelBegun(Entry entry) {
    Progress progress = Progress.decode(entry.key(), entry.value());
    if (!SagaCases.isCancellable(progress)) {
      boolean goesForward = progress.phase().isForward() || progress.phase() == Phase.COMPLETED;
      return Optional.of(goesForward ? CancelResult.TOO_LATE : CancelResult.ALREADY_CANCELED);
    }
    Progress next =
        progress
            .undoing(SagaRunner.lastToUndo(runner.leases(), progress), REASON)
            .startingAt(runner.timeOfDay());
    Limits limits = runner.limits();
    Optional<Entry> written =
        runner.replace(
            entry,
            new Mutation.Put(next.encode(), limits.leastLease(), limits.greatestRetention()));
    written.ifPresent(due -> {
      runner.queue().ifPresent(queue -> queue.tidy(id, progress, next));
      if (runsSagas) {
        runner.resumeAfter(limits.leastLease().multipliedBy(2).toNanos(), due);
      }
    });
    return written.map(due -> CancelResult.CANCELED);
  }

  /** Creates the entry of a compensated saga, which a worker then finds instead of beginning it. */
  private Optional<CancelResult> cancelQueued(StoredTask task, long revision) {
    SagaQueue queue = runner.queue().orElseThrow();
    Progress first =
        Progress.decode(runner.key(id), ((SagaMessage.Start) queue.message(task)).progress());
    Progress ended = first.undoing(-1, REASON);
    Mutation.Put put = SagaRunner.put(runner.limits(), runner.options(), ended);
    if (runner.replace(runner.key(id), revision, put).isEmpty()) {
      return Optional.empty();
    }
    queue.manual().ifPresent(test -> test.begun(id));
    new SagaEvents(runner.leases(), runner.name()).ended(ended);
    queue.tidy(id, first, ended);
    queue.cancelStart(id);
    return Optional.of(CancelResult.CANCELED);
  }
}
