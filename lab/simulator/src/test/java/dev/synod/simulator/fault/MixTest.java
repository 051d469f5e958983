package dev.synod.simulator.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.simulator.random.Prng;
import dev.synod.testing.Large;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MixTest {

  @Test
  void aMixIsReadFromText() {
    FaultMix mix = FaultMix.parse("partition, crash=80,pause");
    assertThat(mix.percent())
        .isEqualTo(Map.of(FaultKind.PARTITION, 50, FaultKind.CRASH, 80, FaultKind.PAUSE, 50));
    assertThat(mix).hasToString("partition,crash=80,pause");
    assertThat(mix.percentOf(FaultKind.LOSS)).isZero();
  }

  @Test
  void allAndNoneHaveNames() {
    assertThat(FaultMix.parse("all")).isEqualTo(FaultMix.all()).hasToString("all");
    assertThat(FaultMix.parse("none")).isEqualTo(FaultMix.none()).hasToString("none");
    assertThat(FaultMix.all().percent()).hasSize(FaultKind.values().length - 2);
  }

  @Test
  @Large
  void whatIsPrintedIsReadAsTheSame() {
    for (long seed = 0; seed < 500; seed++) {
      Prng random = new Prng(seed);
      Map<FaultKind, Integer> percent = new EnumMap<>(FaultKind.class);
      for (FaultKind kind : FaultKind.values()) {
        if (kind.isDrawn() && random.chance(500_000)) {
          percent.put(kind, (int) random.between(1, 100));
        }
      }
      FaultMix mix = new FaultMix(percent);
      assertThat(FaultMix.parse(mix.toString())).as("seed %d", seed).isEqualTo(mix);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "fire | faults: unknown fault type 'fire'; expected all, none, or any of partition,",
        "crash=0 | faults: 'crash=0': expected a percentage from 1 to 100 after '='",
        "crash=101 | faults: 'crash=101': expected a percentage",
        "crash=x | faults: 'crash=x': expected a percentage",
        "crash,crash | faults: crash is listed twice",
        "crash, | faults: unknown fault type ''",
        "torn-write | faults: unknown fault type 'torn-write'",
        "'' | faults: unknown fault type ''"
      })
  void whatIsWrongIsSaid(String text, String message) {
    assertThatThrownBy(() -> FaultMix.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(message);
  }
}
