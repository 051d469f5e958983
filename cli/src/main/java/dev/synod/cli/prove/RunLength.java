package dev.synod.cli.prove;

import dev.synod.cli.evidence.EvidenceText;
import dev.synod.cli.terminal.Progress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** When a campaign ends: after its seeds or after its time, whichever comes first. */
final class RunLength {

  /** The number of seeds or seconds where there is no limit. */
  static final long UNLIMITED = Long.MAX_VALUE;

  private final long seeds;
  private final long seconds;
  private final LongSupplier clock;
  private final long begunNanos;
  private volatile boolean anyDone;

  /** Starts the time. */
  RunLength(long seeds, long seconds, LongSupplier clock) {
    this.seeds = seeds;
    this.seconds = seconds;
    this.clock = clock;
    begunNanos = clock.getAsLong();
  }

  long seeds() {
    return seeds;
  }

  /** Whether the time is over. The first seed may take longer, so that there is a verdict. */
  boolean isOver() {
    return anyDone && isExceededBy(Duration.ZERO);
  }

  /** Whether the time has been over for this long. */
  boolean isExceededBy(Duration extra) {
    return clock.getAsLong() - begunNanos - extra.toNanos() >= TimeUnit.SECONDS.toNanos(seconds);
  }

  /**
   * One more seed is done.
   *
   * @param of the number of seeds to run, if there is no time limit
   */
  void ran(Progress progress, String subject, long done, long of) {
    anyDone = true;
    if (seconds == UNLIMITED) {
      progress.show("simulating " + subject, done, of);
    } else {
      progress.showTime("simulating " + subject + ", " + EvidenceText.count(done, "seed"), seconds);
    }
  }
}
