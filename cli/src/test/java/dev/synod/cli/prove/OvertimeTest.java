package dev.synod.cli.prove;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OvertimeTest {

  private long nowNanos;
  private final Overtime overtime =
      new Overtime(new RunLength(RunLength.UNLIMITED, 60, () -> nowNanos), () -> nowNanos);

  private void finishSeedsEvery(int seconds, int untilSecond) {
    for (int second = seconds; second <= untilSecond; second += seconds) {
      advanceTo(second);
      overtime.ran();
    }
  }

  private void advanceTo(int second) {
    nowNanos = TimeUnit.SECONDS.toNanos(second);
  }

  @Test
  void runInProgressAtTheLimitMayFinish() {
    finishSeedsEvery(1, 59);
    advanceTo(62);
    assertThat(overtime.isOver()).isFalse();

    overtime.ran();

    assertThat(overtime.isOver()).isTrue();
    advanceTo(100);
    assertThat(overtime.isStalled()).isFalse();
  }

  @Test
  void runThatTakesFarLongerThanAllOthersIsReported() {
    finishSeedsEvery(1, 20);
    advanceTo(63);

    assertThat(overtime.isOver()).isTrue();
    assertThat(overtime.isStalled()).isTrue();
  }

  @Test
  void slowRunAmongSlowRunsIsDroppedWithoutAReport() {
    finishSeedsEvery(11, 55);
    advanceTo(63);

    assertThat(overtime.isOver()).isTrue();
    assertThat(overtime.isStalled()).isFalse();
  }
}
