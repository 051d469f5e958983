package dev.synod.prover.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.synod.simulator.random.Prng;
import dev.synod.testing.Large;
import org.junit.jupiter.api.Test;

class VisibilitySamplesTest {

  @Test
  void aWriteThatIsSeenAfterASpanIsFoundToBe() {
    VisibilitySamples samples = new VisibilitySamples();
    for (int at = 0; at < 100; at++) {
      samples.add(at, at >= 40);
    }

    assertThat(samples.millisUntil(0.99)).isEqualTo(40);
    assertThat(samples.earliestMs()).isZero();
    assertThat(samples.share(30, 50)).isEqualTo(0.5);
  }

  /** Of an exponential delay with a mean of 10 ms, 99 % are over after 46 ms. */
  @Test
  @Large
  void thePercentileOfADelayComesOutOfSingleReads() {
    Prng random = new Prng(7);
    VisibilitySamples samples = new VisibilitySamples();
    for (int read = 0; read < 60_000; read++) {
      double after = 80 * random.unit();
      double delay = -10 * StrictMath.log(1 - random.unit());
      samples.add(after, delay <= after);
    }

    assertThat(samples.millisUntil(0.99)).isCloseTo(46, within(3.0));
    assertThat(samples.millisUntil(0.5)).isCloseTo(6.9, within(0.6));
  }

  @Test
  void whatWasNeverSeenTakesLongerThanWasTried() {
    VisibilitySamples samples = new VisibilitySamples();
    samples.add(3, false);
    samples.add(9, false);

    assertThat(samples.millisUntil(0.99)).isEqualTo(9);
  }
}
