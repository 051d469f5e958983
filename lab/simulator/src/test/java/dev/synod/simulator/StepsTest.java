package dev.synod.simulator;

import static dev.synod.simulator.ScriptedProtocol.MILLI;
import static dev.synod.simulator.ScriptedProtocol.N0;
import static dev.synod.simulator.ScriptedProtocol.N1;
import static dev.synod.simulator.ScriptedProtocol.announce;
import static dev.synod.simulator.ScriptedProtocol.send;
import static dev.synod.simulator.ScriptedProtocol.timer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Large;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StepsTest {

  private static Violation violation(ScriptedProtocol.Script script) {
    World world = new ScriptedProtocol(script).world(2);
    world.runUntil(100 * MILLI);
    return Objects.requireNonNull(world.violation());
  }

  @Test
  void violationNamesTheMemberAndItsStep() {
    Violation violation =
        violation((self, event, effects) -> {
          if (self.equals(N0)) {
            effects.accept(send(N1, 1313));
          }
        });

    assertThat(violation.step()).isEqualTo("n1 received Note from n0");
  }

  @Test
  @Large
  void timersThatLetNoTimePassEnd() {
    Violation violation =
        violation((self, event, effects) -> effects.accept(timer(ScriptedProtocol.Alarm.FIRST, 0)));

    assertThat(violation.breach().guarantee()).isEqualTo(Violation.STEPS_COMPLETE);
    assertThat(violation.breach().explanation()).contains("a million steps without time advancing");
  }

  @Test
  @Large
  void loopThatEmitsEffectsEnds() {
    Violation violation =
        violation(
            (self, event, effects) -> Stream.generate(() -> announce("again")).forEach(effects));

    assertThat(violation.breach().explanation()).contains("a million effects in one step");
  }
}
