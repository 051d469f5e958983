package dev.synod.patterns.work;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.host.Host;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The setting {@code synod.strict}, which applies to the whole process. In strict mode, new work
 * gets a {@linkplain Run#id run ID}, and a loss that Synod detects is an error instead of a
 * warning.
 *
 * <p>The setting is not an option of each feature, because an application also creates queues and
 * codecs by hand. One that lacked the option would silently keep the earlier behavior.
 */
public final class StrictMode {

  /** The name of the Java system property, and of the Spring Boot property. */
  public static final String PROPERTY = "synod.strict";

  private static final AtomicInteger OPEN_SCOPES = new AtomicInteger();

  private StrictMode() {}

  /**
   * Returns whether strict mode is on.
   *
   * @throws IllegalArgumentException if the system property is neither true nor false
   */
  public static boolean isEnabled() {
    if (OPEN_SCOPES.get() > 0) {
      return true;
    }
    String value = System.getProperty(PROPERTY, "false").strip();
    if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
      throw new IllegalArgumentException(
          "the system property %s is '%s', expected true or false".formatted(PROPERTY, value));
    }
    return Boolean.parseBoolean(value);
  }

  /** Turns strict mode on until the scope is closed, which must happen at most once. */
  public static Scope enable() {
    OPEN_SCOPES.incrementAndGet();
    return OPEN_SCOPES::decrementAndGet;
  }

  /** Returns a random run ID of up to 13 letters and digits, or empty outside strict mode. */
  public static Optional<String> newRunId(Host host) {
    return isEnabled()
        ? Optional.of(Long.toUnsignedString(host.randomLong(), Character.MAX_RADIX))
        : Optional.empty();
  }
}
