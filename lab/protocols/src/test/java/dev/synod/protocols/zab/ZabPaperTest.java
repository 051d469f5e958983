package dev.synod.protocols.zab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.protocol.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * What the papers promise of elections, discovery and synchronization, sentence by sentence and in
 * substance. DSN is Junqueira, Reed and Serafini 2011, Medeiros his report of 2012.
 */
class ZabPaperTest {

  private static final long LONG = 3 * Ensemble.ELECTION_MILLIS;

  /** Writes so many values by way of a peer. */
  private static void write(Ensemble ensemble, int peer, int count) {
    long session = ensemble.session(peer);
    for (int sequence = 1; sequence <= count; sequence++) {
      ensemble.ask(peer, Ensemble.write(session, sequence, "k", sequence));
    }
  }

  // ---- phase 0: election

  /** Medeiros, 4: of equal histories that of the greatest name leads. */
  @Test
  void ofEqualPeersTheOneWithTheGreatestNameLeads() {
    Ensemble ensemble = Ensemble.serving(3);
    assertThat(ensemble.state(2).leads()).isTrue();
    assertThat(List.of(ensemble.state(0).serves(), ensemble.state(1).serves()))
        .containsExactly(true, true);
  }

  /**
   * Medeiros, 4: the peer with the latest zxid is elected, so that no history has to be fetched.
   */
  @Test
  void whoHasSeenMoreLeadsWhateverItsName() {
    Ensemble ensemble = Ensemble.serving(3);
    ensemble.isolate(1);
    write(ensemble, 2, 2);
    ensemble.crash(2);
    ensemble.isolate();
    ensemble.pass(LONG);
    assertThat(ensemble.state(0).leads()).isTrue();
    assertThat(ensemble.history(1)).isEqualTo(ensemble.history(0)).hasSize(3);
  }

  /** DSN, 5: the epoch counts before the zxid: who joined a later one has what was committed. */
  @Test
  void aLaterEpochCountsMoreThanALaterTransaction() {
    Vote joined = new Vote(new NodeId(0), 3, Zxid.of(1, 1));
    Vote longer = new Vote(new NodeId(1), 2, Zxid.of(2, 9));
    assertThat(joined.isBetterThan(longer)).isTrue();
    assertThat(longer.isBetterThan(joined)).isFalse();
  }

  /** Medeiros, 4: a peer that looks for a leader while others have one follows that. */
  @Test
  void whoReturnsFollowsTheLeaderThatThereIs() {
    Ensemble ensemble = Ensemble.serving(3);
    ensemble.crash(0);
    ensemble.start(0);
    ensemble.pass(10);
    assertThat(ensemble.state(0).serves()).isTrue();
    assertThat(ensemble.state(0).acceptedEpoch()).as("no new epoch").isEqualTo(1);
  }

  /** DSN, 5: a leader that hears of no quorum renounces, and a follower that hears of no leader. */
  @Test
  void withoutAQuorumNobodyServes() {
    Ensemble ensemble = Ensemble.serving(3);
    ensemble.isolate(0, 1, 2);
    ensemble.pass(LONG);
    for (int peer = 0; peer < 3; peer++) {
      assertThat(ensemble.state(peer).phase).isEqualTo(Phase.ELECTION);
    }
  }

  // ---- phase 1: discovery

  /** DSN, 4, step 1.2: the new epoch is later than any that a follower of the quorum accepted. */
  @Test
  void aNewEpochIsLaterThanAllThatAQuorumAccepted() {
    Ensemble ensemble = Ensemble.of(3, 0, 1000, 1000);
    ensemble.lose(message -> message.message() instanceof ZabMessage.FollowerInfo);
    ensemble.startAll();
    assertThat(ensemble.state(2).phase).isEqualTo(Phase.DISCOVERY);
    ensemble.inject(0, 2, new ZabMessage.FollowerInfo(7));
    assertThat(ensemble.state(2).acceptedEpoch()).isEqualTo(8);
  }

  /** DSN, 4, step 1.3: who accepted an epoch takes part in no earlier one. */
  @Test
  void aFollowerDoesNotGoBackToAnEarlierEpoch() {
    Ensemble ensemble = Ensemble.serving(3);
    ensemble.sent(ZabMessage.class);
    ensemble.inject(2, 0, new ZabMessage.NewEpoch(0));
    assertThat(ensemble.state(0).acceptedEpoch()).isEqualTo(1);
    assertThat(ensemble.sent(ZabMessage.AckEpoch.class)).isEmpty();
  }

  /** DSN, 4: f.p is in stable storage before the acknowledgement leaves. */
  @Test
  void anEpochIsAcknowledgedOnceItIsDurable() {
    Ensemble ensemble = Ensemble.of(3, 0, 1000, 1000);
    ensemble.lose(message -> message.to() == 1 || message.from() == 1);
    ensemble.start(0);
    ensemble.start(2);
    ensemble.stick(0, true);
    ensemble.pass(LONG);
    assertThat(ensemble.state(0).acceptedEpoch()).isPositive();
    assertThat(ensemble.sent(ZabMessage.AckEpoch.class, peer -> peer == 0)).isEmpty();
    assertThat(ensemble.state(2).serves()).isFalse();
    ensemble.stick(0, false);
    ensemble.pass(LONG);
    assertThat(ensemble.state(2).serves()).isTrue();
  }

  /** DSN, 5: who accepts an epoch acknowledges no other proposal of the same one, so one leads. */
  @Test
  void anEpochIsPledgedToOneLeader() {
    Ensemble ensemble = Ensemble.of(3, 0, 1000, 1000);
    ensemble.lose(message ->
        message.message() instanceof ZabMessage.NewEpoch
            || message.message() instanceof ZabMessage.NewLeader);
    ensemble.startAll();
    ensemble.inject(2, 0, new ZabMessage.NewEpoch(1));
    assertThat(ensemble.sent(ZabMessage.AckEpoch.class)).anyMatch(ZabMessage.AckEpoch::pledged);
    ensemble.crash(0);
    ensemble.crash(2);
    ensemble.start(0);
    ensemble.passUntil(() -> new NodeId(1).equals(ensemble.state(0).leader));
    ensemble.sent(ZabMessage.class);
    ensemble.inject(1, 0, new ZabMessage.NewEpoch(1));
    assertThat(ensemble.sent(ZabMessage.AckEpoch.class))
        .isNotEmpty()
        .noneMatch(ZabMessage.AckEpoch::pledged);
  }

  /** DSN, 4, step 1.4: the epoch begins with the history of the follower that has seen most. */
  @Test
  void aLeaderGivesUpIfAFollowerHasSeenMore() {
    Ensemble ensemble = Ensemble.of(3, 0, 1000, 1000);
    ensemble.lose(message -> message.message() instanceof ZabMessage.AckEpoch);
    ensemble.startAll();
    assertThat(ensemble.state(2).phase).isEqualTo(Phase.DISCOVERY);
    long epoch = ensemble.state(2).acceptedEpoch();
    ensemble.inject(0, 2, new ZabMessage.AckEpoch(epoch, 0, Zxid.of(1, 1), true));
    assertThat(ensemble.state(2).acceptedEpoch()).as("after another election").isEqualTo(epoch + 1);
  }

  // ---- phase 2: synchronization

  /** DSN, 4, step 2.2: a follower sets f.a and its history at once. */
  @Test
  void anEpochIsEnteredWithItsHistoryInOneWrite() {
    Ensemble ensemble = Ensemble.serving(3);
    ensemble.isolate(0);
    write(ensemble, 2, 3);
    ensemble.pass(LONG);
    ensemble.crash(1);
    ensemble.isolate();
    ensemble.stick(0, false);
    ensemble.pass(LONG);
    long entered = ensemble.state(0).currentEpoch();
    ensemble.crash(0);
    ensemble.start(0);
    assertThat(ensemble.state(0).currentEpoch()).isEqualTo(entered);
    assertThat(ensemble.history(0)).isEqualTo(ensemble.history(2));
  }

  /** DSN, 4, step 2.3: the leader commits the initial history once a quorum has acknowledged it. */
  @Test
  void nobodyServesBeforeAQuorumHasTheInitialHistory() {
    Ensemble ensemble = Ensemble.of(5, 0, 1000, 1000);
    ensemble.lose(message -> message.message() instanceof ZabMessage.Ack && message.from() != 4);
    ensemble.startAll();
    assertThat(ensemble.state(4).phase).isEqualTo(Phase.SYNCHRONIZATION);
    ensemble.inject(0, 4, new ZabMessage.Ack(1, 0));
    assertThat(ensemble.state(4).serves()).as("two of five").isFalse();
    ensemble.inject(0, 4, new ZabMessage.Ack(1, 0));
    assertThat(ensemble.state(4).serves()).as("the same twice").isFalse();
    ensemble.inject(1, 4, new ZabMessage.Ack(1, 0));
    assertThat(ensemble.state(4).serves()).as("three of five").isTrue();
  }

  /** Medeiros, 4: DIFF brings what a follower lacks. */
  @Test
  void aFollowerThatLacksTransactionsGetsThem() {
    Ensemble ensemble = Ensemble.serving(3);
    ensemble.crash(0);
    write(ensemble, 2, 3);
    ensemble.sent(ZabMessage.class);
    ensemble.start(0);
    ensemble.pass(20);
    assertThat(ensemble.history(0)).containsExactly("1.1", "1.2", "1.3", "1.4");
    assertThat(ensemble.sent(ZabMessage.NewLeader.class))
        .isNotEmpty()
        .allMatch(message -> message.difference() instanceof Difference.Diff);
  }

  /** Medeiros, 4: TRUNC removes what the leader never had, since it was not committed. */
  @Test
  void aFollowerThatHasMoreThanItsLeaderLosesIt() {
    Ensemble ensemble = Ensemble.serving(3);
    write(ensemble, 2, 1);
    ensemble.isolate(2);
    long lost = ensemble.ask(2, Ensemble.write(1, 1, "lost", 1));
    assertThat(ensemble.history(2)).containsExactly("1.1", "1.2", "1.3");
    ensemble.pass(LONG);
    write(ensemble, 1, 1);
    ensemble.sent(ZabMessage.class);
    ensemble.isolate();
    ensemble.pass(LONG);
    assertThat(ensemble.history(2)).containsExactly("1.1", "1.2", "2.1", "2.2");
    assertThat(ensemble.sent(ZabMessage.NewLeader.class))
        .anyMatch(message -> message.difference() instanceof Difference.Trunc);
    assertThat(ensemble.answer(lost)).isNull();
  }

  /** Medeiros, 4: SNAP replaces a history that is too far behind. */
  @Test
  void aFollowerThatIsFarBehindGetsASnapshot() {
    Ensemble ensemble = Ensemble.of(3, 0, 4, 0);
    ensemble.startAll();
    ensemble.crash(0);
    write(ensemble, 2, 20);
    ensemble.sent(ZabMessage.class);
    ensemble.start(0);
    ensemble.pass(20);
    assertThat(ensemble.state(0).history.last()).isEqualTo(Zxid.of(1, 21));
    assertThat(ensemble.sent(ZabMessage.NewLeader.class))
        .anyMatch(message -> message.difference() instanceof Difference.Snap);
    ensemble.crash(0);
    ensemble.start(0);
    assertThat(ensemble.state(0).history.last()).as("it is durable").isEqualTo(Zxid.of(1, 21));
  }

  /** DSN, 4, step 3.6: a follower that comes later gets the epoch and its history too. */
  @Test
  void aLateFollowerJoinsTheEpoch() {
    Ensemble ensemble = Ensemble.of(3, 0, 1000, 1000);
    ensemble.start(1);
    ensemble.start(2);
    ensemble.pass(LONG);
    write(ensemble, 2, 2);
    ensemble.start(0);
    ensemble.pass(20);
    assertThat(ensemble.state(0).serves()).isTrue();
    assertThat(ensemble.peer(0).delivery().delivered()).isEqualTo(Zxid.of(1, 3));
  }
}
