package dev.synod.prover.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import java.util.List;
import org.junit.jupiter.api.Test;

class OperatorActionsTest {

  private static final NodeId N0 = new NodeId(0);
  private static final NodeId N1 = new NodeId(1);
  private static final Request CHANGE = new Request.Reconfigure(List.of(N0), List.of(N1));
  private static final Request TRANSFER = new Request.TransferLeadership(N1);

  private final OperatorActions actions = new OperatorActions();

  @Test
  void whatIsDoneCountsAndWhatIsRefusedDoesNot() {
    actions.answered(N0, actions.asked(CHANGE), new Response.Done());
    actions.answered(N0, actions.asked(TRANSFER), new Response.Done());
    actions.answered(N0, actions.asked(TRANSFER), new Response.Refused("busy"));
    actions.answered(N0, actions.asked(CHANGE), new Response.NotLeader(N1));
    actions.asked(CHANGE);

    assertThat(actions.reconfigurations()).isEqualTo(1);
    assertThat(actions.transfers()).isEqualTo(1);
  }

  @Test
  void anAnswerThatComesTwiceCountsOnce() {
    long ticket = actions.asked(CHANGE);
    actions.answered(N0, ticket, new Response.Done());
    actions.answered(N0, ticket, new Response.Done());

    assertThat(actions.reconfigurations()).isEqualTo(1);
  }

  @Test
  void leadershipThatStaysWhereItIsWasNotTransferred() {
    actions.answered(N1, actions.asked(TRANSFER), new Response.Done());

    assertThat(actions.transfers()).isZero();
  }
}
