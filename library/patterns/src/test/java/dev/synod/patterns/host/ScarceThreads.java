package dev.synod.patterns.host;

import java.util.ArrayList;
import java.util.List;

/** A host on which some threads cannot start, as in a container that limits them. */
public final class ScarceThreads implements Host {

  private final Host host;
  private final Timer timer;

  /** How many of the next threads cannot start. */
  public int missing;

  /** How many have started. */
  public int started;

  /** How often the clock was read. */
  public int readings;

  /** What was reported. */
  public final List<String> reports = new ArrayList<>();

  /** All threads of another host, until some are {@link #missing}. */
  public ScarceThreads(Host host) {
    this.host = host;
    this.timer = new Timer(this);
  }

  @Override
  public long nanoTime() {
    readings++;
    return host.nanoTime();
  }

  @Override
  public long randomLong() {
    return host.randomLong();
  }

  @Override
  public Signal signal() {
    return host.signal();
  }

  @Override
  public Task start(String name, Runnable work) {
    if (missing > 0) {
      missing--;
      throw new OutOfMemoryError("unable to create native thread");
    }
    started++;
    return host.start(name, work);
  }

  @Override
  public Runnable startAt(String name, long instant, Runnable work) {
    return timer.startAt(name, instant, work);
  }

  @Override
  public Task current() {
    return host.current();
  }

  @Override
  public void report(String what, Throwable failure) {
    reports.add(what);
  }
}
