package dev.synod.patterns.election;

import dev.synod.patterns.lease.Keeper;
import dev.synod.patterns.lease.Lease;
import dev.synod.patterns.observation.Event;
import dev.synod.patterns.observation.Observer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One term of a leader, from its election to its end. It is renewed in the background. Thread-safe.
 */
public final class Term implements AutoCloseable {

  private final String candidate;
  private final Lease lease;
  private final Keeper keeper;
  private final Observer observer;
  private final AtomicBoolean ended = new AtomicBoolean();

  Term(String candidate, Lease lease, Keeper keeper, Observer observer) {
    this.candidate = candidate;
    this.lease = lease;
    this.keeper = keeper;
    this.observer = observer;
  }

  /** The fencing token: greater than those of all earlier leaders. */
  public long epoch() {
    return lease.token();
  }

  /** Returns the current leadership; empty if the term is over. */
  public Optional<Leadership> leadership() {
    return lease.isValid()
        ? Optional.of(new Leadership(candidate, epoch(), lease.deadline()))
        : Optional.empty();
  }

  /**
   * Ends the term, so that another can be elected at once. Stop the leader's work first. One round
   * trip; if the store does not answer, the term ends with its lease.
   */
  public void handOver() {
    end("handed over");
  }

  /** As {@link #handOver}. */
  @Override
  public void close() {
    handOver();
  }

  /** Ends the term; returns whether it was lost before. */
  boolean end(String reason) {
    boolean lost = keeper.stop();
    if (ended.compareAndSet(false, true)) {
      if (!lost) {
        lease.releaseUnforced();
      }
      String why = lease.lossReason().orElse(reason);
      observer.happened(new Event.LeadershipEnded(lease.claim().name(), epoch(), why));
    }
    return lost;
  }

  @Override
  public String toString() {
    return "term of %s in '%s', epoch %d".formatted(candidate, lease.claim().name(), epoch());
  }
}
