package dev.synod.patterns.saga;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.Progress.Phase;
import dev.synod.patterns.saga.SagaOperator.Case;
import dev.synod.patterns.saga.SagaOperator.Overview;
import dev.synod.patterns.saga.SagaOperator.Page;
import dev.synod.patterns.saga.SagaOperator.Summary;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.KeyScan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the entries of sagas for an operator. */
final class SagaCases {

  private SagaCases() {}

  static Overview scan(Leases leases, String after, int most, Predicate<Progress> which) {
    KeyScan scan =
        leases
            .store()
            .keyScan()
            .orElseThrow(() -> new IllegalStateException("this store does not support key scans"));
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
            return cases.add(toCase(entry, progress));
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

  static Case toCase(Entry entry, Progress progress) {
    return new Case(
        entry.key(),
        entry.revision(),
        progress.step(),
        progress.phase() == Phase.PARKED_BACKWARD || progress.phase() == Phase.BACKWARD,
        isParked(progress) ? progress.reason() : waitsFor(entry, progress),
        progress.interventions());
  }

  private static String waitsFor(Entry entry, Progress progress) {
    Optional<SagaWait> wait = progress.waits().visible();
    if (wait.isPresent()) {
      return wait.get().describe();
    }
    if (!entry.held()) {
      return "not running in any process; steps: " + progress.definition();
    }
    return isAtWork(entry, progress) ? "running" : SagaRun.AGAIN + progress.reason();
  }
}
