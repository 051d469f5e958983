package com.example.bugs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.synod.junit.Simulation;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each bug is found with default settings, and the release that fixes it passes. */
@Scaled
@Large
class LibraryBugsSimulationTest {

  @Test
  void shedLockNeverRunsAJobAfterAnOutage() throws Exception {
    fails("shedlock-core-4.39.0", OutageAtFirstAttempt.class, "the job never ran");
    passes(new OutageAtFirstAttempt());
  }

  @Test
  void springUnlockThrowsWhenItRetries() throws Exception {
    fails(
        "spring-integration-jdbc-5.4.1", UnlockWithTimeouts.class, "IllegalMonitorStateException");
    try (Release fixed = new Release("spring-integration-jdbc-5.5.0")) {
      passes(fixed.create(UnlockWithTimeouts.class));
    }
  }

  @Test
  void springExpiryOfALockGoesUnnoticed() throws Exception {
    fails("spring-integration-jdbc-6.3.0", ExpiredLock.class, "the lock was lost");
    passes(new ExpiredLock());
  }

  @Test
  void failsafeRetriesAfterItsTimeout() throws Exception {
    fails("failsafe-3.2.2", TimeoutAroundRetries.class, "the retries continued");
    passes(new TimeoutAroundRetries());
  }

  @Test
  void resilience4jClosesABreakerTwice() throws Exception {
    fails("resilience4j-circuitbreaker-1.0.0", HalfOpenBreaker.class, "CLOSED to CLOSED");
    passes(new HalfOpenBreaker());
  }

  /** The later release also hangs, so the control returns its connections instead. */
  @Test
  void commonsPoolLeavesABorrowerWaiting() throws Exception {
    fails("commons-pool2-2.12.1", BrokenConnections.class, "failed: deadlock");
    passes(new BrokenConnections(false));
  }

  /** This race follows thousands of iterations of a busy loop. */
  @Test
  @Tag("soak")
  void commonsPoolStillHangsInALaterRelease() {
    fails("commons-pool2-2.13.1", new BrokenConnections(), "failed: deadlock");
  }

  private static void fails(String jar, Class<? extends Simulation.Test> scenario, String symptom)
      throws Exception {
    try (Release release = new Release(jar)) {
      fails(jar, release.create(scenario), symptom);
    }
  }

  private static void fails(String jar, Simulation.Test scenario, String symptom) {
    Throwable failure =
        catchThrowable(() -> Simulation.seeds(1000).explore(scenario.getClass(), jar, scenario));
    assertThat(failure).as(jar).isInstanceOf(AssertionError.class).hasMessageContaining(symptom);
    print(jar + ": " + failure.getMessage());
  }

  private static void passes(Simulation.Test scenario) {
    print("control: " + Simulation.seeds(Cases.of(10, 1000)).explore(scenario));
  }

  private static void print(String result) {
    if (Boolean.getBoolean("bugs.print")) {
      System.out.println(result + "\n");
    }
  }
}
