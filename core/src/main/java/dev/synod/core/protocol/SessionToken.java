package dev.synod.core.protocol;

/**
 * The state of a store that a session has seen. It comes with each answer, and clients send it with
 * later requests of the session, so that these see at least that state. Opaque for clients, which
 * only merge tokens. Immutable, and equal by content.
 */
public interface SessionToken {

  /** The token of a new session. */
  SessionToken NOTHING = new Position(0);

  /**
   * Merges two tokens of one store.
   *
   * @param other may be {@link #NOTHING} for every store
   */
  SessionToken and(SessionToken other);

  /** A hash that is the same in every process, for the trace of a run. */
  int fingerprint();

  /** A position in a store's total order of writes. */
  record Position(long index) implements SessionToken {

    @Override
    public SessionToken and(SessionToken other) {
      return other instanceof Position(long that) && that <= index ? this : other;
    }

    @Override
    public int fingerprint() {
      return Long.hashCode(index);
    }
  }
}
