package dev.synod.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.call.Calls;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class MicrometerCallsTest {

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private int asked;

  @Test
  void callsAreTimedAndWhatHappensInThemIsCounted() throws IOException {
    Calls calls =
        Calls.to("stock").waitDuration(Duration.ZERO).onEvent(new MicrometerCalls(meters)).build();

    calls.idempotent(() -> {
      if (++asked < 3) {
        throw new IOException("away");
      }
      return asked;
    });

    assertThat(
            meters.get("synod.call").tags("name", "stock", "outcome", "answered").timer().count())
        .isOne();
    assertThat(meters.get("synod.call.events").tags("event", "retried").counter().count())
        .isEqualTo(2);
  }
}
