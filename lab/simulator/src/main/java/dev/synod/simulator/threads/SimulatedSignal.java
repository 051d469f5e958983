package dev.synod.simulator.threads;

import java.util.ArrayList;
import java.util.List;

/**
 * An auto-reset signal between threads. Raising it wakes one waiting thread, which lowers it again.
 * If no thread is waiting, the next wait returns immediately; multiple raises do not accumulate.
 * The seed determines which waiter wakes, and another thread can lower the signal first.
 */
public final class SimulatedSignal {

  private final SimulatedProcess process;
  private final List<SimulatedThread> waiters = new ArrayList<>();
  private boolean raised;

  SimulatedSignal(SimulatedProcess process) {
    this.process = process;
  }

  /** Raises the signal. This method can be called from any simulated thread or from an event. */
  public void raise() {
    process.scheduler().enterFromAnywhere();
    raiseWithoutYielding();
  }

  /** Raises the signal without letting another thread run first. */
  public void raiseWithoutYielding() {
    raised = true;
    process.scheduler().callOne(waiters);
  }

  /**
   * Waits until the signal is raised or the deadline passes, and lowers the signal. The calling
   * thread must belong to the process that created the signal.
   *
   * @param deadline the deadline on the process's clock; if it has passed, the method does not wait
   * @return whether the signal was raised
   * @throws InterruptedException if the thread is interrupted; its interrupt status is cleared
   */
  public boolean awaitUntil(long deadline) throws InterruptedException {
    process.enter();
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    while (!raised && deadline - process.reading() > 0) {
      process.scheduler().await(waiters, "a signal", process, deadline);
    }
    return lower();
  }

  /** Waits uninterruptibly until the signal is raised or the deadline passes. */
  public boolean awaitUninterruptiblyUntil(long deadline) {
    process.enter();
    while (!raised && deadline - process.reading() > 0) {
      process.scheduler().awaitUninterruptibly(waiters, "a response", process, deadline);
    }
    return lower();
  }

  private boolean lower() {
    boolean was = raised;
    raised = false;
    return was;
  }
}
