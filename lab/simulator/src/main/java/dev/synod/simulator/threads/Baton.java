package dev.synod.simulator.threads;

import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Passes the right to run between JVM threads, and back to the thread that started the run. */
final class Baton {

  /** The running thread. The previous one writes it. */
  private volatile @Nullable SimulatedThread holder;

  private final Carriers carriers;
  private volatile boolean finished;
  private @Nullable Thread driver;

  Baton(Carriers carriers) {
    this.carriers = carriers;
  }

  @Nullable SimulatedThread holder() {
    return holder;
  }

  /** Makes the calling thread the one that waits for the end of the run. */
  void begin() {
    if (driver != null) {
      throw new IllegalStateException("this scheduler has already run");
    }
    driver = Thread.currentThread();
  }

  /** Lets a thread run; null ends the run. */
  void passTo(@Nullable SimulatedThread next) {
    if (next == null) {
      finished = true;
      LockSupport.unpark(driver);
      return;
    }
    // The thread can run as soon as it is the holder, so its fields are read first.
    boolean launched = next.launched;
    MonitorWait wait = next.monitorWait;
    next.launched = true;
    holder = next;
    if (!launched) {
      carriers.start(next.thread);
    } else if (wait != null) {
      wait.resume();
    } else {
      carriers.unpark(next.thread);
    }
  }

  /** Lets another thread run, and returns when it is the caller's turn again. */
  void passAndWait(SimulatedThread me, @Nullable SimulatedThread next) {
    me.interrupted |= Thread.interrupted();
    MonitorWait wait = me.monitorWait;
    passTo(next);
    boolean interrupted = wait != null && wait.pause();
    while (holder != me) {
      LockSupport.park(this);
      interrupted |= Thread.interrupted();
    }
    me.interrupted |= interrupted;
  }

  /** Waits for the end of the run, and lets the watchdog look at it meanwhile. */
  void awaitEnd(Watchdog watchdog, LongSupplier steps) {
    boolean interrupted = false;
    while (!finished) {
      // With the status set, parking would not wait, and the watchdog would fire early.
      interrupted |= Thread.interrupted();
      LockSupport.parkNanos(this, Watchdog.LOOK_NANOS);
      if (!finished) {
        watchdog.look(holder, steps.getAsLong());
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
