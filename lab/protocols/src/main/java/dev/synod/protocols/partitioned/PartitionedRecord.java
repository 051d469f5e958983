package dev.synod.protocols.partitioned;

import dev.synod.core.protocol.JournalRecord;

/** The records of a node's journal, except those of its groups. */
sealed interface PartitionedRecord extends JournalRecord {

  /**
   * The node started.
   *
   * @param number of the start, from 1
   */
  record Incarnation(long number) implements PartitionedRecord {}
}
