package dev.synod.patterns.saga;

/** This process would lose data of another version, so it leaves the saga to another process. */
final class HandOverException extends IllegalArgumentException {

  private static final long serialVersionUID = 1;

  HandOverException(String reason) {
    super(reason);
  }
}
