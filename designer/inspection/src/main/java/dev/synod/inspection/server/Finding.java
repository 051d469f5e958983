package dev.synod.inspection.server;

/**
 * The answer to the question whether something endangers a database.
 *
 * @param cause what is asked for, as a sentence that is true if it was found
 * @param outcome the answer
 * @param measured the values that led to it, or why it is unknown
 * @param threshold from which value on it counts as found
 * @param mend how to mend it
 */
public record Finding(
    String cause, Danger danger, Outcome outcome, String measured, String threshold, String mend) {

  /** Why a finding is unknown that only another server of the same system can answer. */
  public static final String OF_THE_PRIMARY = "this is a standby; only its primary knows";

  /** What is in danger. */
  public enum Danger {
    /** A failure loses the last acknowledged writes. */
    LAST_WRITES,
    /** A failure loses more than the last writes. */
    ALL_WRITES,
    /** Operations fail after the loss of a machine. */
    OUTAGE,
    /** A rule about the data does not hold. */
    RULE,
    /** Something runs out, or no longer works. */
    LIMIT
  }

  /** An answer. */
  public enum Outcome {
    FOUND,
    NONE,
    /** The inspection could not read it, so the danger may exist. */
    UNKNOWN
  }
}
