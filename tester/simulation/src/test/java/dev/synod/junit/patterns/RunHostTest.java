package dev.synod.junit.patterns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.synod.junit.SimulatedProcess;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.Simulation;
import dev.synod.patterns.call.Calls;
import dev.synod.patterns.call.DeadlineExceededException;
import dev.synod.patterns.call.Deadlines;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("agent-too")
class RunHostTest {

  private static final Simulation WITHOUT_FAULTS = Simulation.seeds(5).withFaults();
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @Test
  void timersBelongToTheirProcessAndDieWithIt() {
    Host builtOutside = new JvmHost();
    WITHOUT_FAULTS.run(run -> {
      List<String> fired = new ArrayList<>();
      long due = run.host().nanoTime() + MINUTE.toNanos();
      SimulatedProcess server =
          run.process(
              "server",
              self -> {
                int life = self.crashes();
                run.host().startAt("one", due, () -> fired.add("run.host " + life));
                builtOutside.startAt("two", due + 1_000_000, () -> fired.add("JvmHost " + life));
              });
      server.host().startAt("three", due, () -> fired.add("process.host"));
      run.host().startAt("four", due - 1_000_000, () -> fired.add("test"));
      run.join();
      server.crash();
      server.restart();
      run.sleep(MINUTE.minusSeconds(1));
      assertEquals(List.of(), fired);
      run.sleep(Duration.ofSeconds(2));
      assertEquals(List.of("test", "run.host 1", "JvmHost 1"), fired);
    });
  }

  @Test
  void threadCanBeInterruptedAndJoined() {
    WITHOUT_FAULTS.run(run -> {
      Host host = run.host();
      Host.Task waiter =
          host.start(
              "waiter",
              () ->
                  assertThrows(
                      InterruptedException.class,
                      () -> host.signal().awaitUntil(host.nanoTime() + 10 * MINUTE.toNanos())));
      assertThat(waiter.joinUntil(host.nanoTime() + MINUTE.toNanos())).isFalse();
      waiter.interrupt();
      assertTrue(waiter.joinUntil(host.nanoTime() + MINUTE.toNanos()));
      assertEquals(1, Duration.ofNanos(host.nanoTime()).toMinutes());
    });
  }

  @Test
  void warningsOfBackgroundThreadsAreInTheTrace() {
    assertThatThrownBy(() ->
            WITHOUT_FAULTS.run(run -> {
              new JvmHost().report("could not renew", new IllegalStateException());
              run.sleep(MINUTE);
              throw new AssertionError();
            }))
        .hasMessageContaining("logs could not renew: IllegalStateException");
  }

  @Test
  void closingOneClientLeavesTheStoreToTheOthers() {
    WITHOUT_FAULTS.run(run -> {
      CoordinationStore closed = run.store();
      closed.close();
      assertTrue(assertThrows(StoreException.class, () -> closed.read("key")).isClosed());
      assertTrue(run.store().read("key").isEmpty());
    });
  }

  @Test
  void callsTimeOutInVirtualTime() {
    WITHOUT_FAULTS.run(run -> {
      Calls calls = Calls.to("stock").build();
      assertThrows(Exception.class, () -> calls.once(() -> hang(run)));
      assertTrue(run.nanoTime() < 10 * MINUTE.toNanos());
    });
  }

  @Test
  void callsThatWereBuiltOutsideTheRunUseItsClock() {
    Calls calls = Calls.to("stock").build();

    WITHOUT_FAULTS.run(
        run -> assertThrows(DeadlineExceededException.class, () -> calls.once(() -> hang(run))));
  }

  @Test
  void deadlinesThatWereObtainedOutsideTheRunAreAnError() {
    Deadlines deadlines = Deadlines.ofJvm();

    assertThatThrownBy(() -> WITHOUT_FAULTS.run(run -> deadlines.within(MINUTE, () -> hang(run))))
        .hasMessageContaining("obtained outside the simulation");
  }

  private static boolean hang(SimulatedRun run) throws InterruptedException {
    run.sleep(Duration.ofHours(1));
    return true;
  }
}
