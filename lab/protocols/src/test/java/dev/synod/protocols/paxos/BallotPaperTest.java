package dev.synod.protocols.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.store.Command;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * What Lamport, "Paxos Made Simple", 2001, promises of one ballot in sections 2.2, 2.3 and 2.5, and
 * "The Part-Time Parliament", 1998, in section 2.3, sentence by sentence, in substance.
 */
class BallotPaperTest {

  private static final Proposal.Value NOOP = Proposal.Noop.NOOP;
  private static final Proposal.Value OPEN = new Proposal.Apply(new Command.OpenSession());

  private static Ballot ballot(long round, int proposer) {
    return new Ballot(round, new NodeId(proposer));
  }

  private static PaxosMessage.Prepare prepare(long round, int proposer) {
    return new PaxosMessage.Prepare(ballot(round, proposer), 0, null);
  }

  private static PaxosMessage.Accept accept(long round, int proposer, Proposal.Value value) {
    Ballot ballot = ballot(round, proposer);
    return new PaxosMessage.Accept(ballot, List.of(new Proposal(1, ballot, value)), 0);
  }

  /**
   * 2.2, P1a: An acceptor can accept a proposal numbered n iff it has not responded to a prepare
   * request having a number greater than n.
   */
  @Test
  void anAcceptorAcceptsNothingBelowItsPromise() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.forge(1, 2, prepare(5, 1));
    cluster.flush(2);
    cluster.forge(0, 2, accept(5, 0, OPEN));
    assertThat(cluster.state(2).log.at(1)).isNull();
    assertThat(cluster.sent(PaxosMessage.Preempted.class))
        .containsExactly(new PaxosMessage.Preempted(ballot(5, 1)));
    cluster.forge(1, 2, accept(5, 1, OPEN));
    assertThat(cluster.state(2).log.at(1)).isEqualTo(new Proposal(1, ballot(5, 1), OPEN));
  }

  /** 2.2, P1a, the other way round: it need not have been asked to prepare at all. */
  @Test
  void anAcceptorAcceptsWhatItHasNotPromisedAndIsBoundByThat() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.forge(1, 2, accept(5, 1, OPEN));
    cluster.flush(2);
    assertThat(cluster.sent(PaxosMessage.Accepted.class)).hasSize(1);
    cluster.forge(0, 2, accept(4, 0, NOOP));
    assertThat(cluster.state(2).log.at(1)).isEqualTo(new Proposal(1, ballot(5, 1), OPEN));
  }

  /**
   * 2.2: it responds with a promise not to accept any more proposals numbered less than n and with
   * the highest-numbered proposal (if any) that it has accepted.
   */
  @Test
  void aPromiseBringsTheAcceptedProposalWithTheHighestBallot() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.forge(0, 2, accept(1, 0, NOOP));
    cluster.advance(100);
    cluster.forge(1, 2, accept(2, 1, OPEN));
    cluster.flush(2);
    cluster.advance(100);
    cluster.forge(0, 2, prepare(3, 0));
    cluster.flush(2);
    assertThat(cluster.sent(PaxosMessage.Promised.class))
        .containsExactly(
            new PaxosMessage.Promised(
                ballot(3, 0), List.of(new Proposal(1, ballot(2, 1), OPEN)), null));
  }

  /** 2.5: it is a good idea to inform the proposer if another one has begun a higher ballot. */
  @Test
  void whoPreparesALowerBallotIsToldOfTheHigherOne() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.forge(1, 2, prepare(5, 1));
    cluster.forge(0, 2, prepare(5, 0));
    assertThat(cluster.sent(PaxosMessage.Preempted.class))
        .containsExactly(new PaxosMessage.Preempted(ballot(5, 1)));
    cluster.drop(sent -> true);
    cluster.forge(2, 0, new PaxosMessage.Preempted(ballot(5, 1)));
    cluster.fire(0, PaxosTimer.ELECTION);
    assertThat(cluster.replica(0).phase1().ballot()).isEqualTo(ballot(6, 0));
  }

  /**
   * 2.2, P2c: v is the value of the highest-numbered proposal among the responses, or is any value
   * selected by the proposer if the responders reported no proposals.
   */
  @Test
  void aLeaderProposesTheAcceptedValueWithTheHighestBallot() {
    ManualCluster cluster = ManualCluster.of(5);
    cluster.forge(4, 0, new PaxosMessage.Preempted(ballot(8, 4)));
    cluster.fire(0, PaxosTimer.ELECTION);
    cluster.flush(0);
    Ballot own = ballot(9, 0);
    cluster.forge(1, 0, new PaxosMessage.Promised(own, List.of(), null));
    cluster.forge(
        2, 0, new PaxosMessage.Promised(own, List.of(new Proposal(1, ballot(7, 3), OPEN)), null));
    cluster.forge(
        3, 0, new PaxosMessage.Promised(own, List.of(new Proposal(1, ballot(6, 4), NOOP)), null));
    assertThat(cluster.state(0).isLeader()).isTrue();
    assertThat(cluster.state(0).log.at(1)).isEqualTo(new Proposal(1, own, OPEN));
  }

  /** 2.2: it needs the responses of a majority, each acceptor counted once and for this ballot. */
  @Test
  void aLeaderHasThePromisesOfAMajorityForItsBallot() {
    ManualCluster cluster = ManualCluster.of(5);
    cluster.fire(0, PaxosTimer.ELECTION);
    cluster.flush(0);
    PaxosMessage promise = new PaxosMessage.Promised(ballot(1, 0), List.of(), null);
    cluster.forge(1, 0, promise);
    cluster.forge(1, 0, promise);
    cluster.forge(2, 0, new PaxosMessage.Promised(ballot(0, 0), List.of(), null));
    cluster.flush(0);
    assertThat(cluster.state(0).isLeader()).isFalse();
    cluster.forge(2, 0, promise);
    assertThat(cluster.state(0).isLeader()).as("before its own promise is durable").isFalse();
    cluster.flush(0);
    assertThat(cluster.state(0).isLeader()).isTrue();
  }

  /**
   * 2.5: Each proposer remembers (in stable storage) the highest-numbered proposal it has tried to
   * issue, and begins phase 1 with a higher proposal number than any it has already used.
   */
  @Test
  void aNodeThatRestartsBeginsAHigherBallot() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.fire(0, PaxosTimer.ELECTION);
    assertThat(cluster.inflight()).as("before the ballot is durable").isEmpty();
    cluster.flush(0);
    assertThat(cluster.sent(PaxosMessage.Prepare.class)).hasSize(2);
    cluster.restart(0);
    cluster.fire(0, PaxosTimer.ELECTION);
    assertThat(cluster.replica(0).phase1().ballot()).isEqualTo(ballot(2, 0));
  }

  /** 2.5: different proposers choose their numbers from disjoint sets of numbers. */
  @Test
  void ballotsOfDifferentNodesDifferAndAreOrdered() {
    assertThat(ballot(3, 1).isAbove(ballot(3, 0))).isTrue();
    assertThat(ballot(3, 0).isAbove(ballot(3, 1))).isFalse();
    assertThat(ballot(4, 0).isAbove(ballot(3, 1))).isTrue();
  }

  /**
   * 2.5: An acceptor records its intended response in stable storage before actually sending the
   * response.
   */
  @Test
  void answersLeaveOnceTheyAreDurableAndAreRememberedThen() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.forge(1, 2, prepare(5, 1));
    assertThat(cluster.inflight()).isEmpty();
    cluster.flush(2);
    assertThat(cluster.sent(PaxosMessage.Promised.class)).hasSize(1);
    cluster.forge(1, 2, accept(5, 1, OPEN));
    assertThat(cluster.sent(PaxosMessage.Accepted.class)).isEmpty();
    cluster.flush(2);
    assertThat(cluster.sent(PaxosMessage.Accepted.class)).hasSize(1);
    cluster.restart(2);
    assertThat(cluster.state(2).promised()).isEqualTo(ballot(5, 1));
    assertThat(cluster.state(2).log.at(1)).isEqualTo(new Proposal(1, ballot(5, 1), OPEN));
  }

  /**
   * 2.3: If a learner needs to know whether a value has been chosen, it can have a proposer issue a
   * proposal. What it accepted under another ballot than the leader's may be another value.
   */
  @Test
  void aLearnerDoesNotTakeWhatItAcceptedForWhatIsChosen() {
    ManualCluster cluster = ManualCluster.of(3);
    cluster.forge(1, 2, accept(1, 1, OPEN));
    cluster.advance(100);
    cluster.forge(0, 2, new PaxosMessage.Heartbeat(ballot(2, 0), 1, 1, 0));
    cluster.forge(0, 2, new PaxosMessage.Heartbeat(ballot(2, 0), 1, 2, 0));
    assertThat(cluster.state(2).chosen).isZero();
    assertThat(cluster.sent(PaxosMessage.Learn.class))
        .containsExactly(new PaxosMessage.Learn(ballot(2, 0), 1));
    Proposal chosen = new Proposal(1, ballot(2, 0), NOOP);
    cluster.forge(0, 2, new PaxosMessage.Accept(ballot(2, 0), List.of(chosen), 1));
    assertThat(cluster.state(2).chosen).isEqualTo(1);
    assertThat(cluster.state(2).log.at(1)).isEqualTo(chosen);
  }
}
