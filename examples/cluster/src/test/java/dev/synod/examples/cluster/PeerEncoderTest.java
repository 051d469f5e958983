package dev.synod.examples.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.NodeId;
import dev.synod.testing.Large;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

@Large
class PeerEncoderTest {

  private record Batch(int bytes, boolean fits) implements Message {}

  private record Heartbeat() implements Message {}

  private static final NodeId LAGGING = new NodeId(2);
  private static final NodeId CURRENT = new NodeId(3);
  private static final long ENCODING_NANOS = 300;

  private final List<String> warnings = new ArrayList<>();
  private final PeerEncoder encoder = new PeerEncoder(this::frame, this::nanoTime, warnings::add);
  private long encodingNanos = ENCODING_NANOS;
  private long nowNanos;
  private long wastedNanos;

  private long nanoTime() {
    return nowNanos;
  }

  private byte[] frame(Message message) {
    if (message instanceof Batch batch && !batch.fits()) {
      nowNanos += encodingNanos;
      wastedNanos += encodingNanos;
      throw new IllegalArgumentException("5 MB");
    }
    return new byte[1];
  }

  @Test
  void retransmissionsOfAMessageThatIsTooLargeTakeATenthOfTheTime() {
    for (int heartbeat = 0; heartbeat < 1_000; heartbeat++) {
      assertThat(encoder.encode(new Effect.Send(LAGGING, new Batch(64, false)))).isEmpty();
      nowNanos += 50;
    }

    assertThat(wastedNanos).isBetween(2 * ENCODING_NANOS, nowNanos / 10);
    assertThat(warnings).containsExactly("drops messages that are too large: 5 MB");
  }

  @Test
  void theBackoffSparesOtherPeersOtherTypesAndSmallerMessagesAndEnds() {
    encoder.encode(new Effect.Send(LAGGING, new Batch(64, false)));

    assertThat(encoder.encode(new Effect.Send(LAGGING, new Heartbeat()))).isPresent();
    assertThat(encoder.encode(new Effect.Send(LAGGING, new Batch(1, true)))).isPresent();
    assertThat(encoder.encode(new Effect.Send(CURRENT, new Batch(64, true)))).isPresent();
    assertThat(encoder.encode(new Effect.Send(LAGGING, new Batch(64, true)))).isEmpty();
    assertThat(encoder.encode(new Effect.Send(LAGGING, new Batch(65, true)))).isEmpty();
    nowNanos += 10 * ENCODING_NANOS;
    assertThat(encoder.encode(new Effect.Send(LAGGING, new Batch(64, true)))).isPresent();
  }

  @Test
  void aPauseDuringTheEncodingDelaysBatchesThatFitByAtMostThreeSeconds() {
    encodingNanos = TimeUnit.MINUTES.toNanos(1);
    encoder.encode(new Effect.Send(LAGGING, new Batch(64, false)));

    nowNanos += TimeUnit.SECONDS.toNanos(3);
    assertThat(encoder.encode(new Effect.Send(LAGGING, new Batch(64, true)))).isPresent();
  }
}
