package dev.synod.protocols.raft;

/** The role of a node in its term. Learners are followers that start no elections. */
enum Role {
  FOLLOWER,
  /** Asks whether it could win an election, before it starts a new term. */
  PRE_CANDIDATE,
  CANDIDATE,
  LEADER
}
