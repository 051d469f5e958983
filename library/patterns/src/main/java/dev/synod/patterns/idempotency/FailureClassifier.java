package dev.synod.patterns.idempotency;

/** Decides what an exception of an action says about its effect. */
public interface FailureClassifier {

  /** What is known about the effect. */
  enum Meaning {
    /**
     * There was no effect, and there will be none: the failure is stored, and every repetition gets
     * it.
     */
    DEFINITE,
    /** There was no effect, but a retry may succeed: the key is released. */
    RETRYABLE,
    /** The effect is unknown. */
    UNKNOWN
  }

  /** What this failure says about the effect. */
  Meaning classify(Exception failure);

  /**
   * Treats every exception as an unknown outcome, since a timeout, a lost connection or a bug can
   * come after the effect. This is the default.
   */
  static FailureClassifier cautious() {
    return failure -> Meaning.UNKNOWN;
  }
}
