package dev.synod.patterns.saga;

/** The result of {@link Sagas#cancel}. */
public enum CancelResult {
  /** The saga runs no further action. The steps that may have run are compensated. */
  CANCELED,

  /** The saga had already been canceled or had failed, and is or will be compensated. */
  ALREADY_CANCELED,

  /** The saga has reached its pivot or a later step, or has completed. Nothing was changed. */
  TOO_LATE,

  /** No saga with the ID was started in a committed transaction, or its retention has expired. */
  NOT_FOUND
}
