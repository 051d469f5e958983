package dev.synod.protocols.pbft;

import static dev.synod.protocols.pbft.Member.batch;
import static dev.synod.protocols.pbft.Member.by;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.protocol.Node;
import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.pbft.PbftMessage.Checkpoint;
import dev.synod.protocols.pbft.PbftMessage.Commit;
import dev.synod.protocols.pbft.PbftMessage.Fetch;
import dev.synod.protocols.pbft.PbftMessage.PrePrepare;
import dev.synod.protocols.pbft.PbftMessage.Prepare;
import dev.synod.protocols.pbft.PbftMessage.State;
import dev.synod.protocols.pbft.PbftMessage.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How members make up for lost messages, and when they have to have caught up. */
class CatchUpTest {

  private final List<Member> members = IntStream.range(0, 4).mapToObj(Member::new).toList();
  private final Member backup = members.get(1);

  /** At which of the next ticks the backup tells its status. */
  private List<Integer> statuses(int ticks) {
    List<Integer> told = new ArrayList<>();
    for (int tick = 1; tick <= ticks; tick++) {
      backup.sent.clear();
      backup.timesOut(PbftTimer.STATUS);
      if (!backup.sent(Status.class).isEmpty()) {
        told.add(tick);
      }
    }
    return told;
  }

  @Test
  void anIdleMemberTellsItsStatusOnceInATimeout() {
    assertThat(statuses(12)).containsExactly(4, 8, 12);
  }

  @Test
  void aMemberThatWaitsTellsItAtEachTickOfTheFirstTimeout() {
    backup.hears(0, new PrePrepare(0, 1, batch(7), by(0)));
    assertThat(statuses(12)).containsExactly(2, 3, 4, 8, 12);
  }

  @Test
  void onlyAStalledMemberGetsMessagesAgain() {
    backup.commits(0, 1, batch(7));
    backup.sent.clear();
    backup.hears(2, new Status(0, 0, false, List.of()));
    assertThat(backup.sent).isEmpty();

    backup.hears(2, new Status(0, 0, true, List.of()));
    assertThat(backup.sent)
        .containsExactly(new Prepare(0, 1, batch(7), by(1)), new Commit(0, 1, batch(7), by(1)));
  }

  @Test
  void aMemberFetchesAnEarlierStateIfOnlyItKnowsTheLatestToBeStable() {
    for (int sequence = 1; sequence <= Member.INTERVAL; sequence++) {
      backup.commits(0, sequence, batch(sequence));
    }
    long digest = backup.sent(Checkpoint.class).getFirst().digest();
    Member behind = members.get(2);
    for (int signer : new int[] {0, 1, 3}) {
      backup.hears(signer, new Checkpoint(Member.INTERVAL, digest, by(signer)));
      behind.hears(signer, new Checkpoint(2 * Member.INTERVAL, 99, by(signer)));
    }
    behind.timesOut(PbftTimer.STATUS);
    backup.hears(2, behind.sent(Fetch.class).getFirst());
    backup.sent(State.class).forEach(state -> behind.hears(1, state));

    assertThat(behind.executed()).isEqualTo(Member.INTERVAL);
  }

  @Test
  void aProofOfALaterCheckpointDoesNotHideOneThatTheMemberHasReached() {
    for (int sequence = 1; sequence <= Member.INTERVAL; sequence++) {
      backup.commits(0, sequence, batch(sequence));
    }
    long digest = backup.sent(Checkpoint.class).getFirst().digest();
    for (int signer : backup.others()) {
      backup.hears(signer, new Checkpoint(2 * Member.INTERVAL, 99, by(signer)));
    }
    for (int signer : backup.others()) {
      backup.hears(signer, new Checkpoint(Member.INTERVAL, digest, by(signer)));
    }

    assertThat(backup.stable()).isEqualTo(Member.INTERVAL);
  }

  @Test
  void aBackupThatIsOneCheckpointBehindAcceptsAllThatThePrimaryProposes() {
    Member primary = members.get(0);
    for (int sequence = 1; sequence <= 5 * Member.INTERVAL; sequence++) {
      primary.isAsked(sequence);
      primary.commits(0, sequence, batch(sequence));
    }
    long digest = primary.sent(Checkpoint.class).getFirst().digest();
    primary.hears(2, new Checkpoint(Member.INTERVAL, digest, by(2)));
    primary.hears(3, new Checkpoint(Member.INTERVAL, digest, by(3)));
    primary.sent(PrePrepare.class).forEach(proposal -> backup.hears(0, proposal));

    assertThat(primary.stable()).isEqualTo(Member.INTERVAL);
    assertThat(backup.sent(Prepare.class))
        .hasSizeGreaterThan(2 * Member.INTERVAL)
        .hasSameSizeAs(primary.sent(PrePrepare.class));
  }

  private String unfinished(int... honest) {
    SortedMap<NodeId, Node> running = new TreeMap<>();
    for (int number : honest) {
      running.put(new NodeId(number), members.get(number).node());
    }
    return new Pbft(Member.config(), 1).unfinished(running);
  }

  @Test
  void anHonestPrimaryAndQuorumOweEveryMemberTheLastBatch() {
    backup.commits(0, 1, batch(7));
    assertThat(unfinished(0, 1, 2, 3)).isEqualTo("n0 has executed 0 of 1 batches");
    assertThat(unfinished(0, 1, 2)).isEqualTo("n0 has executed 0 of 1 batches");
  }

  @Test
  void aLyingPrimaryMayKeepTheLastBatchFromAMember() {
    backup.commits(0, 1, batch(7));
    members.get(2).commits(0, 1, batch(7));
    members.get(3).hears(0, new PrePrepare(0, 1, batch(8), by(0)));
    assertThat(unfinished(1, 2, 3)).isNull();
  }

  @Test
  void aLyingBackupMayWithholdItsCommitOnceAnHonestMemberHasLeft() {
    backup.commits(0, 1, batch(7));
    members.get(2).isAsked(7);
    members.get(2).timesOut(PbftTimer.VIEW_CHANGE);
    assertThat(unfinished(0, 1, 2)).isNull();
  }

  @Test
  void aCheckpointOfAQuorumHasToBecomeStable() {
    for (int sequence = 1; sequence <= Member.INTERVAL; sequence++) {
      for (Member member : members.subList(1, 4)) {
        member.commits(0, sequence, batch(sequence));
      }
    }
    assertThat(unfinished(1, 2, 3))
        .isEqualTo("n1 has executed 4 batches, but its stable checkpoint is at 0");
  }
}
