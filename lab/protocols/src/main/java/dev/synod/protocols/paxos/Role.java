package dev.synod.protocols.paxos;

/** The role of a node, besides accepting and learning. */
enum Role {
  FOLLOWER,
  /** In phase 1 of its own ballot. */
  CANDIDATE,
  LEADER
}
