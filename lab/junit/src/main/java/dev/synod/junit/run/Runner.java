package dev.synod.junit.run;

import dev.synod.junit.search.Decision;
import dev.synod.simulator.random.Prng;
import dev.synod.simulator.threads.SimulatedProcess;
import dev.synod.simulator.threads.SimulatedSignal;
import dev.synod.simulator.threads.SimulatedThread;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A thread of a run. */
public final class Runner {

  /** Who waits for a thread. */
  public enum Role {
    /** The main thread, which sets up the run and checks it. It gets no faults. */
    TEST,
    /** {@code run.join} waits for it. */
    JOINED,
    /** The run lasts until it ends. */
    FOREGROUND,
    /** It is stopped when the run ends. */
    BACKGROUND
  }

  final RunThreads threads;
  final String name;
  final Role role;
  final Node node;

  /** The incarnation of the node in which the thread started. */
  final SimulatedProcess process;

  final SimulatedSignal signal;

  /** Depends only on the thread's ancestry, so it is the same under any schedule. */
  final long id;

  /** The position among all threads of the run, in the order in which they started. */
  final int ordinal;

  final List<Runnable> whenKilled = new ArrayList<>();
  private final int[] decisions = new int[Decision.Kind.values().length];
  @Nullable SimulatedThread thread;
  @Nullable Supplier<String> waiting;
  long deadline = RunThreads.NEVER;
  String place = "";
  int children;
  int steps;
  int outside;
  int atomic;
  int unpreemptible;
  boolean atStep;
  boolean timedOut;
  boolean faulted;
  boolean killed;

  Runner(RunThreads threads, String name, Role role, Node node, long id, int ordinal) {
    this.threads = threads;
    this.name = name;
    this.role = role;
    this.node = node;
    this.process = node.incarnation();
    this.signal = process.signal();
    this.id = id;
    this.ordinal = ordinal;
  }

  /** Returns the name in the trace. */
  public String name() {
    return name;
  }

  /** Returns who waits for the thread. */
  public Role role() {
    return role;
  }

  /** Returns the process that the thread belongs to. */
  public Node node() {
    return node;
  }

  /** Returns whether its process has crashed or the run is over; it then has no more effects. */
  public boolean isKilled() {
    return killed || threads.isOver();
  }

  /** Returns whether an injected fault has made one of its operations fail. */
  public boolean hasMetFault() {
    return faulted;
  }

  /** Records that an injected fault has made one of its operations fail. */
  public void meetFault() {
    faulted = true;
  }

  /** Runs an action if the process crashes before the thread ends. The action must not wait. */
  public void onKilled(Runnable action) {
    whenKilled.add(action);
  }

  /** Interrupts the thread. */
  public void interrupt() {
    if (thread != null) {
      thread.interrupt();
    }
  }

  /** See {@link RunThreads#await}. The calling thread is this one. */
  boolean await(List<Runner> waiters, BooleanSupplier condition, long until, Supplier<String> what)
      throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    while (!condition.getAsBoolean() && threads.now() < until) {
      waiters.add(this);
      waiting = what;
      deadline = until;
      try {
        timedOut |= !signal.awaitUntil(until);
        resume(waiters);
      } catch (InterruptedException interrupted) {
        // Not a finally block: a deadlock unwinds the threads before their waits are reported.
        resume(waiters);
        throw interrupted;
      }
    }
    return condition.getAsBoolean();
  }

  private void resume(List<Runner> waiters) {
    waiters.remove(this);
    waiting = null;
    threads.scope().watch().runs(Thread.currentThread());
  }

  void awaitUninterruptibly(
      List<Runner> waiters, BooleanSupplier condition, long until, Supplier<String> what) {
    boolean interrupted = false;
    while (true) {
      try {
        await(waiters, condition, until, what);
        break;
      } catch (InterruptedException later) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** The key of this thread's next decision of a kind. */
  @SuppressWarnings("EnumOrdinal") // keys are never stored
  long nextKey(Decision.Kind kind) {
    return Prng.mix(Prng.mix(id + kind.ordinal()) + decisions[kind.ordinal()]++);
  }
}
