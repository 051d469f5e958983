package dev.synod.patterns.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.store.Bytes;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Every later release must read this task payload. The recorded bytes never change. */
class StoredEnvelopeTest {
  private static final String FORMAT_1 =
      "0100067265636f72640000000100010004757365720003616e6e000000257200020002746f730000"
          + "0008c3856c6573756e6400066e69676874736e0000000000000003";

  record Trip(String to, int nights) {}

  @Test
  void aPayloadInFormat1IsReadable() {
    Envelope envelope = Envelope.decode(Bytes.of(HexFormat.of().parseHex(FORMAT_1)));

    assertThat(envelope.context()).isEqualTo(Map.of("user", "ann"));
    assertThat(envelope.open(ResultCodec.of(Trip.class))).isEqualTo(new Trip("Ålesund", 3));
  }
}
