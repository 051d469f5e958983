package dev.synod.patterns.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.saga.Travel.Trip;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ParallelStepsTest {

  private final Travel travel = new Travel();

  @Test
  void branchesRunAtTheSameTimeAndTheirResultsAreMerged() {
    travel.takes("hotel", 5);
    travel.takes("flight", 3);
    travel.host.run(() -> {
      assertThat(travel.sagas().run("1", Travel.NEW))
          .isEqualTo(new SagaOutcome.Completed<Trip>(Travel.BOOKED));
      assertThat(travel.elapsed()).isBetween(Duration.ofSeconds(5), Duration.ofSeconds(6));
    });
    assertThat(travel.effects).startsWith("hold", "flight", "hotel", "pay").hasSize(6);
  }

  @Test
  void aRefusalIsCompensatedOnlyAfterTheOtherBranchHasReturned() {
    travel.takes("hotel", 5);
    travel.refuses("flight");
    travel.host.run(() ->
        assertThat(travel.sagas().run("1", Travel.NEW))
            .isEqualTo(
                new SagaOutcome.Compensated<>(new Trip("trip/1/hotel", "", ""), "flight: no")));
    assertThat(travel.effects).containsExactly("hold", "hotel", "-hotel", "-hold");
    assertThat(travel.calls).contains("-flight");
    assertThat(travel.inputs.get("-hotel")).containsExactly(new Trip("trip/1/hotel", "", ""));
  }
}
