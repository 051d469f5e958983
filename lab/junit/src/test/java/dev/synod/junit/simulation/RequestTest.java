package dev.synod.junit.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.junit.Network;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RequestTest {
  private static Runnable service(SimulatedRun run, double failures) {
    Network network =
        Network.of(Duration.ZERO, Duration.ofMillis(1))
            .withFailures(failures, IllegalStateException::new);
    return run.remote(Runnable.class, () -> {}, network);
  }

  @Test
  void aFaultInAWorkerThreadLeavesTheOutcomeUnknown() {
    Simulation.seeds(10)
        .explore(run -> {
          var request =
              run.request("ann", () -> run.executor("pool").submit(service(run, 0.5)).get());
          assertThat(request.mayHaveSucceeded()).isTrue();
        });
  }

  @Test
  void requestsThatReachNothingAreAnErrorAlthoughTheSetUpDoes() {
    Simulation.Test test =
        run -> {
          service(run, 0).run();
          run.request("ann", () -> 401);
          run.join();
        };
    assertThatThrownBy(() -> Simulation.seeds(3).run(test))
        .hasMessageContaining("no request executed a statement");
  }

  @Test
  void aTestThatDoesNotWaitForItsRequestsIsToldSo() {
    assertThat(
            Simulation.seeds(3).explore(run -> run.request("ann", service(run, 0)::run)).toString())
        .contains("not checked: the final state", "run.join()");
  }
}
