package dev.synod.protocols.zab;

/** The phases of the protocol (Medeiros 2012, section 3). */
enum Phase {
  /** The peers elect a leader. */
  ELECTION,
  /** Leader and followers agree on a new epoch. */
  DISCOVERY,
  /** Followers get the leader's history. */
  SYNCHRONIZATION,
  /** Transactions are broadcast, and clients are served. */
  BROADCAST
}
