package dev.synod.protocols.inner;

import dev.synod.core.protocol.JournalRecord;

/** A record of an inner node in the journal of the outer one. */
public record InnerRecord(int group, JournalRecord record) implements JournalRecord {

  @Override
  public int bytes() {
    return record.bytes();
  }
}
