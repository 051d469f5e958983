package dev.synod.protocols.pbft;

import static dev.synod.protocols.pbft.Member.batch;
import static dev.synod.protocols.pbft.Member.by;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.Invariants.Breach;
import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.pbft.PbftMessage.PrePrepare;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which accepted pre-prepares the invariants report. */
class QuorumInvariantsTest {

  private static final long ABOVE_THE_WATERMARK = Member.config().window() + 1;

  /** The finding about a member in view 2 that holds a pre-prepare, and has just received it. */
  private static Breach received(PrePrepare accepted) {
    QuorumInvariants invariants = new QuorumInvariants();
    Breach breach = null;
    for (NodeId id : Member.config().members()) {
      PbftNode node = new Member(id.number()).node();
      node.replica().enter(2, null);
      invariants.after(id, node, new Event.Started(List.of()));
      node.replica().slot(accepted.sequence()).accepted = accepted;
      breach = invariants.after(id, node, new Event.Received(new NodeId(0), accepted));
    }
    return breach;
  }

  @Test
  void aNumberAboveTheWatermarkIsAViolation() {
    assertThat(received(new PrePrepare(2, ABOVE_THE_WATERMARK, batch(7), by(2))).guarantee())
        .isEqualTo(QuorumInvariants.VALID_VOTES);
  }

  /** That view may have begun with a checkpoint that the member had not reached. */
  @Test
  void itsLateDuplicateFromAnEarlierViewIsNone() {
    assertThat(received(new PrePrepare(1, ABOVE_THE_WATERMARK, batch(7), by(1)))).isNull();
  }

  @Test
  void aBackupsSignatureIsOneInAnyView() {
    assertThat(received(new PrePrepare(1, 1, batch(7), by(2))).guarantee())
        .isEqualTo(QuorumInvariants.VALID_VOTES);
  }
}
