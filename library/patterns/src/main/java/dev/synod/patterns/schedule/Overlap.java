package dev.synod.patterns.schedule;

/**
 * What becomes of an occurrence while the previous one is unfinished: running, or waiting for an
 * attempt. A dead letter counts as finished.
 */
public enum Overlap {
  /** It does not run, and is logged and counted. This is the default. */
  SKIP,
  /** It runs when the previous one has finished. If several are waiting, {@link Missed} applies. */
  WAIT,
  /** It runs, up to the concurrency of the queue. */
  ALLOW
}
