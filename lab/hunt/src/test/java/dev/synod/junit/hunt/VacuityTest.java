package dev.synod.junit.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.serial.Compared;
import dev.synod.junit.serial.Compared.Omission;
import java.util.List;
import org.junit.jupiter.api.Test;

class VacuityTest {

  private static Compared passed(Omission... omissions) {
    return new Compared(12, 2, List.of(), List.of(omissions), List.of());
  }

  @Test
  void aTrialThatCouldNotHaveFailedIsNotMade() {
    assertThat(Vacuity.of(passed(Omission.UNKNOWN_EXCLUSION))).isEmpty();
    assertThat(Vacuity.of(passed(Omission.NO_SUCCESS)).orElseThrow()).contains("rejected");
    assertThat(Vacuity.of(passed(Omission.NOTHING_WRITTEN)).orElseThrow()).contains("no compared");
    assertThat(Vacuity.of(passed(Omission.UNDECIDED)).orElseThrow()).contains("not be compared");
    assertThat(Vacuity.isCutShort(passed(Omission.DEADLINE))).isTrue();
    assertThat(Vacuity.isCutShort(passed())).isFalse();
  }
}
