package dev.synod.protocols.abd;

import dev.synod.core.protocol.JournalRecord;

/** The records of a node's journal. */
sealed interface AbdRecord extends JournalRecord {

  /**
   * The node started.
   *
   * @param number of the start, from 1
   */
  record Incarnation(long number) implements AbdRecord {}

  /** The node stored a version. */
  record Stored(String key, Version version) implements AbdRecord {}
}
