package dev.synod.patterns.saga;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.lease.Claim;
import dev.synod.patterns.lease.ClaimResult;
import dev.synod.patterns.lease.Lease;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.TransactionEvent;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.saga.Progress.Phase;
import dev.synod.patterns.store.Capabilities;
import dev.synod.patterns.store.Capabilities.Revisions;
import dev.synod.patterns.store.DataLoss;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.work.KeyedRequests;
import dev.synod.patterns.work.RunIdWarning;
import dev.synod.patterns.work.StrictMode;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Writes the entries of one kind of saga when a process begins, takes over or wakes a saga.
 *
 * @param <T> the type of the sagas' data
 */
final class SagaRunner<T> {

  private static final Duration EARLY_SIGNALS = Duration.ofHours(1);

  private final Leases leases;
  private final SagaOptions options;
  private final Definitions<T> definitions;
  private volatile @Nullable SagaQueue queue;

  /** The sagas that threads of this process are executing. */
  final AtomicInteger running = new AtomicInteger();

  /** The last duration of each action and compensation, for callers that have a deadline. */
  final Map<String, Long> stepNanos = new ConcurrentHashMap<>();

  /** Whether a saga has left a caller's thread because of its deadline. */
  final AtomicBoolean leftCaller = new AtomicBoolean();

  final StuckSteps stuck;
  final SagaCensus census;
  final LossyCodecWarning codecWarning;
  private final RunIdWarning missingRunId;

  /** The result of an attempt to begin a saga. */
  sealed interface Beginning<T> {}

  /** This process has created the entry and must run the saga. */
  record Begun<T>(SagaRun<T> run) implements Beginning<T> {}

  /** A saga with the ID is still retained. */
  record Existing<T>(Entry entry) implements Beginning<T> {}

  /** Throws an exception if a saga must not begin under the ID of a forgotten one. */
  @FunctionalInterface
  interface Reuse {
    void check();
  }

  SagaRunner(Leases leases, SagaOptions options, Definitions<T> definitions) {
    if (!options.anyStore() && DataLoss.SAGA.forbids(leases.store())) {
      throw new IllegalArgumentException(
          ("sagas cannot use a store with %s replication and %s durability,"
                      + " because it can lose an unfinished saga.")
                  .formatted(
                      leases.store().capabilities().replication(),
                      leases.store().capabilities().durability())
              + " Use POWER_LOSS durability with SINGLE_NODE or LINEARIZABLE replication.");
    }
    this.leases = leases;
    this.options = options;
    this.definitions = definitions;
    this.stuck = new StuckSteps(leases.host(), SagaOperator.PREFIX + name());
    this.census = new SagaCensus(leases, definitions);
    this.codecWarning = new LossyCodecWarning(leases.host());
    this.missingRunId = new RunIdWarning("A saga '" + name() + "'");
    checkOptions();
  }

  /** Ends an attempt of an action or a compensation, in its thread. */
  void endAttempt(KeyedRequests attempt) {
    attempt.keys().end();
    missingRunId.check(attempt);
  }

  /** Checks the options now, and not only at the end of the first saga. */
  private void checkOptions() {
    Limits limits = limits();
    for (Phase phase : List.of(Phase.FORWARD, Phase.COMPLETED)) {
      Mutation.Put put = put(limits, options, Progress.sample(name(), phase));
      limits.check(new Operation(prefix(), new Nonce(0, 0), Guard.absent(), put));
    }
  }

  Limits limits() {
    return leases.store().capabilities().limits();
  }

  String name() {
    return definitions.newest().name();
  }

  /** The prefix of the keys of all sagas. */
  String prefix() {
    return SagaOperator.PREFIX + name() + "/";
  }

  Definitions<T> definitions() {
    return definitions;
  }

  Optional<SagaQueue> queue() {
    return Optional.ofNullable(queue);
  }

  void use(SagaQueue tasks) {
    queue = tasks;
  }

  /** Returns the host's time of day, unless a test advances time. */
  Optional<Instant> timeOfDay() {
    SagaQueue tasks = queue;
    return tasks == null ? leases.host().timeOfDay() : tasks.timeOfDay(leases.host());
  }

  void checkId(String id) {
    if (id.isEmpty()) {
      throw new IllegalArgumentException("saga '%s': the ID must not be empty".formatted(name()));
    }
    limits().checkKey(key(id));
  }

  /** Reads the entry of a saga that is still retained. */
  Optional<Entry> read(String id) throws InterruptedException {
    return leases.read(key(id), leases.deadline()).filter(entry -> !Progress.isForgotten(entry));
  }

  /** Creates the entry of a saga, unless its ID is taken. */
  Beginning<T> begin(String id, Definitions.Resolved<T> first, Reuse reuse)
      throws InterruptedException {
    Progress begin = first.progress().startingAt(timeOfDay());
    Guard guard = Guard.absent();
    while (true) {
      switch (leases.claim(claim(id, begin, guard), leases.deadline())) {
        case ClaimResult.Granted(Lease lease) -> {
          queue().flatMap(SagaQueue::manual).ifPresent(test -> test.begun(id));
          return new Begun<>(
              new SagaRun<>(this, first.saga(), id, lease, begin, first.data(), false));
        }
        case ClaimResult.Refused(Optional<Entry> found, long sent) -> {
          if (found.isPresent() && !Progress.isForgotten(found.get())) {
            return new Existing<>(found.get());
          }
          // The id is free: the entry is from an abandoned start or an expired saga, or was deleted
          // meanwhile.
          reuse.check();
          long before = found.map(Entry::revision).orElse(0L);
          begin = begin.following(before);
          guard = new Guard.Revision(before);
        }
        case ClaimResult.Unknown(String reason) ->
            throw new StoreException(
                "saga '%s': the store did not respond in time: %s".formatted(id, reason),
                true,
                null);
      }
    }
  }

  /** How long a signal waits for a saga that has not been started. */
  Duration earlySignals() {
    Duration half = options.retention().dividedBy(2);
    return half.compareTo(EARLY_SIGNALS) < 0 ? half : EARLY_SIGNALS;
  }

  /**
   * Why the ID of a forgotten saga cannot be used yet; empty if it can. A signal that the earlier
   * saga has left would reach the new one, or make the new one's signal count as a duplicate.
   *
   * @param sinceStart the time since the new saga was started
   */
  Optional<String> leftover(String id, Duration sinceStart) {
    SagaQueue tasks = queue;
    List<String> signals = definitions.signals();
    if (tasks == null || signals.isEmpty()) {
      return Optional.empty();
    }
    tasks.cleanUp(options.retention());
    return signals.stream()
        .flatMap(signal -> tasks.findSignal(id, signal).stream())
        .filter(task ->
            SagaQueue.isFinished(task)
                || task.state() == TaskState.DEAD
                || task.age().compareTo(sinceStart.plus(earlySignals())) > 0)
        .findFirst()
        .map(task ->
            ("cannot reuse the ID of saga '%s' while task '%s' of the earlier saga is stored;"
                    + " use a new ID")
                .formatted(key(id), task.id()));
  }

  /** Returns the decisions about a saga that is at a wait. */
  WaitAttempt<T> waitAt(Saga<T> saga, String id, Progress progress) {
    Step.Pause<T> step = (Step.Pause<T>) saga.steps().get(progress.index());
    return new WaitAttempt<>(leases, queue().orElseThrow(), saga, step, id, progress);
  }

  /**
   * Writes over an entry that no process works on.
   *
   * @return the new entry, or empty if the entry has changed since it was read
   * @throws StoreException if the outcome is unknown
   */
  Optional<Entry> replace(Entry entry, Progress next) {
    return replace(entry, put(limits(), options, next));
  }

  Optional<Entry> replace(Entry entry, Mutation.Put put) {
    return replace(entry.key(), entry.revision(), put);
  }

  /** Writes over the entry with a revision, which is 0 if there is no entry. */
  Optional<Entry> replace(String key, long revision, Mutation.Put put) {
    Operation operation = new Operation(key, leases.nonce(), new Guard.Revision(revision), put);
    return switch (leases.settle(operation, leases.deadline())) {
      case Result.Applied(Entry written) -> Optional.of(written);
      case Result.Refused refused -> Optional.empty();
      case Result.Unknown(String reason) ->
          throw new StoreException(
              "saga '%s': the store did not respond in time: %s".formatted(key, reason),
              true,
              null);
    };
  }

  /** Returns the run that follows a wait. No process has gone further, because none was running. */
  SagaRun<T> woken(Saga<T> saga, String id, Entry written, Progress next, long sent) {
    Claim claim = claim(id, next, new Guard.Revision(written.revision()));
    T data = saga.codec().decode(next.data(), next.version());
    return new SagaRun<>(this, saga, id, leases.granted(claim, written, sent), next, data, false);
  }

  private Claim claim(String id, Progress progress, Guard guard) {
    Mutation.Put put = put(limits(), options, progress);
    return new Claim(name(), key(id), put.value(), guard, put.lease(), put.retention());
  }

  /**
   * The mutation that writes an entry. The store may delete only sagas that have ended, and only
   * after participants have forgotten their steps. Parked and waiting sagas stay held, so that no
   * process takes them over.
   */
  static Mutation.Put put(Limits limits, SagaOptions options, Progress progress) {
    Duration lease =
        progress.phase().isOver()
            ? options.retention()
            : progress.isRunnable() ? options.lease() : limits.greatestLease();
    Duration longest = limits.greatestRetention();
    boolean isShorter = progress.phase().isOver() && StepGuard.KEPT.compareTo(longest) < 0;
    Duration retention = isShorter ? StepGuard.KEPT : longest;
    return new Mutation.Put(progress.encode(), lease, retention);
  }

  Leases leases() {
    return leases;
  }

  SagaOptions options() {
    return options;
  }

  String key(String id) {
    return prefix() + id;
  }

  /**
   * Drops the data of a saga whose retention is over.
   *
   * @return false if the retention is not over, or the store did not apply the change; the next
   *     recovery tries again
   * @throws IllegalStateException if the saga cannot be read
   */
  boolean forget(Entry entry) {
    if (entry.released() || !Progress.isForgotten(entry)) {
      return false;
    }
    Guard guard = new Guard.Revision(entry.revision());
    Operation release = new Operation(entry.key(), leases.nonce(), guard, new Mutation.Release());
    return leases.unforced().store().apply(release) instanceof Result.Applied;
  }

  /**
   * Takes over a saga that has not ended, if no other process works on it. It does not release the
   * entry after an unknown outcome, since the entry has the steps to compensate.
   *
   * @throws RuntimeException if this process cannot read or migrate it; nothing was changed then
   */
  Optional<SagaRun<T>> takeOver(Entry entry) throws InterruptedException {
    if (entry.held() || entry.released()) {
      return Optional.empty();
    }
    Progress found = Progress.decode(entry.key(), entry.value());
    if (found.waits().current().isPresent()) {
      replace(entry, found); // The wait is longer than the store's longest lease.
      return Optional.empty();
    }
    Optional<Migration<?, T>> migration = definitions.migration(found);
    if (!found.phase().isUnderWay() || definitions.reservation(found).isPresent()) {
      return Optional.empty();
    }
    Saga<T> saga = definitions.next(found).orElseThrow();
    Progress left = nextAttempt(found, saga);
    Progress next = migration.isPresent() ? migration.get().apply(left, saga) : left;
    if (migration.isPresent() && left.phase() == Phase.FORWARD) {
      Migration.checkLaterSteps(left, lastToUndo(leases, left), saga);
    }
    T data = saga.codec().decode(next.data(), next.version());
    CrashLoop crashes = new CrashLoop(this, entry, found);
    if (crashes.prevents(next)) {
      return Optional.empty();
    }
    next = crashes.counted(next);
    warnOfUnknownKeyAge(entry, found);
    if (next.phase() != found.phase() || next.run().since().isEmpty()) {
      next = next.startingAt(timeOfDay()); // Earlier releases have stored no time.
    }
    codecWarning.check(saga, next);
    String id = entry.key().substring(prefix().length());
    Claim claim = claim(id, next, new Guard.Revision(entry.revision()));
    long sent = leases.host().nanoTime();
    Operation operation =
        new Operation(entry.key(), leases.nonce(), claim.guard(), put(limits(), options, next));
    if (leases.apply(operation, leases.deadline()) instanceof Result.Applied(Entry taken)) {
      if (!found.attempt().failed()) {
        leases.observer().happened(new TransactionEvent.SagaTakenOver(name()));
      }
      Lease lease = leases.granted(claim, taken, sent);
      return Optional.of(new SagaRun<>(this, saga, id, lease, next, data, true));
    }
    return Optional.empty();
  }

  private void warnOfUnknownKeyAge(Entry entry, Progress found) {
    if (found.run().since().isEmpty() && StrictMode.isEnabled() && timeOfDay().isPresent()) {
      System.getLogger(Sagas.class.getName())
          .log(
              Level.WARNING,
              ("'%s' was stored without the start time of step '%s', so the age of its idempotency"
                      + " keys is unknown. If the step began more than a key lifetime ago, check"
                      + " the provider for a duplicate.")
                  .formatted(entry.key(), found.step()));
    }
  }

  /**
   * Continues a waiting saga after its pause. Recovery in another process may take it over first,
   * and does so if this process fails to.
   */
  void resumeAfter(long nanos, Entry released) {
    Optional<ManualSagas> manual = queue().flatMap(SagaQueue::manual);
    if (manual.isPresent()) {
      manual.get().resumeIn(nanos, released);
      return;
    }
    Host host = leases.host();
    String key = released.key();
    String name = "saga " + key;
    host.startAt(name, host.nanoTime() + nanos, () -> stuck.startThread(name, () -> resume(key)));
  }

  private void resume(String key) {
    try {
      Optional<Entry> entry = leases.read(key, leases.deadline());
      Optional<SagaRun<T>> run = entry.isPresent() ? takeOver(entry.get()) : Optional.empty();
      run.ifPresent(SagaRun::resume);
    } catch (InterruptedException ended) {
      // Only a shutdown of the process interrupts this thread.
    } catch (StoreException failure) {
      if (!failure.isClosed()) {
        leases.host().report("saga '" + key + "' was left to recovery", failure);
      }
    }
  }

  /**
   * The outcome of the last attempt is unknown, unless it failed and waits for the next one. A step
   * that may not be tried again is compensated with all before it. A wait has no outcome to doubt.
   * The step after it gets a second attempt, because the crash may have come before its action.
   */
  private Progress nextAttempt(Progress progress, Saga<T> saga) {
    WaitProgress waits = progress.waits();
    boolean waking =
        progress.index() > 0
            && waits.isWait(progress.index() - 1)
            && progress.attempt().number() == 1;
    boolean undo =
        progress.phase() == Phase.FORWARD
            && progress.canBeUndone()
            && !waits.isAtWait()
            && !waking
            && !progress.attempt().failed()
            && progress.attempt().number() >= saga.attempts();
    if (!undo) {
      return progress.again();
    }
    int last = lastToUndo(leases, progress);
    return progress.undoing(last, progress.step() + ": the process running the saga stopped");
  }

  /**
   * The last step that may have had an effect. This includes later steps, if the store may have
   * lost the writes that recorded their start.
   */
  static int lastToUndo(Leases leases, Progress progress) {
    return mayLoseProgress(leases) ? progress.lastToUndo() : progress.index();
  }

  /**
   * Whether progress is written without waiting for the disk. A failing server may lose it, so
   * revisions must never repeat: they show which process was replaced.
   */
  static boolean mayLoseProgress(Leases leases) {
    Capabilities kept = leases.store().capabilities();
    return kept.revisions() == Revisions.CLOCK_SEEDED
        && !leases.store().unforced().capabilities().equals(kept);
  }

  SagaRecovery recoverEvery(Duration pause) {
    SagaRecovery recovery = new SagaRecovery(leases, this);
    leases.host().start("recover " + name(), () -> recovery.keep(pause));
    return recovery;
  }
}
