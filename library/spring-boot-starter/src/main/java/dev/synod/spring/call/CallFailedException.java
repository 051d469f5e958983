package dev.synod.spring.call;

/**
 * Thrown by the {@link CallInterceptors} if a service is unavailable or responds with a server
 * error, or with a client error that leaves the outcome of an earlier request with the same key
 * unknown, after all retries. Catch it to use a fallback. If there was a response, one of the
 * causes is a {@code RestClientResponseException} with its status and body.
 */
public final class CallFailedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  /** Why a call failed. */
  public enum Reason {
    /**
     * The call was not sent, because of the bulkhead, the circuit breaker or the deadline. No
     * earlier attempt is known to have sent its idempotency key.
     */
    REFUSED,
    /** No response arrived in time. The call may have taken effect. */
    TIMED_OUT,
    /** The connection failed, or the response was an error. The call may have taken effect. */
    FAILED
  }

  private final Reason reason;

  /** Creates an exception for a call to the named service. */
  public CallFailedException(String service, Reason reason, Exception cause) {
    super("Call to '%s' failed: %s".formatted(service, cause), cause);
    this.reason = reason;
  }

  /** Returns why the call failed. */
  public Reason reason() {
    return reason;
  }
}
