package dev.synod.protocols.zab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.SessionToken;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The table of costs in this package's manual, counted. */
class ZabManualTest {

  private static final Request FRESH =
      Ensemble.read("k", SessionToken.NOTHING, Consistency.LINEARIZABLE);
  private static final Request LOCAL =
      Ensemble.read("k", SessionToken.NOTHING, Consistency.SEQUENTIAL);

  /**
   * Asks one peer of so many.
   *
   * @param messages that all peers send each other for it
   * @param row how many of them come one after the other until the answer
   */
  private static void costs(
      Ensemble ensemble, int peer, Request request, int messages, int row, int syncs) {
    ensemble.messages();
    long ticket = ensemble.ask(peer, request);
    assertThat(ensemble.answer(ticket)).isNotNull();
    assertThat(ensemble.messages()).isEqualTo(messages);
    assertThat(ensemble.path(ticket)).isEqualTo(new Ensemble.Path(row, syncs));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5, 7})
  void writesCostOneRoundTripAtTheLeaderAndTwoElsewhere(int peers) {
    Ensemble ensemble = Ensemble.serving(peers);
    costs(ensemble, peers - 1, new Request.OpenSession(), 3 * (peers - 1), 2, 1);
    costs(ensemble, 0, new Request.OpenSession(), 3 * (peers - 1) + 1, 4, 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5, 7})
  void readsCostNothingUnlessTheyAreToBeFresh(int peers) {
    Ensemble ensemble = Ensemble.serving(peers);
    costs(ensemble, 0, LOCAL, 0, 0, 0);
    costs(ensemble, peers - 1, FRESH, 2 * (peers - 1), 2, 0);
    costs(ensemble, 0, FRESH, 2 * (peers - 1) + 2, 4, 0);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5, 7})
  void aNewLeaderCostsSixMessagesAFollower(int peers) {
    Ensemble ensemble = Ensemble.serving(peers);
    assertThat(ensemble.sent(ZabMessage.class, peer -> true))
        .filteredOn(message ->
            !(message instanceof ZabMessage.Notification
                || message instanceof ZabMessage.Ping
                || message instanceof ZabMessage.Pong))
        .as("with the two acknowledgements of the leader to itself")
        .hasSize(6 * (peers - 1) + 2);
  }
}
