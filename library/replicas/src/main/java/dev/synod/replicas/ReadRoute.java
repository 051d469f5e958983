package dev.synod.replicas;

/** Where a read-only transaction, or work without a transaction, has run, and why. */
public enum ReadRoute {
  /** On a replica that had reached the client's token. */
  CAUGHT_UP(true),

  /** On a replica that reached the client's token during a wait. */
  WAITED(true),

  /** On a replica, because the client has sent no token. */
  NO_TOKEN(true),

  /** On the primary, because no available replica had reached the client's token. */
  REPLICAS_BEHIND(false),

  /** On the primary, because every replica was down or exceeded the maximum lag. */
  REPLICAS_UNAVAILABLE(false),

  /**
   * On the primary, after a result from one of Synod's stores, an open write or an invalid token.
   */
  UNKNOWN_POSITION(false),

  /** On the primary, for a task, a saga step, an idempotent action or work outside a session. */
  BACKGROUND_WORK(false),

  /** On the primary, because the connection was used before it was marked as read-only. */
  MARKED_LATE(false),

  /** On the primary, because a PostgreSQL standby cannot run serializable transactions. */
  SERIALIZABLE(false),

  /** On the primary, because a request has used the connection without any transaction. */
  NO_TRANSACTION(false);

  private final boolean isOnReplica;

  ReadRoute(boolean isOnReplica) {
    this.isOnReplica = isOnReplica;
  }

  /** Returns whether a replica has run the transaction. */
  public boolean isOnReplica() {
    return isOnReplica;
  }
}
