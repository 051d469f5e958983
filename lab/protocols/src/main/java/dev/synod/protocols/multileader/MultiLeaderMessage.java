package dev.synod.protocols.multileader;

import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.Promise;
import dev.synod.time.vector.Dot;
import dev.synod.time.vector.VectorClock;
import java.util.List;

/** The messages between members. */
sealed interface MultiLeaderMessage extends Message {

  /** The approximate size of the data about one key. */
  int BYTES_EACH = 64;

  /**
   * An update to store. It is sent to the issuer's region immediately, and to others when a quorum
   * of the region has it.
   */
  record Store(Update update) implements MultiLeaderMessage {
    @Override
    public int writes() {
      return 1;
    }
  }

  /**
   * The sender has stored the update, and all before it. A promise: the write is acknowledged when
   * a quorum has answered.
   */
  record Stored(Dot update) implements MultiLeaderMessage, Promise {}

  /** Asks for the state of a key. */
  record Query(long read, String key) implements MultiLeaderMessage {}

  /**
   * Answers a Query.
   *
   * <p>No promise, which would wait for current writes: the state is on the sender's disk already.
   *
   * @param known all updates on the sender's disk
   */
  record Found(long read, State state, VectorClock known) implements MultiLeaderMessage {}

  /** The updates on the sender's disk. The receiver answers if it has others. */
  record Digest(VectorClock known) implements MultiLeaderMessage {}

  /**
   * The updates that the receiver lacks.
   *
   * @param entries the keys that they concern
   * @param known all updates of the sender
   */
  record Missing(List<Entry> entries, VectorClock known) implements MultiLeaderMessage {
    public Missing {
      entries = List.copyOf(entries);
    }

    @Override
    public int bytes() {
      return BYTES_EACH * (1 + entries.size());
    }

    @Override
    public int writes() {
      return entries.size();
    }
  }
}
