package com.example.bugs;

import dev.failsafe.Failsafe;
import dev.failsafe.RetryPolicy;
import dev.failsafe.Timeout;
import dev.failsafe.TimeoutExceededException;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.Simulation;
import java.time.Duration;
import java.time.Instant;

/** Failsafe: a timeout of one second must end the retries within it. */
public final class TimeoutAroundRetries implements Simulation.Test {

  @Override
  public void run(SimulatedRun run) {
    Instant start = Instant.now();
    try {
      Failsafe.with(
              Timeout.builder(Duration.ofSeconds(1)).build(),
              RetryPolicy.builder().withMaxAttempts(20).build())
          .run(() -> {
            run.sleep(Duration.ofMillis(run.random().nextInt(100, 400)));
            throw new IllegalStateException("busy");
          });
    } catch (TimeoutExceededException | IllegalStateException expected) {
      run.note("gives up");
    }
    if (Instant.now().isAfter(start.plusSeconds(2))) {
      throw new AssertionError("the retries continued after the timeout");
    }
  }
}
