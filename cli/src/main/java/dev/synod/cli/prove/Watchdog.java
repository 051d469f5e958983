package dev.synod.cli.prove;

import dev.synod.prover.scenario.Scenario;
import dev.synod.simulator.World;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Notices runs that never end. A healthy run asks often whether to stop. Java cannot end a thread
 * that does not ask, so the work has a thread of its own, which the command leaves behind.
 */
final class Watchdog implements BooleanSupplier {

  /** How long a run may compute or wait without asking. */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final int LOOKS = 40;

  /** The factor by which the wait for a silent run is shorter once the time limit is exceeded. */
  private static final int HURRY = 10;

  /** A run that does not end, and where it is, down to the simulator. */
  static final class HangException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final long seed;

    private final boolean certain;

    private HangException(long seed, boolean certain, List<StackTraceElement> stack) {
      this.seed = seed;
      this.certain = certain;
      setStackTrace(stack.toArray(StackTraceElement[]::new));
    }

    long seed() {
      return seed;
    }

    /** False if the time limit ended the wait early, so that the run may only be slow. */
    boolean isCertain() {
      return certain;
    }
  }

  /** A thread that runs seeds. It writes the first two fields, the watching thread the others. */
  private static final class Runner {
    private volatile long seed;
    private volatile boolean asked;
    private long processorNanos;
    private long silentNanos;
  }

  private final BooleanSupplier stop;
  private final long patienceNanos;
  private final Map<Thread, Runner> runners = new ConcurrentHashMap<>();
  private volatile boolean givenUp;

  Watchdog(BooleanSupplier stop, Duration patience) {
    this.stop = stop;
    patienceNanos = patience.toNanos();
  }

  /** The scenario whose runs are watched. They must ask this watchdog whether to stop. */
  Scenario watched(Scenario scenario) {
    return ChangedScenario.running(
        scenario,
        "",
        seed -> {
          Runner runner = runners.computeIfAbsent(Thread.currentThread(), thread -> new Runner());
          runner.seed = seed;
          runner.asked = true;
          return scenario.spec(seed);
        });
  }

  @Override
  public boolean getAsBoolean() {
    Runner runner = runners.get(Thread.currentThread());
    if (runner != null) {
      runner.asked = true;
    }
    return givenUp || stop.getAsBoolean();
  }

  /**
   * Does work that runs watched scenarios.
   *
   * @throws HangException if a run does not end; all others are then asked to stop
   */
  <T> T await(Supplier<T> work) {
    return await(work, () -> false);
  }

  /**
   * Does work that has a time limit.
   *
   * @param late whether the limit is exceeded
   * @throws HangException if a run does not end, or does not respond soon after the limit
   */
  <T> T await(Supplier<T> work, BooleanSupplier late) {
    FutureTask<T> task = new FutureTask<>(work::get);
    Thread.ofPlatform().daemon().name("prove").start(task);
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return task.get(patienceNanos / LOOKS, TimeUnit.NANOSECONDS);
        } catch (TimeoutException busy) {
          long limitNanos = late.getAsBoolean() ? patienceNanos / HURRY : patienceNanos;
          runners.forEach((thread, runner) -> lookAt(thread, runner, limitNanos));
        } catch (InterruptedException stopped) {
          interrupted = true;
          givenUp = true;
        } catch (ExecutionException broken) {
          if (broken.getCause() instanceof Error error) {
            throw error;
          }
          throw broken.getCause() instanceof RuntimeException cause
              ? cause
              : new IllegalStateException(broken);
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** A thread that computes is charged its processor time, so a busy machine causes no alarm. */
  private void lookAt(Thread thread, Runner runner, long limitNanos) {
    if (runner.asked) {
      runner.asked = false;
      runner.processorNanos = 0;
      runner.silentNanos = 0;
      return;
    }
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    ThreadInfo info = threads.getThreadInfo(thread.threadId(), Integer.MAX_VALUE);
    if (info == null || Arrays.stream(info.getStackTrace()).noneMatch(Watchdog::isOfARun)) {
      return; // it has ended, or waits for other threads
    }
    long processor = threads.getThreadCpuTime(thread.threadId());
    if (info.getThreadState() != Thread.State.RUNNABLE || info.isInNative() || processor < 0) {
      runner.silentNanos += patienceNanos / LOOKS;
    } else if (runner.processorNanos > 0) {
      runner.silentNanos += processor - runner.processorNanos;
    }
    runner.processorNanos = processor;
    if (runner.silentNanos >= limitNanos) {
      givenUp = true;
      runners.remove(thread);
      throw new HangException(
          runner.seed,
          runner.silentNanos >= patienceNanos,
          upToTheWorld(List.of(info.getStackTrace())));
    }
  }

  /** The checker of histories has a budget of its own. */
  private static boolean isOfARun(StackTraceElement frame) {
    return frame.getClassName().equals(World.class.getName());
  }

  private static List<StackTraceElement> upToTheWorld(List<StackTraceElement> stack) {
    int above = (int) stack.stream().takeWhile(frame -> !isOfARun(frame)).count();
    return stack.subList(0, above + 1);
  }
}
