package dev.synod.patterns.idempotency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.store.Bytes;
import dev.synod.testing.Cases;
import dev.synod.testing.Scaled;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

@Scaled
class RecordCodecFuzzTest {

  private static final int RUNS = Cases.of(250, 1_000);

  private final ResultCodec<AllKinds> codec = ResultCodec.of(AllKinds.class);

  @Test
  void whatIsWrittenIsRead() {
    for (int seed = 0; seed < RUNS; seed++) {
      AllKinds written = AllKinds.of(new SplittableRandom(seed));
      assertThat(codec.decode(codec.encode(written), codec.version()))
          .as("seed %d", seed)
          .isEqualTo(written);
    }
  }

  /** A text that is cut short is no text, wherever the cut is. */
  @Test
  void whatIsCutShortIsRefused() {
    for (int seed = 0; seed < RUNS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      byte[] whole = codec.encode(AllKinds.of(random)).toArray();
      byte[] cut = Arrays.copyOf(whole, random.nextInt(whole.length));
      assertThat(isRead(seed, cut)).as("seed %d", seed).isFalse();
    }
  }

  @Test
  void whatIsBrokenIsReadOrRefusedWithOneClearError() {
    int refused = 0;
    for (int seed = 0; seed < RUNS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      byte[] bytes = codec.encode(AllKinds.of(random)).toArray();
      if (random.nextInt(3) == 0) {
        random.nextBytes(bytes);
        bytes[0] = 'r';
      } else {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      refused += isRead(seed, bytes) ? 0 : 1;
    }
    assertThat(refused).isGreaterThan(RUNS / 3);
  }

  private boolean isRead(int seed, byte[] bytes) {
    try {
      codec.decode(Bytes.of(bytes), codec.version());
      return true;
    } catch (IllegalArgumentException clear) {
      assertThat(clear)
          .as("seed %d", seed)
          .hasMessageContaining(
              clear instanceof VersionMismatchException
                  ? "does not fit this version of AllKinds: "
                  : "is corrupt: ");
      return false;
    } catch (RuntimeException other) {
      throw new AssertionError("seed " + seed, other);
    }
  }
}
