package dev.synod.simulator.threads;

import java.util.function.BooleanSupplier;

/**
 * The pause of a thread that has to release a JVM monitor while others run. Only {@link
 * Object#wait} does that, so the thread waits there instead of parking. It cannot return from there
 * while another simulated thread holds the monitor, so it must not be selected in that time.
 */
final class MonitorWait {

  private final Object monitor;
  private final BooleanSupplier free;

  /** Guarded by the monitor. */
  private boolean resumed;

  /** Whether the thread would be ready if the monitor were free. */
  boolean excluded;

  MonitorWait(Object monitor, BooleanSupplier free) {
    this.monitor = monitor;
    this.free = free;
  }

  boolean isFree() {
    return free.getAsBoolean();
  }

  /** Waits for {@link #resume}, and returns whether the thread was interrupted meanwhile. */
  boolean pause() {
    boolean interrupted = false;
    synchronized (monitor) {
      while (!resumed) {
        try {
          monitor.wait();
        } catch (InterruptedException later) {
          interrupted = true;
        }
      }
      resumed = false;
    }
    return interrupted;
  }

  void resume() {
    synchronized (monitor) {
      resumed = true;
      monitor.notifyAll();
    }
  }
}
