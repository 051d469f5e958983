package dev.synod.simulator.threads;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A thread of a simulated process. */
public final class SimulatedThread {

  /** What a thread is about. */
  enum State {
    NEW,
    READY,
    RUNNING,
    WAITING,
    ENDED
  }

  /** The kinds of threads. */
  enum Kind {
    /** The run lasts for it. */
    FOREGROUND,
    /** A platform thread in the background. */
    PLATFORM,
    /** A virtual thread in the background. */
    VIRTUAL
  }

  /** Why a thread that waited goes on. */
  enum Wake {
    CALLED,
    TIMED_OUT,
    INTERRUPTED
  }

  final int number;
  final String name;
  final SimulatedProcess process;
  final boolean foreground;

  /** Whether it is a virtual thread, which waits while others keep the processors busy. */
  final boolean virtual;

  final Thread thread;
  final List<SimulatedThread> joiners = new ArrayList<>();
  State state = State.NEW;
  Wake wake = Wake.CALLED;

  /** Counts its waits, so that a timer of an earlier one is known to be out of date. */
  long waits;

  /** The list that it stands in while it waits to be called; null if it waits for time alone. */
  @Nullable List<SimulatedThread> waiters;

  String waitingFor = "";
  boolean interruptible;

  /** Its interrupt status, to be set when it runs next. */
  boolean interrupted;

  /** Whether it does nothing but unwind any more. */
  boolean dying;

  /** How many ports it has called since its process crashed. */
  int callsAfterCrash;

  SimulatedThread(int number, String name, SimulatedProcess process, Kind kind, Runnable work) {
    this.number = number;
    this.name = process.name() + "/" + name;
    this.process = process;
    this.foreground = kind == Kind.FOREGROUND;
    this.virtual = kind == Kind.VIRTUAL;
    // Nothing of the thread that happens to start it may influence the run.
    boolean platform = process.scheduler().scheduling.platformThreads();
    Thread.Builder builder = platform ? Thread.ofPlatform().daemon() : Thread.ofVirtual();
    thread = builder.name(this.name).inheritInheritableThreadLocals(false).unstarted(work);
  }

  /** Interrupts the thread. Has no effect if it has finished. */
  public void interrupt() {
    process.scheduler().interrupt(this);
  }

  /**
   * Waits for the thread to finish.
   *
   * @param waiter the process of the calling thread
   * @param deadline the deadline on the waiter's clock
   * @return whether the thread has finished
   * @throws InterruptedException if the calling thread is interrupted
   */
  public boolean joinUntil(SimulatedProcess waiter, long deadline) throws InterruptedException {
    waiter.enter();
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    Scheduler scheduler = process.scheduler();
    while (state != State.ENDED && deadline - waiter.reading() > 0) {
      scheduler.await(joiners, "the end of " + name, waiter, deadline);
    }
    return state == State.ENDED;
  }

  /** Whether it must not run now, though it could. */
  boolean isHeld() {
    return process.paused() || (virtual && process.busy());
  }

  /** What it is about, for people. */
  String describe() {
    return switch (state) {
      case NEW -> name + " has not started";
      case READY -> name + " is ready" + (isHeld() ? " in a paused or busy process" : "");
      case RUNNING -> name + " is running";
      case WAITING -> name + " waits for " + waitingFor;
      case ENDED -> name + " has ended";
    };
  }
}
