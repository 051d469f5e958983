package dev.synod.patterns.work;

import dev.synod.patterns.framework.Scope;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** What one attempt of a unit of work has sent out of the process. This class is thread-safe. */
public final class CallRecord {

  /** The calls of this JVM that were unsafe to repeat, and whose threads had no record. */
  private static final AtomicInteger UNATTRIBUTED = new AtomicInteger();

  private final int unattributedBefore = UNATTRIBUTED.get();
  private final Run run;

  private final AtomicInteger pending = new AtomicInteger();
  private volatile boolean sent;
  private volatile boolean sentNonIdempotent;
  private volatile boolean rejected;

  CallRecord(Run run) {
    this.run = run;
  }

  /**
   * Returns the kind of work and its key, which are the same in every attempt.
   *
   * @deprecated use {@link Run#names}
   */
  @Deprecated
  public List<String> identity() {
    return run.names();
  }

  /** Records a call that is about to be sent. */
  public void recordSent(boolean idempotent) {
    sent = true;
    if (!idempotent) {
      sentNonIdempotent = true;
    }
  }

  /** Returns whether a thread that may work for this attempt has sent an unrepeatable call. */
  public boolean overlapsUnattributedCall() {
    return UNATTRIBUTED.get() != unattributedBefore;
  }

  static void recordUnattributedCall() {
    UNATTRIBUTED.incrementAndGet();
  }

  /** Records a call that was rejected before its first attempt. */
  public void recordRejected() {
    rejected = true;
  }

  /** Records that another thread may still send a call, until the scope is closed in any thread. */
  public Scope recordPending() {
    pending.incrementAndGet();
    return pending::decrementAndGet;
  }

  /** Returns whether a call was rejected, and nothing was sent or can still be sent. */
  public boolean isOnlyRejected() {
    return pending.get() == 0 && rejected && !sent;
  }

  /** Returns whether nothing was sent or can still be sent. */
  boolean isUnused() {
    return pending.get() == 0 && !sent;
  }

  /** Returns whether one call was rejected, but another was sent that is unsafe to repeat. */
  public boolean isPartlySent() {
    return rejected && sentNonIdempotent;
  }

  /**
   * Returns zero.
   *
   * @deprecated {@link KeyedRequests} counts equal requests
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // The annotation would add a dependency.
  public int successesOf(String request) {
    return 0;
  }

  /**
   * Has no effect.
   *
   * @deprecated {@link KeyedRequests} counts equal requests
   */
  @Deprecated
  public void recordSuccess(String request, int earlier) {}
}
