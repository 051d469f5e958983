package dev.synod.junit.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.hunt.result.Alarm;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AttemptTest {

  private static final Attempt LATE = new Attempt.Late();

  private static Attempt made(Alarm.Certainty... certainties) {
    List<Alarm> alarms =
        Stream.of(certainties)
            .map(each ->
                new Alarm(each, Alarm.Symptom.ROWS, "", "", List.of(), "", null, List.of(), null))
            .toList();
    return new Attempt.Made(null, null, List.of(), alarms, false);
  }

  @Test
  void aTrialHasNotPassedIfItsSecondStateIsUnfinished() {
    assertThat(made().or(LATE)).isSameAs(LATE);
    assertThat(made(Alarm.Certainty.NOTE).or(LATE)).isSameAs(LATE);
  }

  @Test
  void aNoteInOneStateDoesNotHideAFindingInTheOther() {
    Attempt note = made(Alarm.Certainty.NOTE);
    Attempt finding = made(Alarm.Certainty.FINDING);

    assertThat(note.isFinal()).isFalse();
    assertThat(note.or(finding)).isSameAs(finding);
    assertThat(note.or(made())).isSameAs(note);
  }
}
