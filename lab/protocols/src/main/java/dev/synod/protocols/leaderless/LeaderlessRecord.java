package dev.synod.protocols.leaderless;

import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.NodeId;

/** The records of a member's journal. */
sealed interface LeaderlessRecord extends JournalRecord {

  /**
   * The member started.
   *
   * @param number of the start, from 1
   */
  record Incarnation(long number) implements LeaderlessRecord {}

  /** The member stored a version. */
  record Held(String key, Version version) implements LeaderlessRecord {}

  /** The member forgot a key that was deleted long ago. */
  record Forgotten(String key) implements LeaderlessRecord {}

  /** The member keeps a hint. */
  record Hinted(NodeId target, String key, Version version) implements LeaderlessRecord {}

  /** The replica has stored the hint. */
  record HandedOff(NodeId target, String key) implements LeaderlessRecord {}
}
