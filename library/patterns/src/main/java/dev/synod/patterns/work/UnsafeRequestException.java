package dev.synod.patterns.work;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown instead of sending a request that could lose or repeat an effect. A retry cannot help, so
 * the task becomes a dead letter, or the saga is parked, even if the application catches this
 * exception.
 */
public final class UnsafeRequestException extends IllegalArgumentException {

  /** How the message about an expired key begins. A task's note keeps only the message. */
  public static final String EXPIRED = "The idempotency key may have expired";

  private static final long serialVersionUID = 1;

  private final @Nullable String ambiguousKey;

  private UnsafeRequestException(String message, @Nullable String ambiguousKey) {
    super(message);
    this.ambiguousKey = ambiguousKey;
  }

  /** Creates the exception for a second request that would get the key of another. */
  public static UnsafeRequestException ambiguous(String key, String message) {
    return new UnsafeRequestException(message, key);
  }

  /** Creates the exception for a retry whose key the service may have forgotten. */
  public static UnsafeRequestException expired(String service, String key, Duration lifetime) {
    return new UnsafeRequestException(
        ("%s. Look up the key %s at '%s', which keeps keys for %s. If the request has taken"
                + " effect, finish the work by hand, and cancel the task, skip the step or"
                + " complete the request. If it has not, retry: all requests are then sent again,"
                + " and the service treats them as new.")
            .formatted(EXPIRED, key, service, describe(lifetime)),
        null);
  }

  /** Returns this exception with a further sentence of advice. */
  public UnsafeRequestException withAdvice(String sentence) {
    return new UnsafeRequestException(getMessage() + " " + sentence, ambiguousKey);
  }

  /** Returns a key lifetime as it is written in a property, such as {@code 24h}. */
  public static String describe(Duration lifetime) {
    return lifetime.toString().substring(2).toLowerCase(Locale.ROOT);
  }

  /** Returns the key that two requests would have had, or empty if a key has expired. */
  public Optional<String> ambiguousKey() {
    return Optional.ofNullable(ambiguousKey);
  }
}
