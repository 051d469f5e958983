package dev.synod.patterns.task;

import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.SurveyedTask;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.work.KeyDigest;
import dev.synod.patterns.work.NamedKeys;
import dev.synod.patterns.work.Run;
import dev.synod.patterns.work.UnsafeRequestException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The run of a claimed task. This class is thread-safe. */
final class TaskRun implements Run {

  /**
   * The queue that has a canceled task for each ambiguous key and each early start. A task's note
   * cannot keep such a mark, because operators, crashes and workers of other releases replace the
   * note.
   */
  private static final String MARKS = "synod/key-marks";

  /**
   * The note after a first attempt that may have sent a request unseen, and was postponed. No later
   * attempt can then record that nothing was sent. The next attempt still counts as the first,
   * because released handlers take their key and then poll for longer than its lifetime.
   */
  static final String POSTPONED_UNSEEN = SurveyedTask.POSTPONED + " may have been sent";

  private final TaskRuntime runtime;
  private final String queue;
  private final HeldTask held;
  private final Optional<Envelope.StoredRun> stored;
  private final SentRequests sentBeforeRetry;
  private volatile @Nullable String note;

  TaskRun(TaskRuntime runtime, String queue, HeldTask held, Optional<Envelope.StoredRun> stored) {
    this.runtime = runtime;
    this.queue = queue;
    this.held = held;
    this.stored = stored;
    this.sentBeforeRetry = held.history.sent();
  }

  @Override
  public List<String> names() {
    return List.of("task", queue, held.task().lease().id());
  }

  @Override
  public Optional<String> id() {
    return stored.map(Envelope.StoredRun::id);
  }

  @Override
  public EarlierAttempts earlierAttempts() {
    return sentEarlier().isPossible() && !followsUnseenAttempt()
        ? EarlierAttempts.POSSIBLE
        : EarlierAttempts.NONE;
  }

  private boolean followsUnseenAttempt() {
    return held.task().attempt() == 1 && note().startsWith(POSTPONED_UNSEEN);
  }

  /** An operator's retry and a postponement reset the count of attempts, but leave a note. */
  private SentRequests sentEarlier() {
    return held.task().attempt() > 1
        ? sentBeforeRetry
        : AttemptHistory.in(note())
            .filter(history -> history.attempts() == 0)
            .map(AttemptHistory::sent)
            .orElse(SentRequests.UNKNOWN);
  }

  /** Returns whether the task's note says that nothing was sent. An unreadable note is kept. */
  boolean isOnRecordAsUnsent() {
    try {
      return !sentEarlier().isPossible();
    } catch (StoreException unreadable) {
      return false;
    }
  }

  /** Returns what all attempts may have sent, including this one, which has ended. */
  SentRequests sentUntilNow(boolean mayHaveSent) {
    Duration age = held.task().age();
    if (mayHaveSent && age.toSeconds() == 0) {
      return SentRequests.UNKNOWN; // No earlier attempt could change this, so no note is read.
    }
    try {
      return sentEarlier().after(age, mayHaveSent);
    } catch (StoreException unreadable) {
      return SentRequests.UNKNOWN;
    }
  }

  @Override
  public boolean hasAttemptOlderThan(Duration time) {
    Duration delay = stored.map(Envelope.StoredRun::delay).orElse(Duration.ZERO);
    Duration age = held.task().age().plusNanos(runtime.host().nanoTime() - held.startedAt);
    // A young task needs no note, unless an early start has to be marked.
    return (age.compareTo(time) > 0 || !delay.isZero())
        && earlierAttempts() == EarlierAttempts.POSSIBLE
        && age.minus(ageAtFirstRequest(age, delay)).compareTo(time) > 0
        && !isRetriedDespiteExpiry();
  }

  /**
   * Returns the age that a failed attempt has recorded. Without a record, the task has sent nothing
   * before it became due, or before an operator ran it ahead of its delay.
   */
  private Duration ageAtFirstRequest(Duration age, Duration delay) {
    Duration recorded = Duration.ofSeconds(sentEarlier().ageSeconds());
    if (recorded.isPositive() || delay.isZero()) {
      return recorded;
    }
    String early = "early " + id().orElseThrow();
    Optional<Duration> ageAtEarlyStart =
        find(MARKS, early).map(mark -> Duration.parse(mark.payload().toUtf8()));
    if (ageAtEarlyStart.isEmpty() && age.compareTo(delay) < 0) {
      mark(early, Bytes.utf8(age.toString()));
    }
    return ageAtEarlyStart.orElse(delay);
  }

  /** Only the retry of a dead letter that has told the operator of the expiry accepts the risk. */
  private boolean isRetriedDespiteExpiry() {
    return held.task().attempt() == 1
        && TaskOperator.isRetryAfter(note(), UnsafeRequestException.EXPIRED);
  }

  @Override
  public boolean isNamedKey(String key) {
    return namedKeys(queue, held.task().lease().id(), id()).contains(key);
  }

  @Override
  public boolean isOwnKey(String key) {
    String task = held.task().lease().id();
    return isNamedKey(key)
        || id().filter(run -> uniqueKey(queue, task, run).equals(key)).isPresent();
  }

  static NamedKeys namedKeys(String queue, String id, Optional<String> run) {
    return new NamedKeys(List.of("task", queue, id, run.orElse("")));
  }

  static String uniqueKey(String queue, String id, String run) {
    return KeyDigest.of(List.of("task", queue, id, run));
  }

  @Override
  public boolean isAmbiguous(String key) {
    return earlierAttempts() == EarlierAttempts.POSSIBLE && find(MARKS, key).isPresent();
  }

  @Override
  public void markAmbiguous(String key) {
    mark(key, StoredPayload.of(ResultCodec.text(), String.join(" ", names())));
  }

  private void mark(String key, Bytes payload) {
    NewTask mark = new NewTask(MARKS, key, null, payload, Duration.ZERO);
    TaskStore store = runtime.store();
    try {
      store.transaction(connection ->
          store.add(connection, List.of(mark)).getFirst() && store.cancel(connection, MARKS, key));
    } catch (Exception failure) {
      throw new StoreException("cannot store the mark " + key, true, failure);
    }
  }

  /** Reads the note at the first call. A claim does not return it, since most tasks need none. */
  private String note() {
    String known = note;
    if (known == null) {
      known = find(queue, held.task().lease().id()).map(StoredTask::note).orElse("deleted");
      note = known;
    }
    return known;
  }

  private Optional<StoredTask> find(String name, String id) {
    return SimulationHook.callStore(runtime.store(), () -> runtime.store().find(name, id));
  }
}
