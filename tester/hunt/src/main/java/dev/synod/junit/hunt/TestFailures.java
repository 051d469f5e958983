package dev.synod.junit.hunt;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the cause of a failed test. This class is thread-safe. */
final class TestFailures {
  /** Spring names a context in both messages, with the identity and the class of each test. */
  private static final Pattern CONTEXT =
      Pattern.compile(
          "(?s)(Failed to load ApplicationContext|ApplicationContext failure threshold).*?"
              + "testClass = [^,]*(.*?)contextCustomizers");

  private final Map<String, Throwable> ofContexts = new ConcurrentHashMap<>();

  /** Spring does not start a failed context again, so its later tests get the first failure. */
  Throwable original(Throwable failure) {
    for (Throwable cause :
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(5).toList()) {
      Matcher named = CONTEXT.matcher(String.valueOf(cause.getMessage()));
      if (named.lookingAt()) {
        return ofContexts.merge(
            named.group(2), failure, (first, again) -> cause.getCause() == null ? first : again);
      }
    }
    return failure;
  }
}
