package dev.synod.simulator;

import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.Timer;
import dev.synod.simulator.random.Prng;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The timers of a node, and its clock. */
final class NodeTimers {

  private static final long GREATEST_OFFSET_NANOS = 1_000_000_000_000L;

  private final World world;
  private final int node;
  private final Prng random;
  private final LocalClock clock;
  private final TimerSet timers = new TimerSet();
  private Event.@Nullable Fired[] fired = new Event.Fired[0];

  NodeTimers(World world, int node, Prng random) {
    this.world = world;
    this.node = node;
    this.random = random.split("timers");
    clock = new LocalClock(random.split("clock").between(0, GREATEST_OFFSET_NANOS));
  }

  /** The clock's reading now. */
  long clockNanos() {
    return clock.read(world.now());
  }

  /** Sets a timer to a random span within its range. */
  void set(Effect.SetTimer effect) {
    int timer = effect.timer().ordinal();
    if (timer >= fired.length) {
      fired = Arrays.copyOf(fired, timer + 1);
      timers.reserve(timer + 1);
    }
    if (fired[timer] == null) {
      fired[timer] = new Event.Fired(effect.timer());
    }
    long span = random.between(effect.minimumNanos(), effect.maximumNanos());
    aim(timer, clockNanos() + span);
  }

  private void aim(int timer, long deadline) {
    long instant = Math.max(world.now(), clock.instantOf(deadline));
    if (timers.set(timer, deadline, instant)) {
      world.schedule(instant, EventKind.TIMER.of(node, timer), timers.version(timer));
    }
  }

  void cancel(Timer timer) {
    if (timer.ordinal() < timers.count()) {
      timers.cancel(timer.ordinal());
    }
  }

  /** Cancels all timers. */
  void clear() {
    timers.clear();
  }

  /** A timer event is due. Returns whether the timer expires now: it may have been set again. */
  boolean runsOut(int timer, int version) {
    if (!timers.take(timer, version)) {
      return false;
    }
    if (clockNanos() < timers.deadline(timer)) {
      aim(timer, timers.deadline(timer));
      return false;
    }
    return true;
  }

  /**
   * Takes a timer that ran out.
   *
   * @return null if it was moved or cancelled while the process did not run
   */
  @Nullable Event take(int timer) {
    long deadline = timers.deadline(timer);
    if (deadline == TimerSet.NEVER || clockNanos() < deadline) {
      return null;
    }
    timers.cancel(timer);
    return fired[timer];
  }

  /** Changes the clock, and moves the timers accordingly. */
  void adjustClock(Consumer<LocalClock> adjustment) {
    adjustment.accept(clock);
    for (int timer = 0; timer < timers.count(); timer++) {
      if (timers.deadline(timer) != TimerSet.NEVER) {
        aim(timer, timers.deadline(timer));
      }
    }
  }

  /** Ends the clock's drift. */
  void trueClock() {
    if (clock.drifts()) {
      adjustClock(running -> running.drift(world.now(), 0));
    }
  }
}
