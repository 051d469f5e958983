package dev.synod.simulator.threads;

import dev.synod.simulator.EventQueue;
import dev.synod.simulator.random.Prng;
import dev.synod.simulator.threads.SimulatedThread.Kind;
import dev.synod.simulator.threads.SimulatedThread.State;
import dev.synod.simulator.threads.SimulatedThread.Wake;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs the threads of simulated processes one at a time, in virtual time. An external thread calls
 * {@link #run} once. All other methods must be called from simulated threads, from events, or
 * before the run.
 */
public final class Scheduler {

  /** Waits until later than this never end. It is half an hour before the last possible event. */
  static final long FAR_NANOS = EventQueue.LAST_INSTANT - 1_800_000_000_000L;

  private static final int TIMER = 0;
  private static final int ACTION = 1;
  private static final int MOST_CALLS_AFTER_CRASH = 10_000;
  private static final long GOLDEN = 0x9E3779B97F4A7C15L;

  private final Prng random;
  private final Prng processes;
  private final RunLimits limits;
  final Scheduling scheduling;
  private final EventQueue events = new EventQueue(64);
  final LiveThreads roster;
  private final Watchdog watchdog;
  final Baton baton;

  private volatile @Nullable Outcome outcome;

  /** For the watchdog, which runs in a thread of its own. */
  private volatile long stepsSeen;

  /** Whether the next thread is being chosen, or none has run yet. */
  private boolean choosing = true;

  private long steps;
  int started;
  private long now;
  private long hash;

  /** Creates a scheduler with no processes. */
  public Scheduler(long seed, RunLimits limits) {
    this(seed, limits, Scheduling.RANDOM);
  }

  /** Creates a scheduler with no processes, which selects and runs threads as specified. */
  public Scheduler(long seed, RunLimits limits, Scheduling scheduling) {
    this.scheduling = scheduling;
    baton = new Baton(scheduling.carriers());
    Prng all = new Prng(seed);
    random = all.split("schedule");
    processes = all.split("processes");
    roster = new LiveThreads(random, scheduling.selector());
    this.limits = limits;
    watchdog = new Watchdog(this, limits.looks());
  }

  /**
   * Creates a process.
   *
   * @param name a unique name, which determines the process's random stream
   * @param offset the clock reading at the start of the run
   * @param driftPerMillion the clock drift in parts per million, greater than -1,000,000
   */
  public SimulatedProcess process(String name, long offset, long driftPerMillion) {
    return new SimulatedProcess(this, name, processes.split(name), offset, driftPerMillion);
  }

  /**
   * Returns the virtual time in nanoseconds since the start of the run. Simulated code must use its
   * process's clock instead.
   */
  public long now() {
    return now;
  }

  /** Schedules an action for the given virtual time, or immediately if that time has passed. */
  public void at(long instant, Runnable action) {
    events.add(Math.max(now, instant), ACTION, 0, action);
  }

  /** Adds a value, such as a response, to the trace hash. */
  public void mark(long what) {
    hash = Prng.mix(hash + GOLDEN + what);
  }

  /** Returns a hash of the thread schedule and all marked values. */
  public long traceHash() {
    return hash;
  }

  /** Returns the number of port calls and events. */
  public long steps() {
    return steps;
  }

  /** Returns whether the run has ended, although its threads may still be unwinding. */
  public boolean hasEnded() {
    return outcome != null;
  }

  /** Suspends or resumes the watchdog, so that the running thread can wait for a real server. */
  public void watch(boolean enabled) {
    watchdog.enabled = enabled;
  }

  /** Stops the run and all of its threads. Only the first reason is retained. */
  public void stop(String reason) {
    end(new Outcome.Stopped(reason));
    requireAlive();
  }

  /**
   * Runs until all foreground threads finish or the run is stopped. No threads remain afterward,
   * except one that was reported as blocked and ignores its interrupt.
   */
  public Outcome run() {
    baton.begin();
    baton.passTo(choose());
    baton.awaitEnd(watchdog, () -> stepsSeen);
    Outcome result = outcome;
    return result == null ? new Outcome.Ended() : result;
  }

  // ---- threads

  SimulatedThread start(SimulatedProcess process, String name, Kind kind, Runnable work) {
    enterFromAnywhere();
    SimulatedThread[] self = new SimulatedThread[1];
    SimulatedThread thread =
        new SimulatedThread(started++, name, process, kind, () -> live(self[0], work));
    self[0] = thread;
    return admit(thread);
  }

  SimulatedThread admit(SimulatedThread thread) {
    if (thread.process.crashed() || outcome != null) {
      thread.state = State.ENDED;
    } else {
      roster.add(thread);
    }
    return thread;
  }

  private void live(SimulatedThread me, Runnable work) {
    try {
      resumed(me);
      work.run();
    } catch (ProcessCrashedError crashed) {
      // It has been unwound.
    } catch (Throwable failure) { // any failure ends the run, and the next thread must resume
      if (baton.holder() == me) {
        end(new Outcome.Threw(me.name, failure));
      }
    }
    finish(me);
  }

  void finish(SimulatedThread me) {
    me.executing = false;
    if (baton.holder() == me) {
      roster.ended(me);
      baton.passTo(choose());
    }
  }

  void interrupt(SimulatedThread thread) {
    enterFromAnywhere();
    roster.interrupt(thread);
  }

  // ---- ports

  /** The simulated thread that calls. It has to belong to this process. */
  SimulatedThread running(SimulatedProcess process) {
    SimulatedThread me = baton.holder();
    if (me == null || Thread.currentThread() != me.thread) {
      throw new IllegalStateException(
          Thread.currentThread().getName()
              + " is not the thread that this scheduler is currently running");
    }
    if (me.process != process) {
      throw new IllegalStateException(
          "%s called a port that belongs to %s".formatted(me.name, process.name()));
    }
    return me;
  }

  /** Lets any other thread run before the caller continues. */
  void enter(SimulatedProcess process) {
    preempt(running(process));
  }

  /** The same, for calls that may also come from events or before the run. */
  void enterFromAnywhere() {
    SimulatedThread me = baton.holder();
    if (!choosing && me != null) {
      preempt(running(me.process));
    }
  }

  private void preempt(SimulatedThread me) {
    requireAlive(me);
    roster.makeReady(me);
    switchThread(me);
  }

  void requireAlive() {
    SimulatedThread me = baton.holder();
    if (!choosing && me != null && me.thread == Thread.currentThread()) {
      requireAlive(me);
    }
  }

  private void requireAlive(SimulatedThread me) {
    if (!me.process.crashed() && outcome == null) {
      return;
    }
    if (++me.callsAfterCrash > MOST_CALLS_AFTER_CRASH) {
      end(new Outcome.Blocked(me.name, Watchdog.stack(me.thread)));
      finish(me);
      while (true) { // the thread catches every error, so only parking stops it
        LockSupport.park(this);
      }
    }
    throw new ProcessCrashedError(
        me.process.crashed() ? me.process.name() + " has crashed" : "the simulated run has ended");
  }

  void await(List<SimulatedThread> waiters, String what, SimulatedProcess process, long deadline)
      throws InterruptedException {
    SimulatedThread me = running(process);
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    me.interruptible = true;
    block(me, waiters, what, process.instantOf(deadline));
    if (me.wake == Wake.INTERRUPTED) {
      me.wake = Wake.CALLED;
      throw new InterruptedException();
    }
  }

  void awaitUninterruptibly(
      List<SimulatedThread> waiters, String what, SimulatedProcess process, long deadline) {
    SimulatedThread me = running(process);
    me.interruptible = false;
    block(me, waiters, what, process.instantOf(deadline));
  }

  private void block(SimulatedThread me, List<SimulatedThread> waiters, String what, long instant) {
    requireAlive(me);
    roster.beginWait(me, waiters, what);
    if (instant <= EventQueue.LAST_INSTANT) {
      events.add(Math.max(now, instant), TIMER, me.waits, me);
    }
    switchThread(me);
  }

  void callOne(List<SimulatedThread> waiters) {
    roster.callOne(waiters);
  }

  void crash(SimulatedProcess process) {
    roster.killAll(process);
  }

  /** Holds the threads of a process that must not run until an instant. */
  void hold(SimulatedProcess process, long instant) {
    roster.hold(process);
    if (instant != Long.MAX_VALUE) {
      at(instant, () -> roster.release(process));
    }
  }

  // ---- the end

  private void end(Outcome how) {
    if (outcome == null) {
      outcome = how;
      roster.killAll();
    }
  }

  /** Ends the run because a thread is blocked. Called by the watchdog. */
  void endBlocked(SimulatedThread blocked, List<String> stack) {
    end(new Outcome.Blocked(blocked.name, stack));
  }

  /** Continues without a thread that ignores its interrupt. */
  void abandon(SimulatedThread blocked) {
    roster.ended(blocked);
    baton.passTo(choose());
  }

  // ---- switches between threads

  private void switchThread(SimulatedThread me) {
    me.executing = false;
    SimulatedThread next = choose();
    if (next != me) {
      baton.passAndWait(me, next);
    }
    resumed(me);
  }

  void resumed(SimulatedThread me) {
    me.executing = true;
    choosing = false;
    me.state = State.RUNNING;
    if (me.interrupted) {
      me.interrupted = false;
      me.raiseInterrupt();
    }
    requireAlive(me);
  }

  /** The next thread to run; null if there is none. */
  private @Nullable SimulatedThread choose() {
    choosing = true;
    if (roster.hasReady() && limits.stepNanos() > 0) {
      // A selector's decisions alone determine its run, so its steps take equally long.
      boolean drawn = scheduling.selector() == null;
      now += drawn ? random.between(0, limits.stepNanos()) : limits.stepNanos() / 2;
    }
    while (true) {
      count();
      while (outcome == null && events.pollUntil(now)) {
        happen();
      }
      if (!roster.hasForeground()) {
        end(new Outcome.Ended());
      }
      SimulatedThread dying = roster.pollDying();
      if (dying != null || outcome != null) {
        return dying;
      }
      roster.reviewMonitors();
      if (roster.hasReady()) {
        SimulatedThread chosen = roster.drawReady();
        hash = Prng.mix(hash + GOLDEN * (now + 1) + chosen.number);
        return chosen;
      }
      goOn();
    }
  }

  private void count() {
    stepsSeen = ++steps;
    if (steps > limits.steps()) {
      end(new Outcome.OutOfSteps(roster.describe()));
    }
    if (now > limits.nanos()) {
      end(new Outcome.OutOfTime(roster.describe()));
    }
  }

  /** No thread is ready: advances the virtual time. */
  private void goOn() {
    if (events.pollUntil(limits.nanos())) {
      now = Math.max(now, events.at());
      happen();
    } else if (events.size() == 0) {
      scheduling.carriers().beforeDeadlock();
      end(new Outcome.Deadlocked(roster.describe()));
    } else {
      end(new Outcome.OutOfTime(roster.describe()));
    }
  }

  private void happen() {
    Object payload = events.payload();
    if (events.what() == TIMER && payload instanceof SimulatedThread thread) {
      roster.timeOut(thread, events.number());
    } else if (payload instanceof Runnable action) {
      try {
        action.run();
      } catch (RuntimeException broken) {
        end(new Outcome.Threw("an event at " + now + " ns", broken));
      }
    }
  }
}
