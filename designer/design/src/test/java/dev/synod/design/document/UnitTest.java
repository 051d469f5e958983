package dev.synod.design.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ms              | 100ms      | 100
          ms              | 1.5 s      | 1500
          ms              | 2 minutes  | 120000
          ms              | 100 MS     | 100
          seconds         | 1h         | 3600
          seconds         | 500ms      | 0.5
          seconds         | 30         | 30
          minutes         | 1h         | 60
          minutes         | 5          | 5
          gigabytes       | 1,500      | 1500
          share           | 99.99%     | 0.9999
          share           | 99,95 %    | 0.9995
          share           | 99,999 %   | 0.99999
          ms              | 1.250      | 1.25
          ms              | 0,125      | 0.125
          ms              | 1,2505     | 1.2505
          ms              | 1,250.5 ms | 1250.5
          ms              | 1.250,5 ms | 1250.5
          ms              | 1,250,000  | 1250000
          per-second      | 1,500      | 1500
          per-second      | 1,500/min  | 25
          bytes           | 1,500 B    | 1500
          gigabytes       | 1,500 GB   | 1500
          per-second      | 5k         | 5000
          per-second      | 5,000      | 5000
          per-second      | 1,250,000  | 1250000
          per-second      | 1.250.000  | 1250000
          per-second      | 5_000/s    | 5000
          per-second      | 300/min    | 5
          per-second      | 86400 a day | 1
          per-second      | 2.5M       | 2500000
          per-second      | 200 rps    | 200
          bytes           | 1 kB       | 1000
          bytes           | 2KiB       | 2048
          gigabytes       | 1 GB       | 1
          gigabytes       | 1.5 TB     | 1500
          count           | 1 million  | 1000000
          dollars         | $0.20      | 0.2
          dollars         | $1.120     | 1.12
          dollars-a-month | $5,000/month | 5000
          ppm             | 200 ppm    | 200
          """)
  void aNumberMayHaveAUnitAndSeparators(String unit, String written, double value) {
    assertThat(Unit.named(unit).read(written)).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ms              | 100 MB
          ms              | fast
          per-second      | 5m
          per-second      | 5.000/s
          per-second      | 5,00,0
          per-second      | 1,2345
          count           | 5/s
          ms              | 1,250
          ms              | 12,500 ms
          seconds         | 1,250 s
          dollars         | $1,120
          ppm             | 1,500
          per-second      | 1,500k
          per-second      | 2.500M
          bytes           | 1,500 kB
          gigabytes       | 1.500
          gigabytes       | 1,500 TB
          share           | 99.99 percent of it
          dollars         | €5
          """)
  void whatSaysNoNumberOrCouldSayTwoIsRefused(String unit, String written) {
    assertThat(Unit.named(unit).read(written)).isNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ms              | 1,250       | 1.25       | 1250
          ms              | 10,000 ms   | 10 ms      | 10000 ms
          dollars         | $1,120      | $1.12      | $1120
          per-second      | 5.000       | 5          | 5000
          """)
  void bothMeaningsOfANumberAreNamed(
      String unit, String written, String decimal, String thousands) {
    assertThat(Unit.named(unit).meanings(written)).containsExactly(decimal, thousands);
  }

  /** Editors check with the pattern what the reader accepts. */
  @Test
  void thePatternForEditorsAllowsTheExamples() {
    for (String name : new String[] {"ms", "per-second", "share", "gigabytes", "dollars"}) {
      Unit unit = Unit.named(name);
      for (String example : unit.examples().split(", (?=[0-9$]+[^0-9])| or ")) {
        assertThat(example).matches(unit.jsonPattern());
        assertThat(Objects.requireNonNull(unit.read(example), example)).isPositive();
      }
    }
  }
}
