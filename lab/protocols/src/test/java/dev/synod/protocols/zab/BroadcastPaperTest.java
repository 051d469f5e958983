package dev.synod.protocols.zab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.protocol.SessionToken;
import org.junit.jupiter.api.Test;

/**
 * What the papers promise of broadcasts and clients, sentence by sentence and in substance. DSN is
 * Junqueira, Reed and Serafini 2011, ATC is Hunt et al. 2010.
 */
class BroadcastPaperTest {

  private static final int LEADER = 2;
  private static final long LONG = 3 * Ensemble.ELECTION_MILLIS;

  private static long value(Ensemble ensemble, long ticket) {
    return ensemble.answer(ticket) instanceof Response.Answered(Value.Int(long number), var seen)
        ? number
        : -1;
  }

  /** DSN, 4, step 3.2: the leader commits a transaction once a quorum has acknowledged it. */
  @Test
  void aClientIsAnsweredOnceAQuorumHasItsTransaction() {
    Ensemble ensemble = Ensemble.serving(3);
    ensemble.lose(message -> message.message() instanceof ZabMessage.Ack && message.from() != 2);
    long ticket = ensemble.ask(LEADER, new Request.OpenSession());
    assertThat(ensemble.answer(ticket)).isNull();
    ensemble.inject(0, LEADER, new ZabMessage.Ack(1, Zxid.of(1, 1)));
    assertThat(ensemble.answer(ticket)).isEqualTo(new Response.SessionOpened(Zxid.of(1, 1)));
  }

  /**
   * DSN, 5: followers acknowledge a proposal when it is in stable storage, and so does a leader.
   */
  @Test
  void nothingIsAcknowledgedBeforeItIsDurable() {
    Ensemble ensemble = Ensemble.serving(3);
    ensemble.stick(0, true);
    ensemble.stick(1, true);
    long first = ensemble.ask(LEADER, new Request.OpenSession());
    assertThat(ensemble.answer(first)).as("on the leader's disk only").isNull();
    ensemble.stick(0, false);
    assertThat(ensemble.answer(first)).isNotNull();
    ensemble.stick(LEADER, true);
    long second = ensemble.ask(LEADER, new Request.OpenSession());
    assertThat(ensemble.answer(second)).as("on one follower's disk only").isNull();
    ensemble.stick(1, false);
    assertThat(ensemble.answer(second)).as("on both followers' disks").isNotNull();
  }

  /** DSN, 4, step 3.4: followers accept proposals in the order of their zxids. */
  @Test
  void aProposalThatOvertookAnotherWaitsForIt() {
    Ensemble ensemble = Ensemble.serving(3);
    ensemble.lose(message ->
        message.to() == 0
            && message.message() instanceof ZabMessage.Propose(long epoch, var proposed)
            && proposed.getFirst().zxid() == Zxid.of(1, 1));
    ensemble.ask(LEADER, new Request.OpenSession());
    ensemble.ask(LEADER, new Request.OpenSession());
    assertThat(ensemble.history(0)).isEmpty();
    ensemble.lose(message -> false);
    ensemble.pass(Ensemble.ELECTION_MILLIS / 5);
    assertThat(ensemble.history(0)).containsExactly("1.1", "1.2");
  }

  /** DSN, 4, step 3.5: a follower delivers a transaction once it has been told of the commit. */
  @Test
  void whatIsProposedIsNotDelivered() {
    Ensemble ensemble = Ensemble.serving(3);
    ensemble.lose(message ->
        message.message() instanceof ZabMessage.Commit
            || message.message() instanceof ZabMessage.Ping);
    ensemble.ask(LEADER, new Request.OpenSession());
    assertThat(ensemble.history(0)).containsExactly("1.1");
    assertThat(ensemble.peer(0).delivery().delivered()).isEqualTo(Zxid.NONE);
    ensemble.lose(message -> false);
    ensemble.pass(Ensemble.ELECTION_MILLIS / 5);
    assertThat(ensemble.peer(0).delivery().delivered()).isEqualTo(Zxid.of(1, 1));
  }

  /** DSN, 3: a transaction that was delivered survives its primary. */
  @Test
  void whatAClientWasToldSurvivesTheLeader() {
    Ensemble ensemble = Ensemble.serving(3);
    long session = ensemble.session(LEADER);
    ensemble.isolate(0);
    assertThat(ensemble.answer(ensemble.ask(LEADER, Ensemble.write(session, 1, "k", 7))))
        .isInstanceOf(Response.Answered.class);
    ensemble.crash(LEADER);
    ensemble.isolate();
    ensemble.pass(LONG);
    long read = ensemble.ask(0, Ensemble.read("k", SessionToken.NOTHING, Consistency.LINEARIZABLE));
    assertThat(value(ensemble, read)).isEqualTo(7);
  }

  /** ATC, 4: a write goes to the leader, and the server that the client is connected to answers. */
  @Test
  void aWriteMayBeMadeAtAnyPeer() {
    Ensemble ensemble = Ensemble.serving(3);
    long session = ensemble.session(0);
    long ticket = ensemble.ask(0, Ensemble.write(session, 1, "k", 3));
    assertThat(ensemble.answer(ticket)).isEqualTo(new Response.Answered(Value.TRUE, Zxid.of(1, 2)));
    assertThat(ensemble.peer(0).delivery().store().read("k")).isEqualTo(Value.of(3));
  }

  /** A request that is repeated, here or elsewhere, has its effect once. */
  @Test
  void aRepeatedWriteHasOneEffect() {
    Ensemble ensemble = Ensemble.serving(3);
    long session = ensemble.session(0);
    ensemble.ask(0, Ensemble.write(session, 1, "k", 1));
    ensemble.ask(1, Ensemble.write(session, 2, "k", 2));
    long again = ensemble.ask(LEADER, Ensemble.write(session, 1, "k", 1));
    assertThat(ensemble.answer(again)).isInstanceOf(Response.Answered.class);
    assertThat(ensemble.peer(LEADER).delivery().store().read("k")).isEqualTo(Value.of(2));
  }

  /** ATC, 4.4: read requests are handled locally at each server. */
  @Test
  void aReadCostsNoMessage() {
    Ensemble ensemble = Ensemble.serving(3);
    ensemble.sent(ZabMessage.class);
    long ticket = ensemble.ask(0, Ensemble.read("k", SessionToken.NOTHING, Consistency.SEQUENTIAL));
    assertThat(ensemble.answer(ticket)).isInstanceOf(Response.Answered.class);
    assertThat(ensemble.sent(ZabMessage.class)).isEmpty();
  }

  /** ATC, 4.4: a server does not answer a client that has seen more than it, until it has too. */
  @Test
  void aReadWaitsForWhatItsSessionHasSeen() {
    Ensemble ensemble = Ensemble.serving(3);
    long session = ensemble.session(LEADER);
    ensemble.lose(message -> message.to() == 0);
    ensemble.ask(LEADER, Ensemble.write(session, 1, "k", 5));
    SessionToken seen = new SessionToken.Position(Zxid.of(1, 2));
    long causal = ensemble.ask(0, Ensemble.read("k", seen, Consistency.SEQUENTIAL));
    long eventual = ensemble.ask(0, Ensemble.read("k", seen, Consistency.EVENTUAL));
    assertThat(ensemble.answer(causal)).isNull();
    assertThat(ensemble.answer(eventual)).isInstanceOf(Response.Answered.class);
    ensemble.lose(message -> false);
    ensemble.pass(Ensemble.ELECTION_MILLIS / 5);
    assertThat(value(ensemble, causal)).isEqualTo(5);
  }

  /** ATC, 2.3 and 4.4: a sync before a read makes it see all writes that were complete. */
  @Test
  void aLinearizableReadSeesAllThatWasComplete() {
    Ensemble ensemble = Ensemble.serving(3);
    long session = ensemble.session(LEADER);
    ensemble.lose(message -> message.message() instanceof ZabMessage.Commit);
    ensemble.ask(LEADER, Ensemble.write(session, 1, "k", 5));
    long ticket =
        ensemble.ask(0, Ensemble.read("k", SessionToken.NOTHING, Consistency.LINEARIZABLE));
    assertThat(value(ensemble, ticket)).isEqualTo(5);
  }

  /** ATC, 4.4: a leader must be sure that it still leads before it answers a sync. */
  @Test
  void aLeaderThatNobodyFollowsAnswersNoLinearizableRead() {
    Ensemble ensemble = Ensemble.serving(3);
    ensemble.isolate(LEADER);
    long ticket =
        ensemble.ask(LEADER, Ensemble.read("k", SessionToken.NOTHING, Consistency.LINEARIZABLE));
    assertThat(ensemble.answer(ticket)).isNull();
    ensemble.pass(LONG);
    assertThat(ensemble.answer(ticket)).isEqualTo(new Response.NotLeader(null));
  }

  /** Observers deliver all, and count in no quorum. */
  @Test
  void anObserverReadsAndDoesNotVote() {
    Ensemble ensemble = Ensemble.of(3, 1, 1000, 1000);
    ensemble.startAll();
    ensemble.pass(LONG);
    assertThat(ensemble.state(3).serves()).isTrue();
    long session = ensemble.session(3);
    ensemble.isolate(0, 1);
    long ticket = ensemble.ask(LEADER, Ensemble.write(session, 1, "k", 1));
    assertThat(ensemble.answer(ticket)).as("a leader and an observer").isNull();
  }

  /** The members and the leader are not for operators to choose. */
  @Test
  void reconfigurationsAreRefused() {
    Ensemble ensemble = Ensemble.serving(3);
    long ticket = ensemble.ask(LEADER, new Request.TransferLeadership(new NodeId(0)));
    assertThat(ensemble.answer(ticket)).isInstanceOf(Response.Refused.class);
  }
}
