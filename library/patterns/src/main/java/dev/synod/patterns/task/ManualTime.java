package dev.synod.patterns.task;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.work.Mutex;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The time of {@link TestTasks}: the host's time, plus what the test has skipped. Sagas use it for
 * the delays that are not stored as tasks. This class is thread-safe.
 */
@Internal
public final class ManualTime {
  private final Host host;
  private final Mutex mutex = new Mutex();
  private final List<Timer> timers = new ArrayList<>();
  private final List<TestTasks.Attempt> failures = new ArrayList<>();
  private final List<Participant> participants = new CopyOnWriteArrayList<>();
  private volatile Duration skipped = Duration.ZERO;

  /** Work that tasks start in other threads, and that outlives their handlers. */
  public interface Participant {
    /** Returns whether a thread is working, and not merely waiting for a timer. */
    boolean isBusy();

    /** Discards what the test has started. */
    void reset() throws InterruptedException;
  }

  /** The action of a timer. It runs in the test's thread. */
  @FunctionalInterface
  public interface Alarm {
    /** Starts the work, without waiting for it. */
    void ring() throws InterruptedException;
  }

  private record Timer(long at, Alarm alarm, Runnable discard) {}

  /** Creates a time that equals the host's. */
  public ManualTime(Host host) {
    this.host = host;
  }

  /** Returns the time of day. */
  public Instant now() {
    return host.timeOfDay().orElse(Instant.EPOCH).plus(skipped);
  }

  /** Returns a clock that is ahead of the given one by the skipped time. */
  public Clock following(Clock base) {
    return new Following(this, Optional.of(base), base.getZone());
  }

  /** Makes the test wait for a participant, and reset it. */
  public void join(Participant participant) {
    participants.add(participant);
  }

  /**
   * Sets a timer.
   *
   * @param discard runs instead of the alarm if the test ends first
   */
  public void after(Duration delay, Alarm alarm, Runnable discard) {
    Timer timer = new Timer(nanoTime() + delay.toNanos(), alarm, discard);
    mutex.locked(() -> timers.add(timer));
  }

  /** Tells the test that a saga's step has failed. */
  public void stepFailed(String queue, String id, String step, int attempt, Throwable failure) {
    TestTasks.Attempt failed =
        new TestTasks.Attempt(
            queue,
            id,
            Optional.of(step),
            attempt,
            now(),
            TestTasks.Outcome.FAILED,
            Optional.of(failure));
    mutex.locked(() -> failures.add(failed));
  }

  Clock clock() {
    return new Following(this, Optional.empty(), ZoneOffset.UTC);
  }

  long nanoTime() {
    return host.nanoTime() + skipped.toNanos();
  }

  Duration skipped() {
    return skipped;
  }

  void skip(Duration time) {
    skipped = skipped.plus(time);
  }

  boolean isBusy() {
    return participants.stream().anyMatch(Participant::isBusy);
  }

  /** Removes the earliest timer if it is due, and returns its alarm. */
  Optional<Alarm> takeDue() {
    long now = nanoTime();
    return mutex.locked(() -> {
      Optional<Timer> due = earliest(now).filter(timer -> timer.at() - now <= 0);
      due.ifPresent(timers::remove);
      return due.map(Timer::alarm);
    });
  }

  Optional<Duration> untilNextTimer() {
    long now = nanoTime();
    return mutex.locked(() -> earliest(now)).map(timer -> Duration.ofNanos(timer.at() - now));
  }

  private Optional<Timer> earliest(long now) {
    return timers.stream().min(Comparator.comparingLong(timer -> timer.at() - now));
  }

  List<TestTasks.Attempt> takeFailures() {
    return takeAll(failures);
  }

  void discardTimers() {
    takeAll(timers).forEach(timer -> timer.discard().run());
  }

  private <E> List<E> takeAll(List<E> list) {
    return mutex.locked(() -> {
      List<E> taken = List.copyOf(list);
      list.clear();
      return taken;
    });
  }

  void reset() throws InterruptedException {
    skipped = Duration.ZERO;
    takeFailures();
    for (Participant participant : participants) {
      participant.reset();
    }
  }

  private static final class Following extends Clock {
    private final ManualTime time;
    private final Optional<Clock> base;
    private final ZoneId zone;

    Following(ManualTime time, Optional<Clock> base, ZoneId zone) {
      this.time = time;
      this.base = base;
      this.zone = zone;
    }

    @Override
    public Instant instant() {
      return base.map(clock -> clock.instant().plus(time.skipped)).orElseGet(time::now);
    }

    @Override
    public ZoneId getZone() {
      return zone;
    }

    @Override
    public Clock withZone(ZoneId other) {
      return new Following(time, base, other);
    }
  }
}
