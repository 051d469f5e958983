package dev.synod.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PatienceTest {
  private static final long SECOND = 1_000_000_000;

  private final Patience patience = new Patience();

  @Test
  void theLimitLastsWhileSomeAcknowledgmentsAreSlow() {
    patience.acknowledged(4 * SECOND, 0);
    patience.acknowledged(3 * SECOND, 20 * SECOND);
    patience.acknowledged(0, 40 * SECOND);

    assertThat(patience.nanos(49 * SECOND)).isEqualTo(12 * SECOND);
    assertThat(patience.nanos(50 * SECOND)).isZero();
  }

  @Test
  void aLongStallDoesNotHideTheNextOne() {
    patience.acknowledged(600 * SECOND, 0);

    assertThat(patience.nanos(0)).isEqualTo(15 * SECOND);
  }
}
