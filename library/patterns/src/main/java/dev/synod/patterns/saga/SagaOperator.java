package dev.synod.patterns.saga;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.SagaNames;
import dev.synod.patterns.saga.Progress.Phase;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.task.ManualTime;
import dev.synod.patterns.task.TaskQueues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Administrative operations for listing and resolving unfinished sagas. This class does not need
 * the sagas' definitions or data types. Each operator action is recorded with the saga.
 */
public final class SagaOperator {

  static final String PREFIX = SagaNames.PREFIX;

  private static final String CANCEL = "cancel";
  private static final String RETRY = "retry";

  private final Leases leases;
  private final SagaOptions options;
  private final @Nullable TaskQueues queues;
  private final boolean dryRun;

  /** Creates an operator for the sagas in a store. */
  public SagaOperator(Leases leases, SagaOptions options) {
    this(leases, options, null, false);
  }

  private SagaOperator(
      Leases leases, SagaOptions options, @Nullable TaskQueues queues, boolean dryRun) {
    this.leases = leases;
    this.options = options;
    this.queues = queues;
    this.dryRun = dryRun;
  }

  /** Returns an operator that can also {@linkplain #signal send signals}. */
  public SagaOperator withQueues(TaskQueues others) {
    return new SagaOperator(leases, options, others, dryRun);
  }

  /**
   * Returns an operator whose {@code retry}, {@code skip}, {@code force} and {@code cancel} perform
   * their checks but change nothing. It cannot send signals.
   */
  public SagaOperator dryRun() {
    return new SagaOperator(leases, options, queues, true);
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
    return list(after, most, SagaCases::isParked);
  }

  /**
   * Lists all unfinished sagas, including those that are running, waiting, or not running in any
   * process.
   *
   * @param after the pagination cursor, or an empty string for the first page
   * @param most the page size, from 1 to the store's limit
   * @throws IllegalStateException if the store does not support key scans
   */
  public Page listOpen(String after, int most) {
    return list(after, most, SagaCases::isOpen);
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
    return list(after, most, SagaCases::isCancellable);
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
    return SagaCases.scan(leases, after, most, SagaCases::isOpen).summary();
  }

  /**
   * A page of unfinished sagas, with what they wait for.
   *
   * @param waits the waits of the sagas in the page that await a signal or sleep, by key
   */
  public record Overview(Summary summary, Map<String, SagaWait> waits) {
    public Overview {
      waits = Collections.unmodifiableMap(new LinkedHashMap<>(waits));
    }
  }

  /** Lists the sagas that await a signal or sleep. See {@link #listOpen} for the parameters. */
  public Overview listWaiting(String after, int most) {
    return SagaCases.scan(leases, after, most, SagaCases::isWaiting);
  }

  /** Like {@link #summarize}, but also reports what the sagas wait for. */
  public Overview overview(String after, int most) {
    return SagaCases.scan(leases, after, most, SagaCases::isOpen);
  }

  /** Returns the latest count of {@linkplain Sagas#stranded stranded sagas} for each saga name. */
  public List<StrandedSagas> stranded() {
    return new StrandedReports(leases).all();
  }

  /**
   * Returns what a saga waits for, or empty if it does not wait or has changed since it was read.
   */
  public Optional<SagaWait> waitOf(Case open) throws InterruptedException {
    return unchanged(open).flatMap(SagaCases::progress).flatMap(saga -> saga.waits().visible());
  }

  /**
   * Sends the signal that a saga waits for.
   *
   * @param fields the payload's values by {@linkplain SignalField#name field name}
   * @param who the operator's name and reason, which are recorded with the saga
   * @return the result, or empty if the saga has changed since it was read and nothing was sent
   * @throws IllegalArgumentException if {@code who} is blank, the saga does not wait for a signal,
   *     or a field is unknown, missing or invalid
   * @throws IllegalStateException if this operator has no {@linkplain #withQueues queues}
   */
  public Optional<SignalResult> signal(Case open, Map<String, String> fields, String who)
      throws InterruptedException {
    requireName(open, who, "signal");
    if (dryRun) {
      throw new IllegalStateException("a signal has no dry run");
    } else if (queues == null) {
      throw new IllegalStateException("sending a signal requires task queues; call withQueues()");
    }
    SagaAddress saga = SagaAddress.of(open.key());
    SagaQueue queue = new SagaQueue(queues, saga.name());
    return unchanged(open)
        .flatMap(SagaCases::progress)
        .map(progress -> {
          SagaMessage.Signal signal = saga.signal(progress, fields, who);
          return queue.committed(tasks ->
              SagaQueue.signal(tasks, signal, progress.waits(), queue.timeOfDay(leases.host())));
        });
  }

  private Page list(String after, int most, Predicate<Progress> which) {
    return SagaCases.scan(leases, after, most, which).summary().page();
  }

  /**
   * Looks up a parked saga.
   *
   * @param key the saga's store key
   * @return the saga, or empty if it does not exist or is not parked
   */
  public Optional<Case> find(String key) throws InterruptedException {
    return find(key, SagaCases::isParked);
  }

  /**
   * Looks up an unfinished saga.
   *
   * @param key the saga's store key
   * @return the saga, or empty if it does not exist or has finished
   */
  public Optional<Case> findOpen(String key) throws InterruptedException {
    return find(key, SagaCases::isOpen);
  }

  private Optional<Case> find(String key, Predicate<Progress> which) throws InterruptedException {
    return leases
        .read(key, leases.deadline())
        .flatMap(entry ->
            SagaCases.progress(entry)
                .filter(which)
                .map(progress -> SagaCases.toCase(entry, progress, new StrandedReports(leases))));
  }

  /**
   * Makes a failed step due for an immediate retry by any process that runs recovery. If the saga
   * is waiting to retry, this skips the rest of its backoff delay.
   *
   * @param who the operator's name and reason, truncated to 500 characters when stored
   * @return false if the saga has changed since it was read, in which case nothing is changed
   * @throws IllegalArgumentException if {@code who} is blank, a process is running the saga, or the
   *     saga awaits a signal or sleeps
   */
  public boolean retry(Case failed, String who) throws InterruptedException {
    return decide(failed, who, RETRY, Progress::postponed);
  }

  /**
   * Marks the failed step, compensation or wait as done and resumes the saga after it. In a
   * parallel group, this affects only the branches that {@link Case#step} names. See {@link #retry}
   * for the parameters, result and exceptions.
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
          if (!SagaCases.isCancellable(progress)) {
            throw new IllegalArgumentException(
                "cannot cancel '%s' at step '%s': the saga %s"
                    .formatted(
                        open.key(),
                        open.step(),
                        open.compensating()
                            ? "is already compensating"
                            : "can no longer be compensated"));
          }
          return progress.undoing(SagaRunner.lastToUndo(leases, progress), "cancelled by " + who);
        });
  }

  private static Progress over(Progress progress) {
    Phase end = progress.phase() == Phase.FORWARD ? Phase.COMPLETED : Phase.COMPENSATED;
    return progress.at(end, progress.index());
  }

  private static void requireName(Case open, String who, String verb) {
    if (who.isBlank()) {
      throw new IllegalArgumentException(
          "cannot %s '%s': the operator's name is required".formatted(verb, open.key()));
    }
  }

  private Optional<Entry> unchanged(Case open) throws InterruptedException {
    return leases.read(open.key(), leases.deadline()).filter(e -> e.revision() == open.token());
  }

  private boolean decide(Case open, String who, String verb, UnaryOperator<Progress> decision)
      throws InterruptedException {
    requireName(open, who, verb);
    Optional<Entry> entry = unchanged(open);
    if (entry.isEmpty()) {
      return false;
    }
    Progress progress = Progress.decode(open.key(), entry.get().value());
    if (!verb.equals(CANCEL) && SagaCases.isAtWork(entry.get(), progress)) {
      throw new IllegalArgumentException(
          "cannot %s '%s': a process is currently running the saga".formatted(verb, open.key()));
    }
    if (verb.equals(RETRY) && SagaCases.isWaiting(progress)) {
      throw new IllegalArgumentException(
          "cannot retry '%s': the saga has not failed, but is waiting".formatted(open.key()));
    }
    Phase phase = open.compensating() ? Phase.BACKWARD : Phase.FORWARD;
    String intervention = "%s %s: %s".formatted(verb, open.step(), who);
    Progress next = decision.apply(progress.at(phase, progress.index())).after(intervention);
    // Only the retry of a saga that has told the operator of an expired key accepts that risk.
    boolean staysAtStep = next.index() == progress.index() && next.phase() == phase;
    if (!staysAtStep || (verb.equals(RETRY) && progress.run().expired())) {
      Optional<ManualTime> manual = queues == null ? Optional.empty() : queues.manualTime();
      next = next.startingAt(manual.map(ManualTime::now).or(leases.host()::timeOfDay));
      if (staysAtStep) {
        next = next.with(next.run().withActionSince(next.run().since()));
      }
    }
    if (next.attempt().failed()) {
      next =
          StoredRequests.add(
              next, staysAtStep ? StoredRequests.of(progress) : EarlierRequests.NOTHING);
    }
    if (dryRun) {
      return true;
    }
    boolean written = SagaCases.write(leases, options, open, next);
    if (written && queues != null) {
      SagaAddress saga = SagaAddress.of(open.key());
      new SagaQueue(queues, saga.name()).tidy(saga.id(), progress, next);
    }
    return written;
  }
}
