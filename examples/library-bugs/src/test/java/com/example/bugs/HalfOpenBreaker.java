package com.example.bugs;

import dev.synod.junit.Network;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.Simulation;
import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.time.Duration;
import java.util.List;

/** Resilience4j: successful calls that end while the breaker is half-open must not throw. */
public final class HalfOpenBreaker implements Simulation.Test {

  @Override
  public void run(SimulatedRun run) throws InterruptedException {
    CircuitBreaker breaker =
        CircuitBreaker.of(
            "service",
            CircuitBreakerConfig.custom().permittedNumberOfCallsInHalfOpenState(1).build());
    Runnable service =
        run.remote(
            Runnable.class, () -> {}, Network.of(Duration.ofMillis(1), Duration.ofMillis(50)));
    for (String caller : List.of("a", "b", "c")) {
      run.start(
          caller,
          () -> {
            try {
              breaker.executeRunnable(service);
            } catch (CallNotPermittedException open) {
              run.note("is rejected");
            }
          });
    }
    run.sleep(Duration.ofMillis(run.random().nextInt(3)));
    breaker.transitionToOpenState();
    breaker.transitionToHalfOpenState();
  }
}
