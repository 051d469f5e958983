package dev.synod.patterns.saga;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.Progress.Phase;
import dev.synod.patterns.saga.SagaOperator.Case;
import dev.synod.patterns.saga.SagaOperator.Overview;
import dev.synod.patterns.saga.SagaOperator.Page;
import dev.synod.patterns.saga.SagaOperator.Summary;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.KeyScan;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads and writes the entries of sagas for an operator. */
final class SagaCases {

  private SagaCases() {}

  static KeyScan keyScan(Leases leases) {
    return leases
        .store()
        .keyScan()
        .orElseThrow(() -> new IllegalStateException("this store does not support key scans"));
  }

  static Overview scan(Leases leases, String after, int most, Predicate<Progress> which) {
    KeyScan scan = keyScan(leases);
    StrandedReports reports = new StrandedReports(leases);
    List<Case> cases = new ArrayList<>();
    List<String> unreadable = new ArrayList<>();
    List<String> parked = new ArrayList<>();
    List<String> cancellable = new ArrayList<>();
    Map<String, SagaWait> waits = new LinkedHashMap<>();
    Predicate<Entry> selection =
        entry -> {
          try {
            Progress progress = progress(entry).filter(which).orElse(null);
            if (progress == null) {
              return false;
            }
            if (isParked(progress)) {
              parked.add(entry.key());
            }
            if (isCancellable(progress)) {
              cancellable.add(entry.key());
            }
            progress.waits().visible().ifPresent(wait -> waits.put(entry.key(), wait));
            return cases.add(toCase(entry, progress, reports));
          } catch (IllegalStateException broken) {
            return unreadable.add(entry.key());
          }
        };
    Optional<String> next = scan.select(SagaOperator.PREFIX, after, most, selection);
    return new Overview(new Summary(new Page(cases, unreadable, next), parked, cancellable), waits);
  }

  static boolean isOpen(Progress progress) {
    return !progress.phase().isOver();
  }

  static boolean isCancellable(Progress progress) {
    return (progress.phase() == Phase.FORWARD || progress.phase() == Phase.PARKED_FORWARD)
        && progress.kind(progress.index()) == Saga.Kind.COMPENSABLE;
  }

  static boolean isParked(Progress progress) {
    return !progress.phase().isUnderWay() && !progress.phase().isOver();
  }

  static boolean isWaiting(Progress progress) {
    return progress.waits().current().isPresent();
  }

  static boolean isAtWork(Entry entry, Progress progress) {
    return entry.held() && progress.isRunnable() && !progress.attempt().failed();
  }

  static Optional<Progress> progress(Entry entry) {
    return entry.released()
        ? Optional.empty()
        : Optional.of(Progress.decode(entry.key(), entry.value()));
  }

  static Case toCase(Entry entry, Progress progress, StrandedReports reports) {
    return new Case(
        entry.key(),
        entry.revision(),
        progress.step(),
        progress.phase() == Phase.PARKED_BACKWARD || progress.phase() == Phase.BACKWARD,
        isParked(progress) ? progress.reason() : state(entry, progress, reports),
        progress.interventions());
  }

  private static String state(Entry entry, Progress progress, StrandedReports reports) {
    return isAtWork(entry, progress)
        ? "running"
        : reports.describe(entry.key(), progress.definition(), waitsFor(entry, progress));
  }

  private static String waitsFor(Entry entry, Progress progress) {
    Optional<SagaWait> wait = progress.waits().visible();
    if (wait.isPresent()) {
      return wait.get().describe();
    }
    if (!entry.held()) {
      return "not running in any process; steps: " + progress.definition();
    }
    return SagaRun.AGAIN + progress.reason();
  }

  /** Stores a decision, and makes the saga due. Returns false if the saga has changed. */
  static boolean write(Leases leases, SagaOptions options, Case open, Progress next)
      throws InterruptedException {
    Limits limits = leases.store().capabilities().limits();
    Mutation.Put usual = SagaRunner.put(limits, options, next);
    Mutation.Put put =
        next.phase().isUnderWay()
            ? new Mutation.Put(usual.value(), limits.leastLease(), usual.retention())
            : usual;
    Guard guard = new Guard.Revision(open.token());
    Operation operation = new Operation(open.key(), leases.nonce(), guard, put);
    return switch (leases.apply(operation, leases.deadline())) {
      case Result.Applied applied -> true;
      case Result.Refused refused -> false;
      case Result.Unknown(String reason) ->
          throw new StoreException(
              "the store did not confirm the operator action on '%s': %s"
                  .formatted(open.key(), reason),
              true,
              null);
    };
  }
}
