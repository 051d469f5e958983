package dev.synod.patterns.lease;

import dev.synod.patterns.store.Entry;
import java.time.Duration;
import java.util.Optional;

/** The result of a claim. */
public sealed interface ClaimResult {

  /**
   * The claim was granted.
   *
   * @param lease that was valid when the answer came
   */
  record Granted(Lease lease) implements ClaimResult {}

  /**
   * The guard did not hold, usually because another client holds the key.
   *
   * @param entry the current entry, which failed the guard; empty if there was none
   * @param sentNanos by the host's clock, when the request was sent
   */
  record Refused(Optional<Entry> entry, long sentNanos) implements ClaimResult {

    /**
     * The earliest instant, by the host's clock, at which the lease of the entry may end. Before
     * that, another claim is useful only after a notification.
     */
    public long mayEndNanos() {
      return sentNanos + entry.map(Entry::leaseLeft).orElse(Duration.ZERO).toNanos();
    }
  }

  /**
   * The outcome is unknown. If the claim was granted, it is released in the background, or its
   * lease ends.
   *
   * @param reason that the store gave last
   */
  record Unknown(String reason) implements ClaimResult {}
}
