package dev.synod.junit.spring;

import dev.synod.junit.run.RunThreads;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;

/**
 * Replaces a system clock that is a bean. It shows virtual time in a run, the start of virtual time
 * during the set-up of a simulated test, and real time otherwise.
 */
final class ApplicationClock extends Clock {

  private static final List<Duration> TICKS =
      List.of(
          Duration.ofNanos(1),
          Duration.ofNanos(1_000),
          Duration.ofMillis(1),
          Duration.ofSeconds(1),
          Duration.ofMinutes(1));

  private final Application application;
  private final ZoneId zone;

  private ApplicationClock(Application application, ZoneId zone) {
    this.application = application;
    this.zone = zone;
  }

  /** Returns the replacement of a system clock, and any other bean as it is. */
  static Object replace(Application application, Object bean) {
    if (bean instanceof Clock clock && clock.getClass().getPackageName().equals("java.time")) {
      for (Duration tick : TICKS) {
        if (clock.equals(Clock.tick(Clock.system(clock.getZone()), tick))) {
          return Clock.tick(new ApplicationClock(application, clock.getZone()), tick);
        }
      }
    }
    return InstantSource.system().equals(bean)
        ? new ApplicationClock(application, ZoneOffset.UTC)
        : bean;
  }

  @Override
  public Instant instant() {
    RunThreads threads = RunThreads.current();
    if (threads != null) {
      return threads.instant();
    }
    return application.isInSimulatedTest() ? RunThreads.START : Instant.now();
  }

  @Override
  public ZoneId getZone() {
    return zone;
  }

  @Override
  public Clock withZone(ZoneId other) {
    return new ApplicationClock(application, other);
  }
}
