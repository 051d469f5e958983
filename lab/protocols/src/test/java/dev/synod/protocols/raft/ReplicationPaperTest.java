package dev.synod.protocols.raft;

import static dev.synod.protocols.raft.RaftConfigs.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.protocols.replication.Batching;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * What Ongaro promises, sentence by sentence and in substance: 2014, sections 3.5, 3.6.2, 3.7 and
 * 10.2.
 */
class ReplicationPaperTest {

  private static List<Long> terms(ManualCluster cluster, int node) {
    RaftLog log = cluster.state(node).log;
    List<Long> terms = new ArrayList<>();
    for (long index = log.baseIndex() + 1; index <= log.lastIndex(); index++) {
      terms.add(log.termAt(index));
    }
    return terms;
  }

  private static Entry noop(long index, long term) {
    return new Entry(index, term, new Entry.Noop());
  }

  /**
   * 3.5: When the entry has been safely replicated, the leader applies the entry to its state
   * machine and returns the result of that execution to the client.
   */
  @Test
  void aClientIsAnsweredWhenItsEntryIsOnAMajority() {
    ManualCluster cluster = ManualCluster.of(5);
    cluster.elect(0);
    long ticket = cluster.request(0, new Request.OpenSession());
    cluster.flush(0);
    cluster.inject(1, 0, new RaftMessage.AppendReply(1, 2));
    assertThat(cluster.reply(ticket)).as("on two of five").isNull();
    cluster.inject(1, 0, new RaftMessage.AppendReply(1, 2));
    assertThat(cluster.reply(ticket)).as("the same answer twice").isNull();
    cluster.inject(2, 0, new RaftMessage.AppendReply(1, 2));
    assertThat(cluster.reply(ticket)).isEqualTo(new Response.SessionOpened(2));
  }

  /**
   * 10.2.1: The leader may even commit an entry before it has been written to its own disk, if a
   * majority of followers have written it to their disks. But itself it counts only after.
   */
  @Test
  void aLeaderCountsItselfOnlyWhenItsOwnDiskHasTheEntry() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    cluster.request(0, new Request.OpenSession());
    cluster.inject(1, 0, new RaftMessage.AppendReply(1, 2));
    assertThat(cluster.state(0).commit).isEqualTo(1);
    cluster.inject(2, 0, new RaftMessage.AppendReply(1, 2));
    assertThat(cluster.state(0).commit).as("both followers have it").isEqualTo(2);
    cluster.request(0, new Request.OpenSession());
    cluster.inject(1, 0, new RaftMessage.AppendReply(1, 3));
    cluster.flush(0);
    assertThat(cluster.state(0).commit).as("leader and one follower have it").isEqualTo(3);
  }

  /** 3.5 and 3.8: a follower acknowledges what would survive a crash. */
  @Test
  void aFollowerAcknowledgesNothingThatItsDiskDoesNotHave() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    cluster.request(0, new Request.OpenSession());
    cluster.deliver(sent -> true);
    assertThat(cluster.sent(RaftMessage.AppendReply.class)).isEmpty();
    cluster.flush(1);
    assertThat(cluster.sent(RaftMessage.AppendReply.class))
        .containsExactly(new RaftMessage.AppendReply(1, 2));
  }

  /**
   * 3.5: If the follower does not find an entry in its log with the same index and term, then it
   * refuses the new entries.
   */
  @Test
  void entriesWithoutTheirPredecessorAreRefused() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    cluster.inject(0, 1, new RaftMessage.AppendEntries(1, 3, 1, List.of(noop(4, 1)), 0));
    cluster.inject(0, 1, new RaftMessage.AppendEntries(2, 1, 2, List.of(noop(2, 2)), 0));
    assertThat(cluster.sent(RaftMessage.AppendRejection.class))
        .extracting(RaftMessage.AppendRejection::previousIndex)
        .containsExactly(3L, 1L);
    assertThat(terms(cluster, 1)).containsExactly(1L);
  }

  /**
   * 3.5: To bring a follower's log into consistency with its own, the leader must find the latest
   * log entry where the two logs agree, delete any entries in the follower's log after that point,
   * and send the follower all of the leader's entries after that point. (Figure 3.6, follower f.)
   */
  @Test
  void aFollowerWithEntriesOfOtherTermsIsBroughtIntoLine() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    cluster.isolate(2);
    List<Entry> wrong = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      wrong.add(noop(2 + i, i < 4 ? 2 : 3));
    }
    cluster.inject(0, 2, new RaftMessage.AppendEntries(3, 1, 1, wrong, 1));
    cluster.flush(2);
    cluster.drop(sent -> true);
    cluster.inject(1, 0, new RaftMessage.StaleTerm(4));
    cluster.inject(0, 1, new RaftMessage.StaleTerm(4));
    cluster.elect(0);
    for (int i = 0; i < 3; i++) {
      cluster.request(0, new Request.OpenSession());
    }
    cluster.settle();
    cluster.rejoin(2);
    cluster.fire(0, RaftTimer.HEARTBEAT);
    cluster.settle();
    assertThat(terms(cluster, 2)).isEqualTo(terms(cluster, 0));
    assertThat(cluster.state(2).log.lastIndex()).isEqualTo(5);
  }

  /**
   * 3.5: the leader can … one AppendEntries will be required for each term with conflicting
   * entries, rather than one RPC per entry.
   */
  @Test
  void aConflictCostsAMessageATermAndNotAnEntry() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    cluster.isolate(0);
    for (int i = 0; i < 50; i++) {
      cluster.request(0, new Request.OpenSession());
    }
    cluster.settle();
    cluster.elect(1);
    for (int i = 0; i < 60; i++) {
      cluster.request(1, new Request.OpenSession());
    }
    cluster.settle();
    cluster.rejoin(0);
    cluster.fire(1, RaftTimer.HEARTBEAT);
    int messages = 0;
    while (!terms(cluster, 0).equals(terms(cluster, 1))) {
      messages += cluster.inflight().size();
      cluster.deliver(sent -> true);
      cluster.flush(0);
    }
    assertThat(messages).isLessThan(16);
  }

  /**
   * 3.5: a duplicate or late request is harmless: If an existing entry conflicts with a new one
   * (same index but different terms), delete — and only then (figure 3.1).
   */
  @Test
  void aLateMessageDoesNotRemoveWhatCameAfterIt() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    cluster.request(0, new Request.OpenSession());
    List<ManualCluster.Sent> early = cluster.inflight();
    cluster.request(0, new Request.OpenSession());
    cluster.settle();
    for (ManualCluster.Sent sent : early) {
      cluster.inject(0, sent.to().number(), sent.message());
    }
    assertThat(terms(cluster, 1)).containsExactly(1L, 1L, 1L);
    cluster.flush(1);
    assertThat(cluster.state(0).commit).isEqualTo(3);
  }

  /**
   * Figure 3.1: If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last
   * new entry).
   */
  @Test
  void aFollowerCommitsNoFurtherThanItsLogIsKnownToMatch() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    cluster.inject(
        0, 1, new RaftMessage.AppendEntries(1, 1, 1, List.of(noop(2, 1), noop(3, 1)), 1));
    cluster.inject(0, 1, new RaftMessage.AppendEntries(1, 1, 1, List.of(noop(2, 1)), 3));
    assertThat(cluster.state(1).commit).isEqualTo(2);
  }

  /**
   * 3.6.2: Raft never commits log entries from previous terms by counting replicas. Only log
   * entries from the leader's current term are committed by counting replicas.
   */
  @Test
  void entriesOfEarlierTermsAreCommittedWithOneOfTheCurrentTermOnly() {
    ManualCluster cluster =
        ManualCluster.of(3, RaftConfigs.tested(3).withBatching(new Batching(1, 64, 100)));
    cluster.elect(0);
    cluster.request(0, new Request.OpenSession());
    cluster.deliver(sent -> sent.to().number() == 1);
    cluster.flush(0);
    cluster.flush(1);
    cluster.drop(sent -> true);
    cluster.isolate(0);
    cluster.advance(100);
    cluster.fire(1, RaftTimer.ELECTION);
    cluster.settle();
    // n2 has acknowledged entry 2 of term 1 by now, and then entry 3 of term 2.
    assertThat(cluster.milestones())
        .contains(new RaftMilestone.Committed(3))
        .doesNotContain(new RaftMilestone.Committed(2));
  }

  /**
   * 3.7: If a follower or candidate crashes, then future RequestVote and AppendEntries RPCs sent to
   * it will fail. Raft handles these failures by retrying indefinitely.
   */
  @Test
  void aFollowerThatWasDownCatchesUp() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    cluster.crash(2);
    for (int i = 0; i < 5; i++) {
      cluster.request(0, new Request.OpenSession());
      cluster.settle();
    }
    cluster.start(2);
    cluster.fire(0, RaftTimer.HEARTBEAT);
    cluster.settle();
    assertThat(terms(cluster, 2)).isEqualTo(terms(cluster, 0));
  }

  /** 10.2.2: pipelining: the leader … does not wait for the acknowledgment, within bounds. */
  @Test
  void entriesAreSentAheadOfAcknowledgementsUpToTheBound() {
    ManualCluster cluster =
        ManualCluster.of(3, RaftConfigs.tested(3).withBatching(new Batching(1, 4, 100)));
    cluster.elect(0);
    for (int i = 0; i < 10; i++) {
      cluster.request(0, new Request.OpenSession());
    }
    assertThat(cluster.sent(RaftMessage.AppendEntries.class)).hasSize(2 * 4);
    cluster.settle();
    assertThat(cluster.state(0).commit).isEqualTo(11);
  }

  /**
   * 10.2.2: within bounds: answers to heartbeats, which wait for no disk, let no further entries go
   * to a follower whose disk is slow. What was lost is found out all the same.
   */
  @Test
  void aSlowFollowerIsSentNoMoreThanThePipelineHolds() {
    ManualCluster cluster =
        ManualCluster.of(3, RaftConfigs.tested(3).withBatching(new Batching(1, 4, 100)));
    cluster.elect(0);
    for (int i = 0; i < 20; i++) {
      cluster.request(0, new Request.OpenSession());
    }
    for (int round = 2; round < 12; round++) {
      cluster.inject(2, 0, new RaftMessage.HeartbeatReply(1, round, 0));
    }
    assertThat(cluster.inflight())
        .filteredOn(sent -> sent.to().number() == 2)
        .extracting(ManualCluster.Sent::message)
        .filteredOn(message ->
            message instanceof RaftMessage.AppendEntries append && !append.entries().isEmpty())
        .hasSize(4);
    cluster.drop(sent -> sent.to().number() == 2);
    cluster.settle();
    cluster.inject(2, 0, new RaftMessage.HeartbeatReply(1, 12, 0));
    cluster.settle();
    assertThat(terms(cluster, 2)).isEqualTo(terms(cluster, 0));
  }

  /**
   * Where messages overtake each other, one pipeline leads to many rejections. Each halves the next
   * pipeline, so that they do not multiply.
   */
  @Test
  void theRejectionsOfOnePipelineDoNotMultiply() {
    int pipeline = 16;
    ManualCluster cluster =
        ManualCluster.of(3, RaftConfigs.tested(3).withBatching(new Batching(1, pipeline, 100)));
    cluster.elect(0);
    for (int i = 0; i < 60; i++) {
      cluster.request(0, new Request.OpenSession());
    }
    cluster.drop(sent -> true);
    for (int i = 0; i < pipeline; i++) {
      cluster.inject(2, 0, new RaftMessage.AppendRejection(1, 40 + i, 1, 1));
      cluster.inject(2, 0, new RaftMessage.AppendReply(1, 2 + i));
    }
    assertThat(cluster.inflight()).hasSizeBetween(pipeline, 4 * pipeline);
  }

  /** 10.2.2: batching: what waits travels together. */
  @Test
  void entriesThatWaitTravelTogetherUpToTheBound() {
    ManualCluster cluster =
        ManualCluster.of(3, RaftConfigs.tested(3).withBatching(new Batching(3, 1, 100)));
    cluster.elect(0);
    for (int i = 0; i < 8; i++) {
      cluster.request(0, new Request.OpenSession());
    }
    cluster.deliver(sent -> true);
    cluster.flush(1);
    cluster.deliver(sent -> true);
    assertThat(cluster.sent(RaftMessage.AppendEntries.class))
        .extracting(message -> message.entries().size())
        .containsExactly(3);
  }

  /** A doubled answer causes no traffic, so that networks that double messages do not melt. */
  @Test
  void aDoubledAcknowledgementSendsNothing() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    for (int i = 0; i < 5; i++) {
      cluster.request(0, new Request.OpenSession());
    }
    cluster.settle();
    for (int i = 0; i < 100; i++) {
      cluster.inject(1, 0, new RaftMessage.AppendReply(1, 6));
      cluster.inject(1, 0, new RaftMessage.AppendReply(1, 3));
      cluster.inject(1, 0, new RaftMessage.HeartbeatReply(1, 1, 0));
      cluster.inject(1, 0, new RaftMessage.AppendRejection(1, 4, 0, 0));
    }
    assertThat(cluster.inflight()).isEmpty();
  }

  /**
   * 3.3 for answers: If a server receives a request with a stale term number, and answers likewise.
   */
  @Test
  void anAcknowledgementOfAnEarlierTermDoesNotCount() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.elect(0);
    cluster.inject(1, 0, new RaftMessage.StaleTerm(4));
    cluster.isolate(1);
    cluster.isolate(2);
    cluster.advance(100);
    cluster.fire(0, RaftTimer.ELECTION);
    cluster.inject(1, 0, new RaftMessage.PreVoteReply(4, 5, true));
    cluster.flush(0);
    cluster.inject(1, 0, new RaftMessage.VoteReply(5, true));
    cluster.flush(0);
    assertThat(cluster.state(0).isLeader()).isTrue();
    cluster.inject(1, 0, new RaftMessage.AppendReply(1, 2));
    assertThat(cluster.state(0).commit).isEqualTo(1);
    cluster.inject(1, 0, new RaftMessage.AppendReply(5, 2));
    assertThat(cluster.state(0).commit).isEqualTo(2);
  }

  /** Requests are refused while too many entries wait. */
  @Test
  void aLeaderTakesOnNoMoreThanItsLimit() {
    ManualCluster cluster =
        ManualCluster.of(3, RaftConfigs.tested(3).withBatching(new Batching(64, 64, 2)));
    cluster.elect(0);
    cluster.isolate(1);
    cluster.isolate(2);
    cluster.request(0, new Request.OpenSession());
    cluster.request(0, write(2, 1, "x", 1));
    long third = cluster.request(0, write(2, 2, "x", 2));
    assertThat(cluster.reply(third)).isInstanceOf(Response.Refused.class);
    assertThat(cluster.state(0).log.lastIndex()).isEqualTo(3);
  }
}
