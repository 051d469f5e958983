package dev.synod.patterns.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.store.Bytes;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Every later release must read these tasks of sagas. The recorded bytes never change. */
class StoredSagaMessageTest {
  private final SagaMessage.Codec codec = new SagaMessage.Codec();

  private static Bytes bytes(String hex) {
    return Bytes.of(HexFormat.of().parseHex(hex));
  }

  private SagaMessage read(String hex) {
    return codec.decode(bytes(hex), 1);
  }

  @Test
  void messagesOfVersion1AreReadable() {
    assertThat(codec.id()).isEqualTo("saga");
    assertThat(read("0002313700057374617274cafe"))
        .isEqualTo(new SagaMessage.Start("17", bytes("cafe")));
    assertThat(read("0002313700067369676e616c0004706169640003616e6e00000002cafe"))
        .isEqualTo(new SagaMessage.Signal("17", "paid", "ann", 2, bytes("cafe")));
    assertThat(read("000231370006636c6f736564")).isEqualTo(new SagaMessage.Closed("17"));
    assertThat(read("00023137000574696d657200047061696400023432"))
        .isEqualTo(new SagaMessage.Timer("17", "paid", "42"));
  }
}
