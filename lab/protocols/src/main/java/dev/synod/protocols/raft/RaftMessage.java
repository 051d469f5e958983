package dev.synod.protocols.raft;

import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.Promise;
import java.util.List;

/**
 * The messages between nodes.
 *
 * <p>A vote, an acknowledgement of entries and a candidate's request rely on earlier writes: they
 * are {@link Promise promises}, which are sent once those writes are durable. All others remain
 * true after a crash; each says why.
 */
sealed interface RaftMessage extends Message {

  /** The sender's current term. */
  long term();

  /**
   * Asks for a pre-vote: would the receiver vote for the sender in the next term? No promise: it
   * changes no state.
   *
   * @param lastIndex the index of the last entry of the sender's log
   * @param lastTerm the term of that entry
   */
  record PreVote(long term, long lastIndex, long lastTerm) implements RaftMessage {}

  /**
   * Answers a pre-vote. No promise: the answer does not bind the sender.
   *
   * @param electionTerm the term of the election in question
   */
  record PreVoteReply(long term, long electionTerm, boolean granted) implements RaftMessage {}

  /**
   * Asks for a vote. A promise: the sender has voted for itself in this term. If it forgot that in
   * a crash it could vote for another candidate, while votes for itself arrive.
   *
   * @param transfer whether the leader asked for this election, so that its lease does not prevent
   *     votes
   */
  record RequestVote(long term, long lastIndex, long lastTerm, boolean transfer)
      implements RaftMessage, Promise {}

  /** Answers a request for a vote. A promise: at most one vote per term, also across crashes. */
  record VoteReply(long term, boolean granted) implements RaftMessage, Promise {}

  /**
   * Entries to append. No promise: the leader may replicate entries before they are durable on its
   * own disk (section 10.2.1), since it counts itself only afterwards.
   *
   * @param previousIndex the index of the entry before the first of these
   * @param previousTerm the term of that entry
   * @param commit the leader's commit index
   */
  record AppendEntries(
      long term, long previousIndex, long previousTerm, List<Entry> entries, long commit)
      implements RaftMessage {
    public AppendEntries {
      entries = List.copyOf(entries);
    }

    @Override
    public int bytes() {
      return 48 + Entry.BYTES * entries.size();
    }

    @Override
    public int writes() {
      return (int) entries.stream().filter(Entry::isOperation).count();
    }
  }

  /**
   * The sender's log equals the leader's up to this index. A promise: the leader may commit entries
   * because of it. Answers AppendEntries and InstallSnapshot.
   */
  record AppendReply(long term, long match) implements RaftMessage, Promise {}

  /**
   * The sender's log lacks the entry before those received. No promise: it is still true if the log
   * is shorter after a crash.
   *
   * @param previousIndex the index at which the log did not match
   * @param hintIndex no entry of the sender's log after this one can match
   * @param hintTerm the term of the entry at {@code hintIndex}
   */
  record AppendRejection(long term, long previousIndex, long hintIndex, long hintTerm)
      implements RaftMessage {}

  /**
   * A heartbeat of the leader. No promise. It is separate from AppendEntries since its answer need
   * not wait for a disk.
   *
   * @param commit the leader's commit index, limited to what the receiver has acknowledged
   * @param round numbers the heartbeats of a term; the answer to an earlier one does not confirm a
   *     later read
   * @param sentNanos the leader's clock at the sending, for the leader only
   */
  record Heartbeat(long term, long commit, long round, long sentNanos) implements RaftMessage {}

  /**
   * Answers a heartbeat: the receiver is the leader of the sender's term. No promise: the sender's
   * term and vote were durable already. It does not vote for an election timeout, also after a
   * crash, since a restarted node waits that long.
   */
  record HeartbeatReply(long term, long round, long sentNanos) implements RaftMessage {}

  /**
   * A snapshot that replaces the log. No promise: everything in it is committed.
   *
   * @param snapshot in one message
   */
  record InstallSnapshot(long term, RaftSnapshot snapshot) implements RaftMessage {
    @Override
    public int bytes() {
      return 16 + snapshot.bytes();
    }
  }

  /**
   * The receiver's term is over. No promise: the term is higher than the receiver's in any case.
   */
  record StaleTerm(long term) implements RaftMessage {}

  /** Asks the receiver to start an election immediately, without a pre-vote. No promise. */
  record TimeoutNow(long term) implements RaftMessage {}

  /**
   * A follower asks for a read index. A promise, since an answer to an earlier incarnation must not
   * be taken for the answer to this request.
   *
   * @param incarnation of the sender
   * @param number of the request in that incarnation
   */
  record ReadIndex(long term, long incarnation, long number) implements RaftMessage, Promise {}

  /**
   * Answers a ReadIndex. No promise: committed entries stay committed.
   *
   * @param index a node that has applied this entry may answer the reads
   * @param commit as in a heartbeat
   */
  record ReadIndexReply(long term, long incarnation, long number, long index, long commit)
      implements RaftMessage {}
}
