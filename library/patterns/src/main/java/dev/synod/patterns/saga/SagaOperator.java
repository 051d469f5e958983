package dev.synod.patterns.saga;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.Progress.Phase;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.KeyScan;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Administrative operations for listing and resolving unfinished sagas. This class does not need
 * the sagas' definitions or data types. Each operator action is recorded with the saga.
 */
public final class SagaOperator {

  static final String PREFIX = "saga/";

  private static final String CANCEL = "cancel";

  private final Leases leases;
  private final SagaOptions options;

  /** Creates an operator for the sagas in a store. */
  public SagaOperator(Leases leases, SagaOptions options) {
    this.leases = leases;
    this.options = options;
  }

  /** Creates an operator with the default options. */
  public static SagaOperator over(CoordinationStore store) {
    return new SagaOperator(Leases.over(store), SagaOptions.DEFAULT);
  }

  /**
   * An unfinished saga. If the saga is parked, it requires operator action.
   *
   * @param key the saga's store key, {@code saga/NAME/ID}
   * @param token the revision at which the saga was read; an operator action is rejected if the
   *     saga has changed since
   * @param step the step that failed or is running; in a parallel group, the branch that failed or
   *     else the unfinished branches, joined with {@code &}
   * @param compensating whether the step is being compensated
   * @param reason the last failure or, if the saga is not parked, what it is waiting for
   * @param interventions earlier operator actions, oldest first
   */
  public record Case(
      String key,
      long token,
      String step,
      boolean compensating,
      String reason,
      List<String> interventions) {

    public Case {
      interventions = List.copyOf(interventions);
    }
  }

  /**
   * A page of sagas.
   *
   * @param cases the sagas, ordered by key
   * @param unreadable the keys of entries that are corrupt or were written by a later version, and
   *     that this version cannot resume
   * @param next the {@code after} argument for the next page, or empty on the last page
   */
  public record Page(List<Case> cases, List<String> unreadable, Optional<String> next) {
    public Page {
      cases = List.copyOf(cases);
      unreadable = List.copyOf(unreadable);
    }
  }

  /**
   * Lists parked sagas. This method scans all sagas up to the last one that it returns.
   *
   * @param after the pagination cursor, or an empty string for the first page
   * @param most the page size, from 1 to the store's limit
   * @throws IllegalStateException if the store does not support key scans
   */
  public Page list(String after, int most) {
    return list(after, most, SagaOperator::isParked);
  }

  /**
   * Lists all unfinished sagas, including those that are running, waiting to retry, or not running
   * in any process.
   *
   * @param after the pagination cursor, or an empty string for the first page
   * @param most the page size, from 1 to the store's limit
   * @throws IllegalStateException if the store does not support key scans
   */
  public Page listOpen(String after, int most) {
    return list(after, most, SagaOperator::isOpen);
  }

  /**
   * Returns all parked sagas, for bulk operations.
   *
   * @throws IllegalStateException if the store does not support key scans
   */
  public List<Case> parked() {
    List<Case> all = new ArrayList<>();
    Optional<String> after = Optional.of("");
    while (after.isPresent()) {
      Page page = list(after.get(), leases.store().capabilities().limits().rows());
      all.addAll(page.cases());
      after = page.next();
    }
    return all;
  }

  /**
   * Lists the sagas that can still be {@linkplain #cancel canceled}.
   *
   * @param after the pagination cursor, or an empty string for the first page
   * @param most the page size, from 1 to the store's limit
   * @throws IllegalStateException if the store does not support key scans
   */
  public Page listCancellable(String after, int most) {
    return list(after, most, SagaOperator::isCancellable);
  }

  /**
   * A page of unfinished sagas, with the operator actions that apply to them.
   *
   * @param page the page, as returned by {@link #listOpen}
   * @param parked the keys of the parked sagas in the page
   * @param cancellable the keys of the sagas in the page that can be {@linkplain #cancel canceled}
   */
  public record Summary(Page page, List<String> parked, List<String> cancellable) {
    public Summary {
      parked = List.copyOf(parked);
      cancellable = List.copyOf(cancellable);
    }
  }

  /**
   * Lists unfinished sagas and reports which of them are parked or can be canceled, in a single
   * scan.
   *
   * @throws IllegalStateException if the store does not support key scans
   * @see #listOpen
   */
  public Summary summarize(String after, int most) {
    return scan(after, most, SagaOperator::isOpen);
  }

  private Page list(String after, int most, Predicate<Progress> which) {
    return scan(after, most, which).page();
  }

  private Summary scan(String after, int most, Predicate<Progress> which) {
    KeyScan scan =
        leases
            .store()
            .keyScan()
            .orElseThrow(() -> new IllegalStateException("this store does not support key scans"));
    List<Case> cases = new ArrayList<>();
    List<String> unreadable = new ArrayList<>();
    List<String> parked = new ArrayList<>();
    List<String> cancellable = new ArrayList<>();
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
            return cases.add(toCase(entry, progress));
          } catch (IllegalStateException broken) {
            return unreadable.add(entry.key());
          }
        };
    Optional<String> next = scan.select(PREFIX, after, most, selection);
    return new Summary(new Page(cases, unreadable, next), parked, cancellable);
  }

  /**
   * Looks up a parked saga.
   *
   * @param key the saga's store key
   * @return the saga, or empty if it does not exist or is not parked
   */
  public Optional<Case> find(String key) throws InterruptedException {
    return find(key, SagaOperator::isParked);
  }

  /**
   * Looks up an unfinished saga.
   *
   * @param key the saga's store key
   * @return the saga, or empty if it does not exist or has finished
   */
  public Optional<Case> findOpen(String key) throws InterruptedException {
    return find(key, SagaOperator::isOpen);
  }

  private Optional<Case> find(String key, Predicate<Progress> which) throws InterruptedException {
    return leases
        .read(key, leases.deadline())
        .flatMap(entry -> progress(entry).filter(which).map(progress -> toCase(entry, progress)));
  }

  private static boolean isOpen(Progress progress) {
    return !progress.phase().isOver();
  }

  private static boolean isCancellable(Progress progress) {
    return (progress.phase() == Phase.FORWARD || progress.phase() == Phase.PARKED_FORWARD)
        && progress.kind(progress.index()) == Saga.Kind.COMPENSABLE;
  }

  private static boolean isParked(Progress progress) {
    return !progress.phase().isUnderWay() && !progress.phase().isOver();
  }

  private static boolean isAtWork(Entry entry, Progress progress) {
    return entry.held() && progress.phase().isUnderWay() && !progress.attempt().failed();
  }

  private static Optional<Progress> progress(Entry entry) {
    return entry.released()
        ? Optional.empty()
        : Optional.of(Progress.decode(entry.key(), entry.value()));
  }

  private static Case toCase(Entry entry, Progress progress) {
    return new Case(
        entry.key(),
        entry.revision(),
        progress.step(),
        progress.phase() == Phase.PARKED_BACKWARD || progress.phase() == Phase.BACKWARD,
        isParked(progress) ? progress.reason() : waitsFor(entry, progress),
        progress.interventions());
  }

  private static String waitsFor(Entry entry, Progress progress) {
    if (!entry.held()) {
      return "not running in any process; steps: " + progress.definition();
    }
    return isAtWork(entry, progress) ? "running" : SagaRun.AGAIN + progress.reason();
  }

  /**
   * Makes a failed step due for an immediate retry by any process that runs recovery. If the saga
   * is waiting to retry, this skips the rest of its backoff delay.
   *
   * @param who the operator's name and reason, truncated to 500 characters when stored
   * @return false if the saga has changed since it was read, in which case nothing is changed
   * @throws IllegalArgumentException if {@code who} is blank, or a process is running the saga
   */
  public boolean retry(Case failed, String who) throws InterruptedException {
    return decide(failed, who, "retry", Progress::postponed);
  }

  /**
   * Marks the failed step or compensation as done and resumes the saga after it. In a parallel
   * group, this affects only the branches that {@link Case#step} names. See {@link #retry} for the
   * parameters, result and exceptions.
   */
  public boolean skip(Case failed, String who) throws InterruptedException {
    return decide(
        failed,
        who,
        "skip",
        progress -> {
          Progress next = progress.skipped();
          return next.phase().isOver() ? next : next.postponed();
        });
  }

  /**
   * Marks the saga as finished, after its remaining steps have been performed manually. See {@link
   * #retry} for the parameters, result and exceptions.
   */
  public boolean force(Case failed, String who) throws InterruptedException {
    return decide(failed, who, "force", SagaOperator::over);
  }

  /**
   * Cancels a saga that has not yet reached a step without a compensation, even if it is running. A
   * process that runs recovery performs the compensations.
   *
   * @param who the operator's name and reason, which become the reason in the saga's outcome
   * @return false if the saga has changed since it was read, in which case nothing is changed
   * @throws IllegalArgumentException if {@code who} is blank, or the saga can no longer be canceled
   */
  public boolean cancel(Case open, String who) throws InterruptedException {
    return decide(
        open,
        who,
        CANCEL,
        progress -> {
          if (!isCancellable(progress)) {
            throw new IllegalArgumentException(
                "cannot cancel '%s' at step '%s': the saga %s"
                    .formatted(
                        open.key(),
                        open.step(),
                        open.compensating()
                            ? "is already compensating"
                            : "can no longer be compensated"));
          }
          return progress.undoing(Sagas.lastToUndo(leases, progress), "cancelled by " + who);
        });
  }

  private static Progress over(Progress progress) {
    Phase end = progress.phase() == Phase.FORWARD ? Phase.COMPLETED : Phase.COMPENSATED;
    return progress.at(end, progress.index());
  }

  private interface Decision {
    Progress from(Progress underWay);
  }

  private boolean decide(Case open, String who, String verb, Decision decision)
      throws InterruptedException {
    if (who.isBlank()) {
      throw new IllegalArgumentException(
          "cannot %s '%s': the operator's name is required".formatted(verb, open.key()));
    }
    Optional<Entry> entry = leases.read(open.key(), leases.deadline());
    if (entry.isEmpty() || entry.get().revision() != open.token()) {
      return false;
    }
    Progress progress = Progress.decode(open.key(), entry.get().value());
    if (!verb.equals(CANCEL) && isAtWork(entry.get(), progress)) {
      throw new IllegalArgumentException(
          "cannot %s '%s': a process is currently running the saga".formatted(verb, open.key()));
    }
    Phase phase = open.compensating() ? Phase.BACKWARD : Phase.FORWARD;
    String intervention = "%s %s: %s".formatted(verb, open.step(), who);
    return written(open, decision.from(progress.at(phase, progress.index())).after(intervention));
  }

  private boolean written(Case open, Progress next) throws InterruptedException {
    Limits limits = leases.store().capabilities().limits();
    Mutation.Put usual = Sagas.put(limits, options, next);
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
