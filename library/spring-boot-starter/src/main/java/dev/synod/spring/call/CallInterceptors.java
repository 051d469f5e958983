package dev.synod.spring.call;

import org.springframework.http.client.ClientHttpRequestInterceptor;

/**
 * Applies the settings under {@code synod.calls} to all requests of a {@code RestClient} or a
 * {@code RestTemplate}, as in {@code builder.requestInterceptor(interceptors.to("bank"))}.
 *
 * <p>An interceptor enforces the timeout and the bulkhead, sends the remaining time, and retries if
 * that is safe, as it is with an {@code Idempotency-Key}, no earlier than {@code Retry-After}
 * allows. It throws {@link CallFailedException} for status 429, any 5xx status, and any failure
 * without a response. It also does so for a client error such as 409, if an earlier request with
 * the same key may have taken effect, and for a redirect other than 303 that turns such a request
 * into a GET.
 *
 * <p>Add it after all other interceptors, because each attempt runs in its own virtual thread. That
 * is how a timeout ends a blocked read with any HTTP client. The timeout includes the response
 * body, which is read into memory, so use another client for streams. Inside a call through {@link
 * CallPolicies}, it makes one attempt, so that retries do not multiply.
 */
public final class CallInterceptors {

  /**
   * The request header that tells the requests of one task, saga step or idempotent method apart if
   * they have the same method and path. Its value, such as an item's ID, must be the same in every
   * attempt. The interceptor derives the idempotency key from it, and does not send it. New code
   * sets the key itself, from {@link dev.synod.patterns.task.Task#keyFor} or its counterparts.
   */
  public static final String REQUEST_NAME = "Synod-Request-Name";

  private final CallPolicies policies;

  CallInterceptors(CallPolicies policies) {
    this.policies = policies;
  }

  /**
   * Returns the interceptor for a service. A request gets the settings of the endpoint whose route
   * matches the end of its path, or else those of the service.
   *
   * @throws IllegalArgumentException if no {@code synod.calls} property is set for the service
   */
  public ClientHttpRequestInterceptor to(String service) {
    Dependency dependency = policies.dependency(service);
    return new PolicyInterceptor(service, dependency::matching);
  }

  /**
   * Returns an interceptor that applies the settings of one endpoint to all requests.
   *
   * @throws IllegalArgumentException if no property is set for the endpoint
   */
  public ClientHttpRequestInterceptor to(String service, String endpoint) {
    Dependency.Target target = policies.dependency(service).named(endpoint);
    return new PolicyInterceptor(service, (method, path) -> target);
  }
}
