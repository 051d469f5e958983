package dev.synod.patterns.commit;

/** The outcome of a transaction, the same for all participants. */
public enum Decision {
  COMMITTED,
  ROLLED_BACK
}
