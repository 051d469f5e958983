package dev.synod.protocols.primary;

/** The current role of a member. */
enum Role {
  /** Replays the log of a primary, if there is one. */
  STANDBY,
  /** Asks the others for the length of their logs before its promotion. */
  CANDIDATE,
  /** Orders writes. */
  PRIMARY
}
