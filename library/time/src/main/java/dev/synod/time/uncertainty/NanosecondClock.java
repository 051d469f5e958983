package dev.synod.time.uncertainty;

/** A clock of this machine that is read in nanoseconds. Thread-safe. */
@FunctionalInterface
public interface NanosecondClock {

  /** The time in nanoseconds since an instant that the user of the interface defines. */
  long nanos();
}
