package dev.synod.rehearsal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WritesTest {

  private final Writes writes =
      new Writes(
          List.of(
              new Writes.Write(3, "b", 50),
              new Writes.Write(1, "a", 10),
              new Writes.Write(2, "a", 20)));

  @Test
  void aPauseThatHasNotEndedCounts() {
    assertThat(writes.longestPause(0, 60)).hasNanos(30);
    assertThat(writes.longestPause(0, 150)).hasNanos(100);
  }

  @Test
  void anUnacknowledgedWriteDoesNotHideALostOne() {
    assertThat(writes.missingFrom(Set.of(1L, 3L, 4L))).isEqualTo(1);
  }
}
