package dev.synod.protocols.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import org.junit.jupiter.api.Test;

/** What a leader does when the counter of its zxids is used up (ZOOKEEPER-1277). */
class CounterLimitTest {

  private static final int LEADER = 2;
  private static final long FIRST = ZabConfig.HIGHEST_FIRST_COUNTER;

  /** Three voters whose epoch has one zxid left. */
  private static Ensemble beforeTheLastZxid() {
    Ensemble ensemble = Ensemble.of(3, 0, 1000, 1000, FIRST);
    ensemble.startAll();
    for (long counter = FIRST; counter < Zxid.LAST_COUNTER; counter++) {
      assertThat(ensemble.session(LEADER)).isEqualTo(Zxid.of(1, counter));
    }
    return ensemble;
  }

  @Test
  void aNewEpochBeginsAfterTheLastZxid() {
    Ensemble ensemble = beforeTheLastZxid();
    assertThat(ensemble.session(0)).isEqualTo(Zxid.of(1, Zxid.LAST_COUNTER));
    ensemble.pass(Ensemble.ELECTION_MILLIS);
    assertThat(ensemble.session(0)).isEqualTo(Zxid.of(2, FIRST));
  }

  @Test
  void nothingIsProposedWhileTheLastTransactionWaits() {
    Ensemble ensemble = beforeTheLastZxid();
    ensemble.stick(0, true);
    ensemble.stick(1, true);
    long last = ensemble.ask(LEADER, new Request.OpenSession());
    long refused = ensemble.ask(LEADER, new Request.OpenSession());
    ensemble.ask(0, new Request.OpenSession());
    assertThat(ensemble.answer(refused)).isInstanceOf(Response.Refused.class);
    assertThat(ensemble.history(LEADER)).endsWith("1.4294967295");
    ensemble.stick(0, false);
    assertThat(ensemble.answer(last)).isInstanceOf(Response.SessionOpened.class);
  }

  @Test
  void aFirstCounterThatLeavesTooFewZxidsIsRefused() {
    assertThatThrownBy(() -> Ensemble.of(3, 0, 1000, 1000, FIRST + 1))
        .hasMessageContaining("firstCounter");
  }
}
