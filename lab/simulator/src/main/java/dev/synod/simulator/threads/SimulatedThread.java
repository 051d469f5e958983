package dev.synod.simulator.threads;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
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

  /** Whether its JVM thread has been started, which happens at its first turn. */
  boolean launched;

  /** Whether it runs its own code, and not the scheduler's. Only the thread itself writes this. */
  volatile boolean executing;

  @Nullable MonitorWait monitorWait;

  SimulatedThread(int number, String name, SimulatedProcess process, Kind kind, Runnable work) {
    this(
        number,
        name,
        process,
        kind,
        // Nothing of the thread that happens to start it may influence the run.
        process
            .scheduler()
            .scheduling
            .carriers()
            .builder()
            .name(process.name() + "/" + name)
            .inheritInheritableThreadLocals(false)
            .unstarted(work));
  }

  SimulatedThread(int number, String name, SimulatedProcess process, Kind kind, Thread thread) {
    this.number = number;
    this.name = process.name() + "/" + name;
    this.process = process;
    this.foreground = kind == Kind.FOREGROUND;
    this.virtual = kind == Kind.VIRTUAL;
    this.thread = thread;
  }

  /** Returns the JVM thread that executes this one. */
  public Thread jvmThread() {
    return thread;
  }

  /** Returns whether the thread runs its own code, and neither waits nor selects the next one. */
  public boolean isExecuting() {
    return executing;
  }

  /** Returns whether the thread waits, and nothing has woken it yet. */
  public boolean isWaiting() {
    return state == State.WAITING;
  }

  /** Returns whether the caller is the thread that this one's scheduler currently runs. */
  public boolean isCalledByItsRun() {
    SimulatedThread holder = process.scheduler().baton.holder();
    return holder != null && holder.thread == Thread.currentThread();
  }

  /** Begins the first turn of an {@linkplain SimulatedProcess#adopt adopted} thread. */
  public void begin() {
    process.scheduler().resumed(this);
  }

  /** Ends an adopted thread, which calls this method last, and lets the next one run. */
  public void finish() {
    process.scheduler().finish(this);
  }

  /**
   * Makes the thread, which calls this method, release a JVM monitor whenever it lets others run.
   *
   * @param free whether no other simulated thread holds the monitor; the thread runs only then
   */
  public void releaseWhileWaiting(Object monitor, BooleanSupplier free) {
    process.scheduler().roster.setMonitorWait(this, new MonitorWait(monitor, free));
  }

  /** Ends the effect of {@link #releaseWhileWaiting}. */
  public void stopReleasing() {
    process.scheduler().roster.setMonitorWait(this, null);
  }

  /** Interrupts the thread without letting another one run first. */
  public void interruptWithoutYielding() {
    process.scheduler().roster.interrupt(this);
  }

  /** Returns the interrupt status of a thread that is not running. */
  public boolean isInterrupted() {
    return interrupted || wake == Wake.INTERRUPTED;
  }

  void raiseInterrupt() {
    process.scheduler().scheduling.carriers().interrupt(thread);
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

  /** Returns whether the thread stands for a virtual thread of its process. */
  public boolean isVirtual() {
    return virtual;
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
