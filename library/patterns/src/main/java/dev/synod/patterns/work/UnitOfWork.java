package dev.synod.patterns.work;

import dev.synod.patterns.framework.Scope;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The deadlines and the call record of the work that a thread is doing. Instances are immutable, so
 * a thread that works for another one can enter the same unit.
 */
public final class UnitOfWork {

  /** The unit of a thread that has entered none. */
  public static final UnitOfWork NONE = new UnitOfWork(null, null, null, null);

  /** A thread-local value, since JDK 21 has no scoped values. */
  private static final ThreadLocal<@Nullable UnitOfWork> CURRENT = new ThreadLocal<>();

  /** Whether the process has a client that derives keys. Other processes skip the bookkeeping. */
  private static volatile boolean derivesKeys;

  private final @Nullable Deadline ofCaller;
  private final @Nullable Deadline timeout;
  private final @Nullable CallRecord calls;
  private final @Nullable KeyedRequests requests;

  private UnitOfWork(
      @Nullable Deadline ofCaller,
      @Nullable Deadline timeout,
      @Nullable CallRecord calls,
      @Nullable KeyedRequests requests) {
    this.ofCaller = ofCaller;
    this.timeout = timeout;
    this.calls = calls;
    this.requests = requests;
  }

  /** Returns the innermost unit of the calling thread, or {@link #NONE}. */
  public static UnitOfWork current() {
    UnitOfWork unit = CURRENT.get();
    return unit == null ? NONE : unit;
  }

  /** Makes each {@linkplain #inNewLoop loop} a run of its own if it is not part of one. */
  public static void expectDerivedKeys() {
    derivesKeys = true;
  }

  /** Returns whether a loop in the calling thread has to enter {@link #inNewLoop}. */
  public static boolean tracksLoops() {
    return derivesKeys || isEntered();
  }

  /** Returns whether the calling thread is in a unit. */
  public static boolean isEntered() {
    return CURRENT.get() != null;
  }

  /** Makes this the unit of the calling thread, until the scope is closed. */
  public Scope enter() {
    UnitOfWork enclosing = CURRENT.get();
    CURRENT.set(this);
    return enclosing == null ? CURRENT::remove : () -> CURRENT.set(enclosing);
  }

  /** Returns this unit for a caller that waits until a deadline. An earlier one still applies. */
  public UnitOfWork awaitedUntil(Deadline deadline) {
    return new UnitOfWork(earlier(ofCaller, deadline), timeout, calls, requests);
  }

  /** Returns this unit with a timeout of its own. An earlier one still applies. */
  public UnitOfWork timingOutAt(Deadline deadline) {
    return new UnitOfWork(ofCaller, earlier(timeout, deadline), calls, requests);
  }

  /** Returns this unit without deadlines, for work that the library has promised to finish. */
  public UnitOfWork promised() {
    return new UnitOfWork(null, null, calls, requests);
  }

  /**
   * Returns this unit with a new call record, for one attempt of work that can be repeated.
   *
   * @param identity the kind of work and its key, which are the same in every attempt
   * @deprecated use {@link #attemptOf}
   */
  @Deprecated
  public UnitOfWork identifiedBy(String... identity) {
    return attemptOf(new UnstoredRun(List.of(identity)));
  }

  /** Returns this unit with new records of calls and requests, for one attempt of a run. */
  public UnitOfWork attemptOf(Run run) {
    CallRecord record = new CallRecord(run);
    return new UnitOfWork(ofCaller, timeout, record, new KeyedRequests(run, record));
  }

  /**
   * Returns the unit for the first repetition of a loop in which Synod runs application code. Each
   * further repetition enters the {@link #repeated} unit of its predecessor.
   */
  public UnitOfWork inNewLoop() {
    if (requests == null && !derivesKeys) {
      return this;
    }
    KeyedRequests outer =
        requests == null ? new KeyedRequests(new UnstoredRun(null), null) : requests;
    return new UnitOfWork(ofCaller, timeout, calls, outer.inNewLoop());
  }

  /** Returns the unit for the next repetition, whose requests get the same keys again. */
  public UnitOfWork repeated() {
    return requests == null ? this : new UnitOfWork(ofCaller, timeout, calls, requests.repeated());
  }

  /** Returns the requests with keys, which only the attempts of runs and their loops have. */
  public Optional<KeyedRequests> requests() {
    return Optional.ofNullable(requests);
  }

  private static Deadline earlier(@Nullable Deadline known, Deadline other) {
    return known != null && known.nanosLeft() < other.nanosLeft() ? known : other;
  }

  /** Returns the time until which a caller waits for this work. */
  public Optional<Deadline> callersDeadline() {
    return Optional.ofNullable(ofCaller);
  }

  /** Returns a wait that ends no later than the caller's deadline. A negative wait is unchanged. */
  public Duration limitWait(Duration wait) {
    if (ofCaller == null) {
      return wait;
    }
    Duration left = Duration.ofNanos(ofCaller.nanosLeft());
    return left.compareTo(wait) < 0 ? left : wait;
  }

  /** Returns whether a deadline or a timeout bounds the calls of this unit. */
  public boolean limitsCalls() {
    return ofCaller != null || timeout != null;
  }

  /** Returns the time that a call may take, which is at most {@code nanos}. */
  public long limitCall(long nanos) {
    long forCaller = ofCaller == null ? nanos : Math.min(nanos, ofCaller.nanosLeft());
    return timeout == null ? forCaller : Math.min(forCaller, timeout.nanosLeft());
  }

  /** Returns the call record, which only units with an identity have. */
  public Optional<CallRecord> calls() {
    return Optional.ofNullable(calls);
  }

  /** Records a call that is about to be sent. Without a record, it may be that of any work. */
  public void recordSent(boolean idempotent) {
    if (calls != null) {
      calls.recordSent(idempotent);
    } else if (!idempotent) {
      CallRecord.recordUnattributedCall();
    }
  }

  /** Records a write that the library makes for this work, such as a task or a saga. */
  public void recordWrite() {
    recordSent(true);
  }
}
