package dev.synod.patterns.call;

import dev.synod.patterns.host.Host;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * The state of an attempt that a thread is making, with its deadline. A thread has one for each
 * level of nested calls, and reuses them. The thread writes it; {@link Deadlines} reads it from
 * another thread.
 */
final class AttemptFrame {

  /** How many calls a thread counts locally before it adds them to the {@link RecentCalls}. */
  private static final int BATCH = 64;

  // The two lowest bits of "turn" are the state; the other bits count the attempts in this frame.
  private static final int STATE = 3;
  private static final int IDLE = 0;
  private static final int ACTIVE = 1;
  private static final int HELD = 2;
  private static final int INTERRUPTED = 3;

  private static final VarHandle TURN = turnHandle();

  /** The admission of the running attempt, if the call has a limit. Only its own thread uses it. */
  @Nullable Permit permit;

  private volatile long turn;
  private long start;
  private long due;
  private long interrupted;
  private RecentCalls recentCalls = RecentCalls.NONE;
  private int uncounted;

  private static VarHandle turnHandle() {
    try {
      return MethodHandles.lookup().findVarHandle(AttemptFrame.class, "turn", long.class);
    } catch (ReflectiveOperationException impossible) {
      throw new ExceptionInInitializerError(impossible);
    }
  }

  // ---- called by the thread that makes the attempt

  /** Begins an attempt. */
  void begin(long now, long timeoutNanos) {
    start = now;
    due = now + timeoutNanos;
    TURN.setRelease(this, turn + ACTIVE);
  }

  /**
   * Ends the attempt. The watch thread does not interrupt it afterwards.
   *
   * @return whether the watch thread had interrupted it; the interrupt status is cleared then
   */
  boolean end(Host host) {
    long now = turn;
    boolean undisturbed = (now & STATE) == ACTIVE && TURN.compareAndSet(this, now, now + STATE);
    return !undisturbed && endHeld(host);
  }

  private boolean endHeld(Host host) {
    while (true) {
      long now = turn;
      switch ((int) (now & STATE)) {
        case ACTIVE -> {
          if (TURN.compareAndSet(this, now, now + STATE)) {
            return false;
          }
        }
        case INTERRUPTED -> {
          TURN.setRelease(this, now + 1);
          clearInterrupt(host);
          return true;
        }
        default -> host.nanoTime(); // spins while held; the call lets a simulation switch threads
      }
    }
  }

  private static void clearInterrupt(Host host) {
    try {
      host.throwIfInterrupted();
    } catch (InterruptedException ofTheDeadline) {
      // The result of end() reports the interrupt.
    }
  }

  /** Counts a call, mostly without access to shared memory. */
  void count(RecentCalls of) {
    if (recentCalls != of) {
      flush();
      recentCalls = of;
    }
    if (++uncounted == BATCH) {
      flush();
    }
  }

  /** Adds the locally counted calls to the recent calls; false if there are none. */
  boolean flush() {
    if (uncounted == 0) {
      return false;
    }
    recentCalls.called(uncounted);
    uncounted = 0;
    return true;
  }

  long start() {
    return start;
  }

  long due() {
    return due;
  }

  /** The instant of the last attempt's interrupt; valid only if {@link #end} returned true. */
  long interrupted() {
    return interrupted;
  }

  // ---- called by the watch thread

  /** The value of {@code turn} if an attempt is running and was not interrupted; otherwise 0. */
  long activeTurn() {
    long now = turn;
    return (now & STATE) == ACTIVE ? now : 0;
  }

  boolean isIdle() {
    return (turn & STATE) == IDLE;
  }

  /** Briefly keeps the attempt from ending; returns false if it has already ended. */
  boolean hold(long active) {
    return TURN.compareAndSet(this, active, active + HELD - ACTIVE);
  }

  /** Releases a held attempt. */
  void release(long active) {
    TURN.setRelease(this, active);
  }

  /** Releases a held attempt, and extends its deadline. */
  void release(long active, long moreNanos) {
    start += moreNanos;
    due += moreNanos;
    release(active);
  }

  /** Interrupts a held attempt. */
  void interrupt(long active, Host.Task task, long now) {
    interrupted = now;
    task.interrupt();
    TURN.setRelease(this, active + INTERRUPTED - ACTIVE);
  }
}
