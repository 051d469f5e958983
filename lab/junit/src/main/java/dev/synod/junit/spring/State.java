package dev.synod.junit.spring;

import dev.synod.core.api.Internal;
import dev.synod.junit.jdbc.Dump;
import java.time.Instant;
import java.util.List;

/** The rows and the memory of an application at one moment of an ordinary test. */
@Internal
public final class State {

  private final Instant time;
  private final List<Dump> databases;

  State(Instant time, List<Dump> databases) {
    this.time = time;
    this.databases = databases;
  }

  /** Returns the real time of the capture. Runs start at the next full second. */
  public Instant time() {
    return time;
  }

  /** Returns the rows of each database, of which most applications have one. */
  public List<Dump> databases() {
    return databases;
  }
}
