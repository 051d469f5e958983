package dev.synod.protocols.primary;

import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.Promise;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import java.util.List;

/** The messages between members, except those of the consensus store. */
sealed interface PrimaryMessage extends Message {

  /** Messages about replication within an epoch. */
  sealed interface Replicating extends PrimaryMessage {

    /** The latest epoch that the sender knows. */
    long epoch();
  }

  /**
   * Entries of the primary's log. No promise: a primary streams only what is on its own disk.
   *
   * @param previousIndex the index of the entry before the first of these
   * @param previousEpoch the epoch of that entry
   * @param visible all entries up to this one may be read
   * @param echoNanos the latest reading of the receiver's clock that the sender knew when it
   *     determined {@code visible}; {@link Standby#NEVER} if there is none
   */
  record Stream(
      long epoch,
      long previousIndex,
      long previousEpoch,
      List<Entry> entries,
      long visible,
      long echoNanos)
      implements Replicating {
    public Stream {
      entries = List.copyOf(entries);
    }

    @Override
    public int bytes() {
      return 48 + Entry.BYTES * entries.size();
    }

    @Override
    public int writes() {
      int operations = 0;
      for (Entry entry : entries) {
        operations += entry.isOperation() ? 1 : 0;
      }
      return operations;
    }
  }

  /**
   * The sender's log on disk equals the primary's up to this index. A promise: clients are answered
   * because of it. A primary sends it to itself, too.
   *
   * @param clockNanos the sender's clock
   */
  record Flushed(long epoch, long index, long clockNanos) implements Replicating, Promise {}

  /**
   * The streamed entries do not match the sender's log, which has this history. No promise: it is a
   * request.
   */
  record Connect(long epoch, TimelineHistory history) implements Replicating {}

  /** A base backup, for a standby that is too far behind for entries. */
  record Restore(long epoch, BaseBackup backup) implements Replicating {
    @Override
    public int bytes() {
      return backup.bytes();
    }
  }

  /**
   * Asks the receiver to reject earlier primaries, and to send the length of its log. A promise:
   * the sender rejects them too.
   */
  record Fence(long epoch) implements Replicating, Promise {}

  /**
   * The sender rejects earlier primaries, and its log ends here. A promise: if the sender forgot
   * it, it would help an earlier primary to acknowledge writes that the next one lacks.
   */
  record Fenced(long epoch, long lastEpoch, long lastIndex) implements Replicating, Promise {}

  /** Asks the receiver to become primary, unless there is another one. No promise. */
  record Promote(long epoch) implements Replicating {}

  /**
   * There is a later epoch than the receiver's. A promise: the receiver waits for the primary of
   * that epoch, which may be the sender and must not forget it.
   */
  record Outdated(long epoch) implements Replicating, Promise {}

  /**
   * Asks the receiver to send a request to the consensus store. No promise: requests are sent only
   * after the sender's start is durable, and their numbers depend on nothing else.
   */
  record Ask(long number, Request request) implements PrimaryMessage {}

  /**
   * The answer of the consensus store. No promise: it contains only what the store has committed.
   */
  record Answer(long number, Response response) implements PrimaryMessage {}
}
