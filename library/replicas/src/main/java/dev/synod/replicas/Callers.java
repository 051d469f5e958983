package dev.synod.replicas;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the code that uses a connection, for a warning. */
final class Callers {

  private static final int MOST_FRAMES = 40;

  /** Classes that only pass a call on. */
  private static final Pattern FORWARDING =
      Pattern.compile(
          "(java|jdk|com\\.sun|org\\.springframework|com\\.p6spy|net\\.ttddyy|io\\.opentelemetry)"
              + "\\..*|dev\\.synod\\.replicas\\.(Routed(Connection|Metadata)|Callers)"
              + "|.*\\$(Proxy\\d|\\$SpringCGLIB).*");

  private Callers() {}

  /**
   * Returns the class that is handing out the connection, or else the nearest class that calls it.
   * The wrappers beneath that class have returned from {@code getConnection} already.
   */
  static @Nullable String ofConnection() {
    List<StackFrame> frames =
        StackWalker.getInstance()
            .walk(all ->
                all.limit(MOST_FRAMES)
                    .filter(frame -> !FORWARDING.matcher(frame.getClassName()).matches())
                    .toList());
    return frames.stream()
        .filter(frame -> frame.getMethodName().equals("getConnection"))
        .findFirst()
        .or(() -> frames.stream().findFirst())
        .map(StackFrame::getClassName)
        .orElse(null);
  }
}
