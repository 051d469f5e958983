package dev.synod.inspection.timing;

import java.util.function.IntPredicate;

/** A pace that never waits. Its clock moves only to the times waited for, and by set steps. */
public final class StillClock implements CommitRun.Pace {

  private final IntPredicate beforeCommit;
  private long nanos;
  private long stepNanos = 1_000;
  private int commits;

  public StillClock() {
    this(commit -> true);
  }

  /** A clock that calls this before each commit, with its number; false interrupts the run. */
  public StillClock(IntPredicate beforeCommit) {
    this.beforeCommit = beforeCommit;
  }

  /** Lets each commit from now on seem to take so long. */
  public void take(long millis) {
    stepNanos = millis * 1_000_000;
  }

  @Override
  public long nanos() {
    nanos += stepNanos;
    return nanos;
  }

  @Override
  public boolean waitUntil(long until) {
    nanos = Math.max(nanos, until);
    return beforeCommit.test(commits++);
  }
}
