package dev.synod.spring;

import dev.synod.patterns.api.Internal;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.slf4j.Logger;

/**
 * The warnings about an application's set-up that the health indicator repeats, because a line of
 * the startup log is easily missed. They do not change the status. Thread-safe.
 */
@Internal
public final class SetupWarnings {

  private final Set<String> warnings = new CopyOnWriteArraySet<>();

  /** Logs a warning, unless it is known already, and keeps it. */
  public void add(Logger log, String warning) {
    if (warnings.add(warning)) {
      log.warn(warning);
    }
  }

  /** Returns the warnings, the oldest first. */
  public List<String> list() {
    return List.copyOf(warnings);
  }
}
