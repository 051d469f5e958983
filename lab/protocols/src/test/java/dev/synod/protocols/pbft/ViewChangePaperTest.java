package dev.synod.protocols.pbft;

import static dev.synod.protocols.pbft.Member.batch;
import static dev.synod.protocols.pbft.Member.by;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.protocols.pbft.PbftMessage.Checkpoint;
import dev.synod.protocols.pbft.PbftMessage.Fetch;
import dev.synod.protocols.pbft.PbftMessage.NewView;
import dev.synod.protocols.pbft.PbftMessage.PrePrepare;
import dev.synod.protocols.pbft.PbftMessage.Prepare;
import dev.synod.protocols.pbft.PbftMessage.State;
import dev.synod.protocols.pbft.PbftMessage.Status;
import dev.synod.protocols.pbft.PbftMessage.ViewChange;
import dev.synod.protocols.store.StoreSnapshot;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/**
 * Castro and Liskov, Practical Byzantine Fault Tolerance, OSDI 1999, sections 4.4 and 4.5.2; and
 * the transfer of state, TOCS 2002.
 */
class ViewChangePaperTest {

  private final Member backup = new Member(2);

  /** The primary of view 1. */
  private final Member next = new Member(1);

  /** Stands for a timer that runs. */
  private static final long MARK = -1;

  private static ViewChange viewChange(int member, long view, PreparedCertificate... prepared) {
    return new ViewChange(view, 0, List.of(), List.of(prepared), by(member));
  }

  /** That a batch was prepared, by way of backups 2 and 3 or, in view 2, 0 and 1. */
  private static PreparedCertificate prepared(long view, long sequence, Digest digest) {
    int primary = (int) view % 4;
    return new PreparedCertificate(
        new PrePrepare(view, sequence, digest, by(primary)),
        List.of(
            new Prepare(view, sequence, digest, by((primary + 2) % 4)),
            new Prepare(view, sequence, digest, by((primary + 3) % 4))));
  }

  private static NewView newView(long view, List<PrePrepare> prePrepares, ViewChange... changes) {
    return new NewView(view, Arrays.asList(changes), prePrepares, by((int) view % 4));
  }

  @Nested
  class ABackupThatWaitsInVain {

    /** 4.4: It starts a timer when it receives a request and the timer is not already running. */
    @Test
    void hasATimerOnlyWhileItWaits() {
      assertThat(backup.timers).doesNotContainKey(PbftTimer.VIEW_CHANGE);
      backup.isAsked(7);
      assertThat(backup.timers).containsKey(PbftTimer.VIEW_CHANGE);
      backup.commits(0, 1, batch(7));
      assertThat(backup.timers).doesNotContainKey(PbftTimer.VIEW_CHANGE);
    }

    /** 4.4: It restarts the timer if at that point it is waiting to execute some other request. */
    @Test
    void waitsForTheOldestRequestWhateverElseIsExecuted() {
      backup.isAsked(7);
      backup.isAsked(8);
      backup.timers.put(PbftTimer.VIEW_CHANGE, MARK);
      backup.commits(0, 1, batch(8));
      assertThat(backup.timers).containsEntry(PbftTimer.VIEW_CHANGE, MARK);

      backup.isAsked(9);
      backup.commits(0, 2, batch(7));
      assertThat(backup.timers).containsKey(PbftTimer.VIEW_CHANGE);
      assertThat(backup.timers).doesNotContainEntry(PbftTimer.VIEW_CHANGE, MARK);
    }

    /** 4.4: It multicasts a VIEW-CHANGE with what it prepared above its stable checkpoint. */
    @Test
    void saysWhatItHasPrepared() {
      backup.isAsked(7);
      backup.hears(0, new PrePrepare(0, 1, batch(7), by(0)));
      backup.hears(3, new Prepare(0, 1, batch(7), by(3)));
      backup.timesOut(PbftTimer.VIEW_CHANGE);

      assertThat(backup.sent(ViewChange.class))
          .containsExactly(viewChange(2, 1, prepared(0, 1, batch(7))));
    }

    /** 4.4: It stops accepting messages other than checkpoint, view-change and new-view. */
    @Test
    void preparesNothingMoreInTheOldViewAlsoAfterARestart() {
      backup.isAsked(7);
      backup.timesOut(PbftTimer.VIEW_CHANGE);
      backup.restart();
      backup.hears(0, new PrePrepare(0, 1, batch(7), by(0)));
      assertThat(backup.sent(Prepare.class)).isEmpty();
      assertThat(backup.view()).isEqualTo(1);
    }

    /** 4.5.2: It waits for 2f + 1 view changes, and then twice as long for the next view. */
    @Test
    void waitsTwiceAsLongForTheNext() {
      backup.isAsked(7);
      long first = backup.timers.get(PbftTimer.VIEW_CHANGE);
      backup.timesOut(PbftTimer.VIEW_CHANGE);
      backup.hears(0, viewChange(0, 1));
      assertThat(backup.timers).doesNotContainKey(PbftTimer.VIEW_CHANGE);
      backup.hears(3, viewChange(3, 1));
      assertThat(backup.timers).containsEntry(PbftTimer.VIEW_CHANGE, 2 * first);
    }

    /** 4.5.2: f + 1 view changes for later views let it join the smallest of them. */
    @Test
    void joinsWhenAnHonestMemberMustHaveLeft() {
      backup.hears(3, viewChange(3, 9));
      assertThat(backup.view()).isZero();
      backup.hears(0, viewChange(0, 3));
      assertThat(backup.view()).isEqualTo(3);
    }
  }

  @Nested
  class TheNextPrimary {

    /** 4.4: When it has 2f valid view changes of others, it multicasts a NEW-VIEW. */
    @Test
    void beginsWithAQuorumOfValidViewChanges() {
      PreparedCertificate unsigned =
          new PreparedCertificate(
              new PrePrepare(0, 1, batch(7), by(3)), prepared(0, 1, batch(7)).prepares());
      next.hears(3, viewChange(3, 1, unsigned));
      next.hears(2, viewChange(2, 1));
      next.isAsked(7);
      next.timesOut(PbftTimer.VIEW_CHANGE);
      assertThat(next.sent(NewView.class)).isEmpty();

      next.hears(0, viewChange(0, 1));
      assertThat(next.sent(NewView.class)).hasSize(1);
      assertThat(next.active()).isTrue();
    }

    /** 4.4: For each number up to max-s: what was prepared in the highest view, or null. */
    @Test
    void proposesAgainWhatMayBeCommitted() {
      List<PrePrepare> prePrepares =
          Certificates.prePrepares(
              5,
              List.of(
                  viewChange(0, 5, prepared(0, 3, batch(7))),
                  viewChange(2, 5, prepared(2, 3, batch(8)), prepared(0, 1, batch(9))),
                  viewChange(3, 5, prepared(1, 3, batch(7)))),
              by(1));
      assertThat(prePrepares)
          .containsExactly(
              new PrePrepare(5, 1, batch(9), by(1)),
              new PrePrepare(5, 2, new Digest(List.of()), by(1)),
              new PrePrepare(5, 3, batch(8), by(1)));
    }
  }

  @Nested
  class ABackupThatIsShownANewView {

    private final ViewChange[] changes = {
      viewChange(0, 1, prepared(0, 1, batch(7))), viewChange(1, 1), viewChange(3, 1)
    };

    /** 4.4: It multicasts a prepare for each message in O, and enters the view. */
    @Test
    void preparesWhatItBeginsWith() {
      PrePrepare again = new PrePrepare(1, 1, batch(7), by(1));
      backup.hears(1, newView(1, List.of(again), changes));
      assertThat(backup.view()).isEqualTo(1);
      assertThat(backup.sent(Prepare.class)).containsExactly(new Prepare(1, 1, batch(7), by(2)));
    }

    /** 4.4: ... if the view changes are valid and the set O is correct. */
    @Test
    void refusesOneThatDoesNotFollow() {
      backup.hears(1, newView(1, List.of(), changes));
      backup.hears(
          1, newView(1, List.of(new PrePrepare(1, 1, new Digest(List.of()), by(1))), changes));
      backup.hears(1, newView(1, List.of(), viewChange(1, 1), viewChange(3, 1)));
      backup.hears(1, newView(1, List.of(), viewChange(1, 1), viewChange(3, 1), viewChange(3, 1)));
      assertThat(backup.view()).isZero();
    }

    /** 4.4: Replicas redo the protocol, but avoid re-executing client requests. */
    @Test
    void doesNotExecuteAgain() {
      backup.commits(0, 1, batch(7));
      backup.replies.clear();
      backup.hears(1, newView(1, List.of(new PrePrepare(1, 1, batch(7), by(1))), changes));
      backup.commits(1, 1, batch(7));
      assertThat(backup.executed()).isEqualTo(1);
      assertThat(backup.replies).isEmpty();
    }
  }

  @Nested
  class AMemberThatWasLeftBehind {

    private final PbftSnapshot snapshot =
        new PbftSnapshot(8, StoreSnapshot.EMPTY, List.of(new PbftSnapshot.Opened(7, 1024)));
    private final long digest = new Service(snapshot, Member.config()).digest();
    private final List<Checkpoint> proof =
        List.of(
            new Checkpoint(8, digest, by(0)),
            new Checkpoint(8, digest, by(1)),
            new Checkpoint(8, digest, by(3)));

    /** TOCS: It learns of a stable checkpoint, and fetches the state. */
    @Test
    void fetchesTheState() {
      backup.hears(3, new Status(0, 9, false, proof));
      backup.timesOut(PbftTimer.STATUS);
      assertThat(backup.sent(Fetch.class)).containsExactly(new Fetch(0));
      backup.hears(0, new State(proof, snapshot));
      assertThat(backup.executed()).isEqualTo(8);
      assertThat(backup.stable()).isEqualTo(8);
    }

    /** TOCS: What it is given has to have the digest that a quorum signed. */
    @Test
    void refusesAnotherState() {
      backup.hears(3, new State(proof, new PbftSnapshot(8, StoreSnapshot.EMPTY, List.of())));
      backup.hears(3, new State(proof.subList(0, 2), snapshot));
      assertThat(backup.executed()).isZero();
    }
  }
}
