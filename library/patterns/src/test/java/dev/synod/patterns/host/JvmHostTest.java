package dev.synod.patterns.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class JvmHostTest {

  private final JvmHost host = new JvmHost();

  private long inAMinute() {
    return host.nanoTime() + TimeUnit.MINUTES.toNanos(1);
  }

  @Test
  void aSignalRaisedBeforeTheWaitIsNotLost() throws InterruptedException {
    Host.Signal signal = host.signal();
    signal.raise();
    signal.raise();

    assertThat(signal.awaitUntil(inAMinute())).isTrue();
    assertThat(signal.awaitUntil(host.nanoTime())).as("raised twice, seen once").isFalse();
  }

  @Test
  void aSignalWakesTheOneWhoWaits() throws InterruptedException {
    Host.Signal asked = host.signal();
    Host.Signal answered = host.signal();
    Host.Task other =
        host.start(
            "other",
            () -> {
              try {
                if (asked.awaitUntil(inAMinute())) {
                  answered.raise();
                }
              } catch (InterruptedException never) {
                throw new AssertionError(never);
              }
            });

    asked.raise();

    assertThat(answered.awaitUntil(inAMinute())).isTrue();
    assertThat(other.joinUntil(inAMinute())).isTrue();
  }

  @Test
  void anInterruptEndsTheWait() throws InterruptedException {
    Host.Signal never = host.signal();
    AtomicBoolean interrupted = new AtomicBoolean();
    Host.Task waiting =
        host.start(
            "waiting",
            () -> {
              try {
                never.awaitUntil(inAMinute());
              } catch (InterruptedException expected) {
                interrupted.set(true);
              }
            });

    waiting.interrupt();

    assertThat(waiting.joinUntil(inAMinute())).isTrue();
    assertThat(interrupted).isTrue();
  }

  @Test
  void aThreadCanInterruptItself() {
    host.current().interrupt();

    assertThatThrownBy(() -> host.signal().awaitUntil(inAMinute()))
        .isInstanceOf(InterruptedException.class);
    assertThat(Thread.currentThread().isInterrupted()).isFalse();
  }

  @Test
  void anEndedThreadCanBeJoinedAndInterrupted() throws InterruptedException {
    Host.Task task = host.start("short", () -> {});

    assertThat(task.joinUntil(inAMinute())).isTrue();
    task.interrupt();
    assertThat(task.joinUntil(host.nanoTime())).isTrue();
  }

  @Test
  void aWatchNeedsNoTurnAmongVirtualThreads() throws InterruptedException {
    AtomicReference<Thread> thread = new AtomicReference<>();

    Host.Task watch = host.startWatch("watch", () -> thread.set(Thread.currentThread()));

    assertThat(watch.joinUntil(inAMinute())).isTrue();
    assertThat(thread.get().isVirtual()).isFalse();
    assertThat(thread.get().isDaemon()).isTrue();
  }

  @Test
  void randomBitsAreNotRepeated() {
    assertThat(host.randomLong()).isNotEqualTo(host.randomLong());
  }

  @Test
  void workForLaterIsDoneAtItsTimeUnlessItIsCancelled() throws InterruptedException {
    Queue<String> done = new ConcurrentLinkedQueue<>();
    Host.Signal last = host.signal();
    long inASecond = host.nanoTime() + TimeUnit.SECONDS.toNanos(1);
    host.startAt("never", inAMinute(), () -> done.add("never"));
    host.startAt("last", inASecond, last::raise);
    Runnable cancel = host.startAt("cancelled", inASecond - 1, () -> done.add("cancelled"));
    host.startAt("first", host.nanoTime(), () -> done.add("first"));

    cancel.run();

    assertThat(last.awaitUntil(inAMinute())).isTrue();
    assertThat(host.nanoTime() - inASecond).isNotNegative();
    assertThat(done).containsExactly("first");
  }

  /** Busy virtual threads keep others from running, and a lease has to be renewed meanwhile. */
  @Test
  void workForLaterNeedsNoTurnAmongVirtualThreads() throws InterruptedException {
    AtomicReference<Thread> thread = new AtomicReference<>();
    Host.Signal done = host.signal();

    host.startAt(
        "look",
        host.nanoTime(),
        () -> {
          thread.set(Thread.currentThread());
          done.raise();
        });

    assertThat(done.awaitUntil(inAMinute())).isTrue();
    assertThat(thread.get().isVirtual()).isFalse();
  }

  /** As Maven does when a program that it ran has ended. */
  @Test
  void whatIsDueLaterIsDoneThoughSomebodyInterruptsAllThreads() throws InterruptedException {
    Host.Signal done = host.signal();
    long soon = host.nanoTime() + TimeUnit.MILLISECONDS.toNanos(100);
    host.startAt("later", soon, done::raise);

    Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("synod-timer"))
        .forEach(Thread::interrupt);

    assertThat(done.awaitUntil(inAMinute())).isTrue();
  }
}
