package dev.synod.checker.format;

/**
 * How to read what Jepsen's formats leave open. Our own format leaves nothing open and ignores
 * this.
 *
 * @param nilRead what a read means that returned nil
 * @param failedCas what a compare-and-set means that failed
 */
public record ReadOptions(NilRead nilRead, FailedCas failedCas) {

  /** Nil is a value, and what failed did not happen. */
  public static final ReadOptions STANDARD =
      new ReadOptions(NilRead.ABSENT, FailedCas.DID_NOT_HAPPEN);

  /** The same options with this meaning of nil. */
  public ReadOptions with(NilRead meaning) {
    return new ReadOptions(meaning, failedCas);
  }

  /** The same options with this meaning of failed compare-and-sets. */
  public ReadOptions with(FailedCas meaning) {
    return new ReadOptions(nilRead, meaning);
  }

  /** What a read means that returned nil. */
  public enum NilRead {
    /** It found the value {@code nil}: nothing was written. */
    ABSENT,
    /**
     * It found a value that the file does not tell. It becomes a call that failed, for a read that
     * tells nothing has no effect: Knossos' meaning.
     */
    UNKNOWN
  }

  /** What a compare-and-set means that failed. */
  public enum FailedCas {
    /** It did not happen, for whatever reason: Jepsen's and Knossos' meaning. */
    DID_NOT_HAPPEN,
    /** It happened and found another value than it expected: Porcupine's meaning. */
    FOUND_ANOTHER_VALUE
  }
}
