package dev.synod.patterns.call;

import dev.synod.patterns.api.Internal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Helpers for deadline propagation and retries over HTTP, for use with any client or server. */
public final class HttpCalls {

  /**
   * The header that carries the client's timeout in milliseconds. Envoy also sets this header, and
   * can be configured to honor it.
   */
  public static final String TIMEOUT_HEADER = "x-envoy-expected-rq-timeout-ms";

  /**
   * The response header whose value {@code false} marks an error that a service passes on from a
   * dependency. That service has made the retries, so its callers should make none.
   */
  public static final String SHOULD_RETRY_HEADER = "Synod-Should-Retry";

  /**
   * The response header that marks the duplicate of a request that has taken effect, but whose
   * response the server no longer has. Its error status does not mean that the request has failed.
   */
  public static final String RESULT_NOT_KEPT_HEADER = "Synod-Result-Not-Kept";

  private static final Pattern MILLIS = Pattern.compile("0*[1-9][0-9]{0,17}");
  private static final Pattern SECONDS = Pattern.compile("[0-9]{1,18}");

  private HttpCalls() {}

  /** Formats the remaining time as a header value, rounded down to milliseconds and at least 1. */
  public static String writeTimeout(Duration left) {
    return Long.toString(Math.max(1, Durations.nanos("remaining time", left) / 1_000_000));
  }

  /**
   * Parses the value of the {@value #TIMEOUT_HEADER} header.
   *
   * @throws IllegalArgumentException if the value is malformed
   */
  public static Duration readTimeout(String value) {
    if (!MILLIS.matcher(value).matches()) {
      throw new IllegalArgumentException(
          "invalid %s header '%s': expected a positive number of milliseconds"
              .formatted(TIMEOUT_HEADER, value));
    }
    return Duration.ofMillis(Long.parseLong(value));
  }

  /**
   * Throws {@link UnavailableException} if the status is 429, 502, 503 or 504, so that the call is
   * retried. The retry honors the {@code Retry-After} header if present.
   *
   * <p>In an attempt of {@link Calls#keyed}, this method also throws for a client error that leaves
   * the outcome of an earlier request with the key unknown, such as 409. Call it in the attempt's
   * thread. A replayed response and the {@linkplain CallsBuilder#resultStatuses result statuses}
   * are results.
   *
   * @param header returns the first value of the named response header; with the JDK client, pass
   *     {@code response.headers()::firstValue}
   */
  public static void requireAvailable(int status, Function<String, Optional<String>> header)
      throws UnavailableException {
    requireResult(status, header);
    if (status == 429 || (status >= 502 && status <= 504)) {
      throw new UnavailableException("status " + status, retryAfter(header));
    }
  }

  /** Performs only the part of {@link #requireAvailable} that concerns idempotency keys. */
  @Internal
  public static void requireResult(int status, Function<String, Optional<String>> header)
      throws UnavailableException {
    KeyedCall.requireResult(status, header);
  }

  /**
   * Returns the delay in the {@code Retry-After} header of a response, or zero if the header is
   * missing or malformed. A date counts only if the response has a {@code Date} header.
   *
   * @param header returns the first value of the named response header
   */
  public static Duration retryAfter(Function<String, Optional<String>> header) {
    return header
        .apply("Retry-After")
        .flatMap(value -> retryAfter(value.strip(), header.apply("Date")))
        .orElse(Duration.ZERO);
  }

  /**
   * Parses seconds or a date. A date is compared with the response's own date, so the local clock
   * does not matter.
   */
  private static Optional<Duration> retryAfter(String value, Optional<String> answered) {
    if (SECONDS.matcher(value).matches()) {
      return Optional.of(Duration.ofSeconds(Long.parseLong(value)));
    }
    return date(value)
        .flatMap(
            until -> answered.flatMap(HttpCalls::date).map(now -> Duration.between(now, until)))
        .filter(Duration::isPositive);
  }

  private static Optional<Instant> date(String value) {
    try {
      return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(value.strip(), Instant::from));
    } catch (DateTimeException unreadable) {
      return Optional.empty();
    }
  }
}
