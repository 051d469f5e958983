package dev.synod.simulator.threads;

import dev.synod.simulator.random.Prng;
import dev.synod.simulator.threads.SimulatedThread.State;
import dev.synod.simulator.threads.SimulatedThread.Wake;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** All threads that have not ended: ready, waiting, or ending after a crash. */
final class LiveThreads {

  private final Prng random;
  private final @Nullable Selector selector;
  private final List<SimulatedThread> alive = new ArrayList<>();
  private final List<SimulatedThread> ready = new ArrayList<>();
  private final ArrayDeque<SimulatedThread> dying = new ArrayDeque<>();
  private final List<SimulatedThread> releasing = new ArrayList<>();
  private int foreground;

  LiveThreads(Prng random, @Nullable Selector selector) {
    this.selector = selector;
    this.random = random;
  }

  void add(SimulatedThread thread) {
    foreground += thread.foreground ? 1 : 0;
    alive.add(thread);
    makeReady(thread);
  }

  boolean hasForeground() {
    return foreground > 0;
  }

  boolean hasReady() {
    return !ready.isEmpty();
  }

  void makeReady(SimulatedThread thread) {
    if (!thread.dying) {
      thread.state = State.READY;
      (thread.isHeld() ? thread.process.held : ready).add(thread);
    }
  }

  /** A ready thread, chosen by the selector or at random. */
  SimulatedThread drawReady() {
    int last = ready.size() - 1;
    int at = 0;
    if (selector != null) {
      at = ready.indexOf(selector.select(ready));
    } else if (last > 0) {
      at = (int) random.between(0, last);
    }
    SimulatedThread chosen = ready.get(at);
    ready.set(at, ready.get(last));
    ready.removeLast();
    return chosen;
  }

  /** The next thread that has to end; null if there is none. */
  @Nullable SimulatedThread pollDying() {
    for (SimulatedThread thread : dying) {
      if (thread.monitorWait == null || thread.monitorWait.isFree()) {
        dying.remove(thread);
        return thread;
      }
    }
    return null;
  }

  /** Sets or clears the monitor that the running thread releases while others run. */
  void setMonitorWait(SimulatedThread thread, @Nullable MonitorWait wait) {
    thread.monitorWait = wait;
    releasing.remove(thread);
    if (wait != null) {
      releasing.add(thread);
    }
  }

  /** Makes the threads that have released a monitor ready only while they can take it back. */
  void reviewMonitors() {
    for (int at = 0; at < releasing.size(); at++) {
      SimulatedThread thread = releasing.get(at);
      MonitorWait wait = Objects.requireNonNull(thread.monitorWait);
      if (wait.excluded && wait.isFree()) {
        wait.excluded = false;
        makeReady(thread);
      } else if (thread.state == State.READY && !wait.isFree() && ready.remove(thread)) {
        wait.excluded = true;
      }
    }
  }

  void beginWait(SimulatedThread thread, List<SimulatedThread> waiters, String what) {
    thread.state = State.WAITING;
    thread.waits++;
    thread.waiters = waiters;
    thread.waitingFor = what;
    waiters.add(thread);
  }

  /** Wakes one of the waiting threads, if there is any. */
  void callOne(List<SimulatedThread> waiters) {
    if (!waiters.isEmpty()) {
      int drawn = waiters.size() == 1 ? 0 : (int) random.between(0, waiters.size() - 1);
      wake(waiters.get(drawn), Wake.CALLED);
    }
  }

  /** A wait times out, unless it has ended. */
  void timeOut(SimulatedThread thread, long wait) {
    if (thread.state == State.WAITING && thread.waits == wait) {
      wake(thread, Wake.TIMED_OUT);
    }
  }

  void interrupt(SimulatedThread thread) {
    if (thread.state == State.WAITING && thread.interruptible) {
      wake(thread, Wake.INTERRUPTED);
    } else if (thread.state == State.RUNNING) {
      thread.raiseInterrupt();
    } else if (thread.state != State.ENDED) {
      thread.interrupted = true;
    }
  }

  private void wake(SimulatedThread thread, Wake wake) {
    leaveWaiters(thread);
    thread.wake = wake;
    makeReady(thread);
  }

  private static void leaveWaiters(SimulatedThread thread) {
    List<SimulatedThread> waiters = thread.waiters;
    if (waiters != null) {
      waiters.remove(thread);
      thread.waiters = null;
    }
  }

  void killAll() {
    List.copyOf(alive).forEach(this::kill);
  }

  void killAll(SimulatedProcess process) {
    for (SimulatedThread thread : List.copyOf(alive)) {
      if (thread.process == process) {
        kill(thread);
      }
    }
  }

  /** Ends a thread. The running one ends when it next calls a port. */
  private void kill(SimulatedThread thread) {
    if (thread.state == State.RUNNING || thread.dying) {
      return;
    }
    thread.dying = true;
    ready.remove(thread);
    thread.process.held.remove(thread);
    leaveWaiters(thread);
    if (!thread.launched) {
      ended(thread);
    } else {
      thread.state = State.READY;
      dying.add(thread);
    }
  }

  void ended(SimulatedThread thread) {
    if (thread.state != State.ENDED) {
      thread.state = State.ENDED;
      alive.remove(thread);
      foreground -= thread.foreground ? 1 : 0;
      while (!thread.joiners.isEmpty()) {
        callOne(thread.joiners);
      }
    }
  }

  void hold(SimulatedProcess process) {
    for (SimulatedThread thread : List.copyOf(ready)) {
      if (thread.process == process && thread.isHeld()) {
        ready.remove(thread);
        process.held.add(thread);
      }
    }
  }

  void release(SimulatedProcess process) {
    for (SimulatedThread thread : List.copyOf(process.held)) {
      if (!thread.isHeld()) {
        process.held.remove(thread);
        ready.add(thread);
      }
    }
  }

  /** Each thread and its state. */
  List<String> describe() {
    return alive.stream().map(SimulatedThread::describe).toList();
  }
}
