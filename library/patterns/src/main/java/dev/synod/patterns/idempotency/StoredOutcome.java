package dev.synod.patterns.idempotency;

import dev.synod.patterns.store.Bytes;

/** The state of a record, as it is stored after the fingerprint. */
sealed interface StoredOutcome {

  /** Running, while the lease of the entry lasts. */
  record AtWork() implements StoredOutcome {}

  /**
   * Completed, with a stored result.
   *
   * @param codec name of the format
   * @param version of the format
   * @param result as the codec wrote it
   */
  record Done(String codec, int version, Bytes result) implements StoredOutcome {}

  /**
   * Completed, with a result that was too large to store.
   *
   * @param bytes of the result
   */
  record TooLarge(long bytes) implements StoredOutcome {}

  /** Failed permanently. */
  record FailedForGood(Failure failure) implements StoredOutcome {}

  /**
   * Unknown, and to be reconciled.
   *
   * @param reason a human-readable explanation
   */
  record Open(String reason) implements StoredOutcome {}
}
