package dev.synod.spring.call;

import dev.synod.patterns.call.CallRefusedException;
import dev.synod.patterns.call.CallsBuilder;
import dev.synod.patterns.call.DeadlineExceededException;
import dev.synod.patterns.call.HttpCalls;
import dev.synod.patterns.call.UnavailableException;
import dev.synod.spring.call.CallFailedException.Reason;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedRuntimeException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.util.ClassUtils;
import org.springframework.web.client.RestClientResponseException;

/** The failures that are retried by default, also in the exceptions that Spring's clients throw. */
final class TransientFailures {

  private static final boolean WITH_WEB =
      ClassUtils.isPresent(
          "org.springframework.web.client.RestClientResponseException",
          TransientFailures.class.getClassLoader());

  private static final int MOST_WRAPPERS = 10;

  private TransientFailures() {}

  static boolean include(Exception failure) {
    if (WITH_WEB && OfRestClient.isUnavailable(failure)) {
      return true;
    }
    if (failure instanceof CallFailedException failed) {
      // An interceptor inside this call has left the retries to it.
      return failed.reason() != Reason.REFUSED
          && failed.getCause() instanceof Exception cause
          && includeOrTimeout(cause);
    }
    return isOfDatabase(failure)
        || CallsBuilder.isTransient(
            failure instanceof NestedRuntimeException
                    && failure.getCause() instanceof Exception cause
                ? cause
                : failure);
  }

  /**
   * Throws {@link CallFailedException} if an attempt with a key has ended with a response that
   * leaves the outcome of its request unknown.
   */
  static void requireResult(String service, Object outcome) {
    try {
      if (WITH_WEB) {
        OfRestClient.requireResult(outcome);
      }
    } catch (UnavailableException unknown) {
      if (outcome instanceof Exception failure) {
        unknown.initCause(failure);
      }
      throw new CallFailedException(service, Reason.FAILED, unknown);
    }
  }

  /** After a pause of the process, an attempt's own thread can time out before its caller does. */
  static boolean includeOrTimeout(Exception failure) {
    return failure instanceof DeadlineExceededException || include(failure);
  }

  /** A timeout while connecting is a lost connection, since the service has seen no request. */
  static boolean isTimeout(Throwable failure) {
    for (Throwable cause : causes(failure)) {
      String type = cause.getClass().getSimpleName();
      if (type.endsWith("ConnectTimeoutException")) {
        return false;
      }
      if (cause instanceof DeadlineExceededException
          || type.endsWith("TimeoutException")
          || (WITH_WEB && OfRestClient.isTimeout(cause))) {
        return true;
      }
    }
    return false;
  }

  static Reason reason(Throwable failure) {
    if (failure instanceof CallRefusedException) {
      return Reason.REFUSED;
    }
    return isTimeout(failure) ? Reason.TIMED_OUT : Reason.FAILED;
  }

  /** Returns a failure and its causes, the outermost first. */
  static List<Throwable> causes(Throwable failure) {
    List<Throwable> causes = new ArrayList<>();
    for (Throwable cause = failure;
        cause != null && causes.size() < MOST_WRAPPERS;
        cause = cause.getCause()) {
      causes.add(cause);
    }
    return causes;
  }

  /**
   * Spring and JPA wrap a driver's exception several times. Other causes count one level deep only:
   * a parser's {@code IOException} further down is not transient.
   */
  static boolean isOfDatabase(Exception failure) {
    for (Throwable cause : causes(failure)) {
      if (cause instanceof SQLException driver) {
        // After a lost connection, HikariCP's failure to roll back replaces the first exception.
        return CallsBuilder.isTransient(driver)
            || "Connection is closed".equals(driver.getMessage());
      }
    }
    return false;
  }

  /** A class of its own, since an application may lack Spring's web module. */
  private static final class OfRestClient {

    private static final List<Integer> UNAVAILABLE = List.of(429, 502, 503, 504);

    static boolean isUnavailable(Exception failure) {
      return failure instanceof RestClientResponseException response
          && UNAVAILABLE.contains(response.getStatusCode().value())
          && !isPassedOn(response.getResponseHeaders());
    }

    static void requireResult(Object outcome) throws UnavailableException {
      if (outcome instanceof ResponseEntity<?> response) {
        HttpCalls.requireResult(
            response.getStatusCode().value(),
            name -> Optional.ofNullable(response.getHeaders().getFirst(name)));
      } else if (outcome instanceof RestClientResponseException response) {
        Optional<HttpHeaders> headers = Optional.ofNullable(response.getResponseHeaders());
        HttpCalls.requireResult(
            response.getStatusCode().value(), name -> headers.map(all -> all.getFirst(name)));
      }
    }

    private static boolean isPassedOn(@Nullable HttpHeaders headers) {
      return headers != null && "false".equals(headers.getFirst(HttpCalls.SHOULD_RETRY_HEADER));
    }

    static boolean isTimeout(Throwable failure) {
      return failure instanceof RestClientResponseException response
          && response.getStatusCode().value() == HttpStatus.GATEWAY_TIMEOUT.value();
    }
  }
}
