package dev.synod.patterns.election;

import java.time.Duration;

/**
 * What a candidate knows about its leadership.
 *
 * @param candidate the name of the leader
 * @param epoch the fencing token: greater than those of all earlier leaders
 * @param validUntilNanos the time, by the clock of the candidate's host, before which no other is
 *     elected
 */
public record Leadership(String candidate, long epoch, long validUntilNanos) {

  /**
   * Returns the remaining time; zero or negative if it is over.
   *
   * @param nanoTime now, by the host's clock
   */
  public Duration remainingAt(long nanoTime) {
    return Duration.ofNanos(validUntilNanos - nanoTime);
  }
}
