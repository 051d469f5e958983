package dev.synod.junit.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.serial.Compared;
import dev.synod.junit.serial.Compared.Omission;
import java.util.List;
import org.junit.jupiter.api.Test;

class InconclusiveTrialsTest {

  private static Compared passed(Omission... omissions) {
    return new Compared(12, 2, List.of(), List.of(omissions), List.of());
  }

  @Test
  void aTrialThatCouldNotHaveFailedIsNotMade() {
    assertThat(InconclusiveTrials.of(passed(Omission.UNKNOWN_EXCLUSION), false)).isEmpty();
    assertThat(InconclusiveTrials.of(passed(Omission.NO_SUCCESS), false).orElseThrow())
        .contains("rejected");
    assertThat(InconclusiveTrials.of(passed(Omission.NOTHING_WRITTEN), false).orElseThrow())
        .contains("no compared");
    assertThat(InconclusiveTrials.of(passed(Omission.NOTHING_WRITTEN), true)).isEmpty();
    assertThat(InconclusiveTrials.of(passed(Omission.UNDECIDED), false).orElseThrow())
        .contains("not be compared");
    assertThat(InconclusiveTrials.isCutShort(passed(Omission.DEADLINE))).isTrue();
    assertThat(InconclusiveTrials.isCutShort(passed())).isFalse();
  }
}
