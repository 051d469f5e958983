package dev.synod.spring.call;

import dev.synod.patterns.call.CallsBuilder;
import java.util.List;
import org.springframework.core.NestedRuntimeException;
import org.springframework.util.ClassUtils;
import org.springframework.web.client.RestClientResponseException;

/** The failures that are retried by default, also in the exceptions that Spring's clients throw. */
final class TransientFailures {

  private static final boolean WITH_WEB =
      ClassUtils.isPresent(
          "org.springframework.web.client.RestClientResponseException",
          TransientFailures.class.getClassLoader());

  private TransientFailures() {}

  static boolean include(Exception failure) {
    if (WITH_WEB && OfRestClient.isUnavailable(failure)) {
      return true;
    }
    return CallsBuilder.isTransient(
        failure instanceof NestedRuntimeException && failure.getCause() instanceof Exception cause
            ? cause
            : failure);
  }

  /** A class of its own, since an application may lack Spring's web module. */
  private static final class OfRestClient {

    private static final List<Integer> UNAVAILABLE = List.of(429, 502, 503, 504);

    static boolean isUnavailable(Exception failure) {
      return failure instanceof RestClientResponseException response
          && UNAVAILABLE.contains(response.getStatusCode().value());
    }
  }
}
