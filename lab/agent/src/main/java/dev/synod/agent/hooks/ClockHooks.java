package dev.synod.agent.hooks;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The clocks. */
public final class ClockHooks {

  private ClockHooks() {}

  /** Replaces {@link System#nanoTime}. */
  public static long nanoTime() {
    ControlledThread me = ControlledThread.current();
    if (me == null) {
      return System.nanoTime();
    }
    try {
      return me.suspend().nanoTime();
    } finally {
      me.resume();
    }
  }

  /** Replaces {@link System#currentTimeMillis}. */
  public static long currentTimeMillis() {
    Instant now = instant();
    return now == null ? System.currentTimeMillis() : now.toEpochMilli();
  }

  /** Intercepts the source of {@link Instant#now} and of the system clocks. */
  public static @Nullable Instant instant() {
    ControlledThread me = ControlledThread.current();
    if (me == null) {
      return null;
    }
    try {
      return me.suspend().instant();
    } finally {
      me.resume();
    }
  }
}
