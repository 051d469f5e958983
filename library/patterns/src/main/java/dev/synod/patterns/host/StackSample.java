package dev.synod.patterns.host;

import dev.synod.patterns.api.Internal;
import java.util.List;
import java.util.concurrent.TimeoutException;

/**
 * Where a thread was at one moment.
 *
 * @param frames the innermost frame first; empty if the host does not know them
 */
@Internal
public record StackSample(List<StackTraceElement> frames) {
  private static final List<String> JDK = List.of("java.", "javax.", "jdk.", "sun.");

  /** Appends the innermost frame outside the JDK to a description. */
  public String locate(String what) {
    return frames.stream()
        .filter(frame -> JDK.stream().noneMatch(frame.getClassName()::startsWith))
        .findFirst()
        .map(frame -> what + ", at " + frame)
        .orElse(what);
  }

  /** Returns an exception with the thread's stack trace, for a log. */
  public TimeoutException asTimeout(String what) {
    TimeoutException timeout = new TimeoutException(locate(what));
    timeout.setStackTrace(frames.toArray(StackTraceElement[]::new));
    return timeout;
  }

  /** Returns whether the thread was in an operation of a {@code java.net.Socket}. */
  public boolean isOnSocket() {
    return frames.stream().anyMatch(frame -> frame.getClassName().startsWith("java.net.Socket"));
  }
}
