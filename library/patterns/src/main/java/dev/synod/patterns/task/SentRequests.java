package dev.synod.patterns.task;

import java.time.Duration;

/**
 * Whether, and since when, the attempts of a task may have sent a request.
 *
 * @param isPossible false if each attempt has ended without taking a key or making a call
 * @param ageSeconds an age of the task before which no request was sent, or 0 if none is known
 */
record SentRequests(boolean isPossible, long ageSeconds) {

  static final SentRequests NONE = new SentRequests(false, 0);

  /** What holds without a record, as after a crash or an attempt of an earlier release. */
  static final SentRequests UNKNOWN = new SentRequests(true, 0);

  /** Returns the record after an attempt that was claimed at the given age. */
  SentRequests after(Duration age, boolean mayHaveSent) {
    return isPossible ? this : new SentRequests(mayHaveSent, Math.max(0, age.toSeconds()));
  }

  /** Returns the record after an attempt that has left none. */
  SentRequests afterUnrecorded() {
    return new SentRequests(true, ageSeconds);
  }
}
