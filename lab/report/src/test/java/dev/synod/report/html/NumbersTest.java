package dev.synod.report.html;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.testing.Large;
import org.junit.jupiter.api.Test;

class NumbersTest {

  @Test
  void millisecondsHaveThreeSignificantDigits() {
    assertThat(Numbers.millis(0.3456)).isEqualTo("0.35");
    assertThat(Numbers.millis(7.104)).isEqualTo("7.10");
    assertThat(Numbers.millis(9.996)).isEqualTo("10.0");
    assertThat(Numbers.millis(71.23)).isEqualTo("71.2");
    assertThat(Numbers.millis(99.96)).isEqualTo("100");
    assertThat(Numbers.millis(12345.6)).isEqualTo("12,346");
    assertThat(Numbers.millis(Double.NaN)).isEqualTo("–");
  }

  @Test
  void fractionBelowOneIsNotRoundedToAll() {
    assertThat(Numbers.share(1)).isEqualTo("100.0%");
    assertThat(Numbers.share(0.99734)).isEqualTo("99.73%");
    assertThat(Numbers.share(0.99991)).isEqualTo("99.9910%");
    assertThat(Numbers.share(0.99999999)).isEqualTo("< 100%");
    assertThat(Numbers.share(0)).isEqualTo("0.0%");
  }

  @Test
  @Large
  void differencesAreSigned() {
    assertThat(Numbers.difference(103, 100)).isEqualTo("+3.0%");
    assertThat(Numbers.difference(97, 100)).isEqualTo("−3.0%");
    assertThat(Numbers.difference(100.01, 100)).isEqualTo("±0.0%");
    assertThat(Numbers.difference(1, 0)).isEqualTo("–");
  }

  @Test
  void coordinatesHaveAtMostOneDecimal() {
    assertThat(Numbers.coordinate(12)).isEqualTo("12");
    assertThat(Numbers.coordinate(12.34)).isEqualTo("12.3");
    assertThat(Numbers.coordinate(-0.34)).isEqualTo("-0.3");
    assertThat(Numbers.coordinate(-7.36)).isEqualTo("-7.4");
    assertThatThrownBy(() -> Numbers.coordinate(Double.NaN))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
