package dev.synod.protocols.pbft;

import static dev.synod.protocols.pbft.Member.batch;
import static dev.synod.protocols.pbft.Member.by;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Response;
import dev.synod.protocols.pbft.PbftMessage.Checkpoint;
import dev.synod.protocols.pbft.PbftMessage.Commit;
import dev.synod.protocols.pbft.PbftMessage.PrePrepare;
import dev.synod.protocols.pbft.PbftMessage.Prepare;
import dev.synod.protocols.pbft.PbftMessage.Relay;
import dev.synod.protocols.store.Command;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Castro and Liskov, Practical Byzantine Fault Tolerance, OSDI 1999, sections 4.1 to 4.3. */
class NormalCasePaperTest {

  private static final PrePrepare FIRST = new PrePrepare(0, 1, batch(7), by(0));

  private final Member primary = new Member(0);
  private final Member backup = new Member(1);

  private static Prepare prepare(int member) {
    return new Prepare(0, 1, batch(7), by(member));
  }

  private static Commit commit(int member) {
    return new Commit(0, 1, batch(7), by(member));
  }

  @Nested
  class TheClient {

    /** 4.1: The client waits for f + 1 replies with the same t and r. */
    @Test
    void believesWhatMoreMembersSayThanMayLie() {
      assertThat(new Pbft(Member.config(), 1).equalAnswers()).isEqualTo(2);
    }

    /** 4.1: If the request has already been processed, the replicas simply re-send the reply. */
    @Test
    void isAnsweredAgainAtOnce() {
      backup.commits(0, 1, batch(7));
      Response first = backup.replies.remove(7L);
      backup.isAsked(7);

      assertThat(first).isInstanceOf(Response.SessionOpened.class);
      assertThat(backup.replies).containsEntry(7L, first);
      assertThat(backup.timers).doesNotContainKey(PbftTimer.VIEW_CHANGE);
    }

    /** 4.1: If the replica is not the primary, it relays the request to the primary. */
    @Test
    void reachesThePrimaryByWayOfABackup() {
      backup.isAsked(7);
      backup.timesOut(PbftTimer.STATUS);
      assertThat(backup.sent(Relay.class)).containsExactly(new Relay(List.of(Member.request(7))));
    }

    /** 4.1: The client and the timestamp identify a request, however often it is sent. */
    @Test
    void getsOneSequenceNumberForAllAttempts() {
      primary.isAskedToWrite(7, 1024);
      primary.isAskedToWrite(8, 1024);
      assertThat(primary.sent(PrePrepare.class)).hasSize(1);

      primary.isAskedToWrite(9, 2048);
      assertThat(primary.sent(PrePrepare.class)).hasSize(2);
    }

    /** 4.4: A backup waits for a request if it has not executed it. */
    @Test
    void isNotAwaitedOnceAnotherAttemptIsExecuted() {
      primary.isAskedToWrite(7, 1024);
      backup.isAskedToWrite(8, 1024);
      backup.commits(0, 1, primary.sent(PrePrepare.class).getFirst().digest());

      assertThat(backup.replies).containsOnlyKeys(7L);
      assertThat(backup.timers).doesNotContainKey(PbftTimer.VIEW_CHANGE);
    }

    /** 4.1: The timestamp is used to ensure exactly-once semantics. */
    @Test
    void writesOnceThoughItsRequestIsOrderedTwice() {
      backup.commits(0, 1, batch(7));
      long session = ((Response.SessionOpened) backup.replies.get(7L)).session();
      Operation first = new Operation.CompareAndSet("k", Value.NIL, Value.of(1));
      Command write = new Command.Operate(session, 1, 0, first);
      backup.commits(0, 2, new Digest(List.of(new ClientRequest(8, write, true))));
      backup.commits(0, 3, new Digest(List.of(new ClientRequest(9, write, true))));

      assertThat(backup.executed()).isEqualTo(3);
      assertThat(backup.replies.get(8L)).isEqualTo(new Response.Answered(Value.TRUE, 2048));
      assertThat(backup.replies.get(9L)).isEqualTo(backup.replies.get(8L));
    }
  }

  @Nested
  class ABackup {

    /** 4.2: It enters the prepare phase by multicasting a PREPARE message to all other replicas. */
    @Test
    void preparesWhatItAccepts() {
      backup.hears(0, FIRST);
      assertThat(backup.sent(Prepare.class)).containsExactly(prepare(1));
    }

    /** 4.2: A backup accepts a pre-prepare provided it is in view v. */
    @Test
    void refusesAnotherView() {
      backup.hears(2, new PrePrepare(2, 1, batch(7), by(2)));
      assertThat(backup.sent).isEmpty();
    }

    /** 4.2: ... it has not accepted a pre-prepare for v and n containing a different digest. */
    @Test
    void refusesASecondBatchForANumberAlsoAfterARestart() {
      backup.hears(0, FIRST);
      backup.restart();
      backup.sent.clear();
      backup.hears(0, new PrePrepare(0, 1, batch(8), by(0)));
      assertThat(backup.sent(Prepare.class)).isEmpty();
    }

    /** 4.2: ... the sequence number is between a low water mark, h, and a high water mark, H. */
    @Test
    void refusesNumbersOutsideTheWatermarks() {
      long high = 3 * Member.INTERVAL;
      backup.hears(0, new PrePrepare(0, high + 1, batch(7), by(0)));
      assertThat(backup.sent).isEmpty();
      backup.hears(0, new PrePrepare(0, high, batch(7), by(0)));
      assertThat(backup.sent(Prepare.class)).hasSize(1);
    }

    /** 4.2: ... the signatures in the request and the pre-prepare message are correct. */
    @Test
    void refusesWhatThePrimaryOrAClientDidNotSign() {
      Signature forged = new Signature(new NodeId(0), new NodeId(3));
      backup.hears(3, new PrePrepare(0, 1, batch(7), forged));
      backup.hears(3, new PrePrepare(0, 1, batch(7), by(3)));
      ClientRequest madeUp = new ClientRequest(7, new Command.OpenSession(), false);
      backup.hears(0, new PrePrepare(0, 1, new Digest(List.of(madeUp)), by(0)));
      assertThat(backup.sent).isEmpty();
    }

    /** A member may crash; what it promised has to be on its disk. */
    @Test
    void saysNothingThatItCouldForget() {
      backup.stickDisk();
      backup.hears(0, FIRST);
      assertThat(backup.sent).isEmpty();
    }
  }

  @Nested
  class ACertificate {

    /** 4.2: ... 2f prepares from different backups that match the pre-prepare. */
    @Test
    void needsPreparesOfDifferentBackups() {
      backup.hears(0, FIRST);
      backup.hears(0, prepare(0));
      backup.hears(3, new Prepare(0, 1, batch(8), by(3)));
      backup.hears(3, new Prepare(0, 1, batch(7), new Signature(new NodeId(2), new NodeId(3))));
      assertThat(backup.sent(Commit.class)).isEmpty();

      backup.hears(2, prepare(2));
      assertThat(backup.sent(Commit.class)).containsExactly(commit(1));
    }

    /** 4.2: Replica i multicasts a COMMIT to the other replicas when prepared becomes true. */
    @Test
    void letsThePrimaryCommitToo() {
      primary.isAsked(7);
      assertThat(primary.sent(PrePrepare.class)).containsExactly(FIRST);
      primary.hears(1, prepare(1));
      assertThat(primary.sent(Commit.class)).isEmpty();
      primary.hears(2, prepare(2));
      assertThat(primary.sent(Commit.class)).containsExactly(commit(0));
    }
  }

  @Nested
  class Execution {

    /** 4.2: committed-local is true if and only if i has accepted 2f + 1 commits. */
    @Test
    void waitsForTheCommitsOfAQuorum() {
      backup.hears(0, FIRST);
      backup.hears(2, prepare(2));
      backup.hears(2, commit(2));
      backup.hears(2, commit(2));
      assertThat(backup.executed()).isZero();
      backup.hears(0, commit(0));
      assertThat(backup.executed()).isEqualTo(1);
      assertThat(backup.replies).containsKey(7L);
    }

    /** 4.2: ... and i's state reflects the execution of all requests with lower numbers. */
    @Test
    void followsTheOrderOfNumbers() {
      backup.commits(0, 2, batch(8));
      assertThat(backup.replies).isEmpty();
      backup.commits(0, 1, batch(7));
      assertThat(backup.replies.keySet()).containsExactly(7L, 8L);
    }
  }

  @Nested
  class ACheckpoint {

    private long executeAll() {
      for (int sequence = 1; sequence <= Member.INTERVAL; sequence++) {
        backup.commits(0, sequence, batch(sequence));
      }
      return backup.sent(Checkpoint.class).getFirst().digest();
    }

    /** 4.3: 2f + 1 of them are the proof; then the log up to n is discarded. */
    @Test
    void isStableWhenAQuorumSignedIt() {
      long digest = executeAll();
      backup.hears(0, new Checkpoint(Member.INTERVAL, digest, by(0)));
      backup.hears(3, new Checkpoint(Member.INTERVAL, digest + 1, by(3)));
      assertThat(backup.stable()).isZero();
      assertThat(backup.logged()).isEqualTo(Member.INTERVAL);

      backup.hears(2, new Checkpoint(Member.INTERVAL, digest, by(2)));
      assertThat(backup.stable()).isEqualTo(Member.INTERVAL);
      assertThat(backup.logged()).isZero();
    }

    /** 4.3: The low water mark is the sequence number of the last stable checkpoint. */
    @Test
    void movesTheWatermarks() {
      long digest = executeAll();
      backup.hears(0, new Checkpoint(Member.INTERVAL, digest, by(0)));
      backup.hears(2, new Checkpoint(Member.INTERVAL, digest, by(2)));
      backup.sent.clear();
      backup.hears(0, new PrePrepare(0, 4L * Member.INTERVAL, batch(9), by(0)));
      assertThat(backup.sent(Prepare.class)).hasSize(1);
    }

    /** A member that restarts begins with its last state. */
    @Test
    void outlivesACrash() {
      executeAll();
      backup.restart();
      assertThat(backup.executed()).isEqualTo(Member.INTERVAL);
    }
  }
}
