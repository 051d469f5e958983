package dev.synod.simulator.threads;

import dev.synod.simulator.LocalClock;
import dev.synod.simulator.random.Prng;
import dev.synod.simulator.threads.SimulatedThread.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * A simulated process, whose threads share a clock and crash together. A crashed process cannot be
 * restarted; create a new one instead.
 */
public final class SimulatedProcess {

  private final Scheduler scheduler;
  private final String name;
  private final Prng random;
  private final LocalClock clock = new LocalClock(0);
  private final long offset;
  private boolean crashed;
  private long pausedUntil;
  private long busyUntil;

  /** Threads that could run if the process did. */
  final List<SimulatedThread> held = new ArrayList<>();

  SimulatedProcess(
      Scheduler scheduler, String name, Prng random, long offset, long driftPerMillion) {
    this.scheduler = scheduler;
    this.name = name;
    this.random = random;
    this.offset = offset;
    clock.drift(scheduler.now(), driftPerMillion);
  }

  /** Returns the display name. */
  public String name() {
    return name;
  }

  /**
   * Returns the process's monotonic clock in nanoseconds. The origin is arbitrary, and the value
   * can overflow.
   */
  public long nanoTime() {
    enter();
    return reading();
  }

  /** Returns 64 random bits from the process's private stream. */
  public long randomLong() {
    enter();
    return random.nextLong();
  }

  /** Creates an unraised signal on which this process's threads can wait. */
  public SimulatedSignal signal() {
    return new SimulatedSignal(this);
  }

  /**
   * Starts a background virtual thread, which does not keep the run alive. This method can be
   * called from any simulated thread, from an event, or before the run.
   */
  public SimulatedThread startInBackground(String threadName, Runnable work) {
    return scheduler.start(this, threadName, Kind.VIRTUAL, work);
  }

  /** Starts a background platform thread, which runs even while the process is {@link #busy}. */
  public SimulatedThread startPlatformThread(String threadName, Runnable work) {
    return scheduler.start(this, threadName, Kind.PLATFORM, work);
  }

  /** Starts a foreground platform thread, which keeps the run alive until it finishes. */
  public SimulatedThread start(String threadName, Runnable work) {
    return scheduler.start(this, threadName, Kind.FOREGROUND, work);
  }

  /**
   * Takes over a platform thread that has not been started, as a background thread. The scheduler
   * starts it; it must call {@link SimulatedThread#begin} and {@link SimulatedThread#finish}. No
   * other thread runs during this call.
   */
  public SimulatedThread adopt(String threadName, Thread thread) {
    return scheduler.admit(
        new SimulatedThread(scheduler.started++, threadName, this, Kind.PLATFORM, thread));
  }

  /** Returns the calling thread. */
  public SimulatedThread current() {
    return scheduler.running(this);
  }

  /**
   * Yields to other threads and allows a crash of the process to take effect. Every port, including
   * a custom one, must call this method first.
   *
   * @throws ProcessCrashedError if the process has crashed
   */
  public void enter() {
    scheduler.enter(this);
  }

  /**
   * Crashes the process, unwinding all of its threads before any other thread runs. Has no effect
   * if the process has already crashed.
   *
   * @throws ProcessCrashedError if the calling thread belongs to this process
   */
  public void crash() {
    if (!crashed) {
      crashed = true;
      scheduler.crash(this);
    }
    scheduler.requireAlive();
  }

  /** Returns whether the process has crashed. */
  public boolean crashed() {
    return crashed;
  }

  /** Suspends all threads of the process until the given virtual time. */
  public void pauseUntil(long instant) {
    if (instant > scheduler.now() && instant > pausedUntil) {
      pausedUntil = instant;
      scheduler.hold(this, instant);
    }
  }

  /**
   * Suspends all threads of the process for the rest of the run. Unlike {@link #crash}, this runs
   * no {@code catch} or {@code finally} block before the run has ended. A calling thread that
   * belongs to the process continues until its next port call.
   */
  public void halt() {
    pauseUntil(Long.MAX_VALUE);
  }

  /**
   * Suspends the virtual threads of the process until the given virtual time, simulating carrier
   * threads that are saturated by CPU-bound work.
   */
  public void busyUntil(long instant) {
    if (instant > scheduler.now() && instant > busyUntil) {
      busyUntil = instant;
      scheduler.hold(this, instant);
    }
  }

  /** Returns whether the virtual threads of the process are suspended. */
  public boolean busy() {
    return scheduler.now() < busyUntil;
  }

  /** Returns whether all threads of the process are suspended. */
  public boolean paused() {
    return scheduler.now() < pausedUntil;
  }

  /** Returns the clock reading without yielding, for use by observers. */
  public long reading() {
    return offset + clock.read(scheduler.now());
  }

  /**
   * Returns the virtual time at which the process's clock reaches the given reading, capped at the
   * maximum time.
   */
  public long instantOf(long reading) {
    long ahead = reading - reading();
    return ahead >= Scheduler.FAR_NANOS ? Long.MAX_VALUE : clock.instantOf(reading - offset);
  }

  Scheduler scheduler() {
    return scheduler;
  }
}
