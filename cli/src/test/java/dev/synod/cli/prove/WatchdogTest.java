package dev.synod.cli.prove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Guarantee;
import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.Family;
import dev.synod.core.protocol.Invariants;
import dev.synod.core.protocol.Node;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Protocol;
import dev.synod.prover.run.Run;
import dev.synod.prover.scenario.Scenario;
import dev.synod.prover.scenario.SwarmScenario;
import dev.synod.simulator.fault.FaultMix;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WatchdogTest {

  private final Watchdog watchdog = new Watchdog(() -> false, Duration.ofMillis(200));
  private final CountDownLatch released = new CountDownLatch(1);

  /** A protocol whose nodes do this in each step. */
  private record Stuck(Runnable step) implements Family, Protocol, Node {
    @Override
    public String name() {
      return "stuck";
    }

    @Override
    public List<String> milestones() {
      return List.of();
    }

    @Override
    public Protocol configure(Deployment deployment, Choices choices) {
      return this;
    }

    @Override
    public List<Guarantee> guarantees() {
      return List.of(Consistency.LINEARIZABLE);
    }

    @Override
    public Node create(NodeId self) {
      return this;
    }

    @Override
    public Invariants invariants() {
      return (self, node, event) -> null;
    }

    @Override
    public void on(long nowNanos, Event event, Consumer<? super Effect> effects) {
      step.run();
    }

    @Override
    public String summary() {
      return "stuck";
    }
  }

  @AfterEach
  void release() {
    released.countDown();
  }

  private void computes() {
    while (released.getCount() > 0) {
      Thread.onSpinWait();
    }
  }

  private void waits() {
    try {
      released.await();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private void assertHangsIn(String method, Runnable step) {
    Scenario scenario =
        watchdog.watched(new SwarmScenario(new Stuck(step), 1, FaultMix.parse("none")));

    assertThatThrownBy(
            () -> watchdog.await(() -> Optional.ofNullable(Run.of(scenario.spec(7), watchdog))))
        .isInstanceOfSatisfying(
            Watchdog.HangException.class,
            hang -> {
              assertThat(hang.seed()).isEqualTo(7);
              assertThat(hang.getStackTrace())
                  .extracting(StackTraceElement::getMethodName)
                  .containsSubsequence(method, "on");
            });
    assertThat(watchdog.getAsBoolean()).as("other runs stop").isTrue();
  }

  @Test
  @Large
  void stepThatComputesForEverIsShownWithItsStack() {
    assertHangsIn("computes", this::computes);
  }

  @Test
  void stepThatWaitsForEverIsShownWithItsStack() {
    assertHangsIn("waits", this::waits);
  }
}
