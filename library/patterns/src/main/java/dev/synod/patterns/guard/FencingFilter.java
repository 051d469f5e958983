package dev.synod.patterns.guard;

import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.work.ForeignWrites;
import java.util.List;

/**
 * Checks the {@link FencingToken} header of HTTP requests. This class is independent of any server;
 * call it from your server's filter:
 *
 * <pre>{@code
 * switch (fencing.decide(resource, request.getHeaders(FencingToken.HEADER))) {
 *   case FencingFilter.Decision.Pass(long token) -> chain.doFilter(request, response);
 *   case FencingFilter.Decision.Refuse refuse -> {
 *     response.setStatus(refuse.status());
 *     response.setContentType(FencingFilter.PROBLEM_TYPE);
 *     response.write(refuse.problem());
 *   }
 * }
 * }</pre>
 *
 * <p>Once a request has been accepted, requests with a lower token are rejected. However, a request
 * that is accepted and then delayed can still take effect after a request from a later lock holder.
 * To prevent this, also check the token when you write, for example by calling {@link
 * FenceColumn#admit} in the writing transaction.
 */
public final class FencingFilter {

  /** The media type of {@link Decision.Refuse#problem}. */
  public static final String PROBLEM_TYPE = "application/problem+json";

  private static final int BAD_REQUEST = 400;
  private static final int PRECONDITION_FAILED = 412;
  private static final int PRECONDITION_REQUIRED = 428;
  private static final int SERVICE_UNAVAILABLE = 503;

  private final Fence fence;

  /**
   * Creates a filter.
   *
   * @param fence the fence that records the tokens
   */
  public FencingFilter(Fence fence) {
    this.fence = fence;
  }

  /** The result of checking a request. */
  public sealed interface Decision {

    /**
     * The request is accepted, and its token has been recorded.
     *
     * @param token the fencing token to pass to the resource
     */
    record Pass(long token) implements Decision {}

    /**
     * The request is rejected with the given error response.
     *
     * @param status the HTTP status: 400 if the header is malformed, 412 if the token is stale, 428
     *     if the header is missing, or 503 if the fence is unavailable
     * @param title the problem title
     * @param detail the problem detail
     */
    record Refuse(int status, String title, String detail) implements Decision {

      /** Returns the response body as an RFC 9457 problem details JSON object. */
      public String problem() {
        return "{\"title\":\"%s\",\"status\":%d,\"detail\":\"%s\"}"
            .formatted(escaped(title), status, escaped(detail));
      }
    }
  }

  /**
   * Checks a request's token and records it in the fence.
   *
   * @param resource the resource that the request modifies
   * @param headers all values of the {@link FencingToken#HEADER} header; empty if it is absent
   * @throws IllegalArgumentException if the resource name exceeds the fence's limits
   * @throws InterruptedException if the thread is interrupted while waiting for the fence
   */
  public Decision decide(String resource, List<String> headers) throws InterruptedException {
    if (headers.isEmpty()) {
      return new Decision.Refuse(
          PRECONDITION_REQUIRED,
          "A fencing token is required",
          "Acquire the lock on the resource and send its token in the "
              + FencingToken.HEADER
              + " header.");
    }
    long token;
    try {
      token = FencingToken.parse(headers);
    } catch (IllegalArgumentException malformed) {
      return new Decision.Refuse(
          BAD_REQUEST, "The fencing token is malformed", String.valueOf(malformed.getMessage()));
    }
    return admit(resource, token);
  }

  private Decision admit(String resource, long token) throws InterruptedException {
    try {
      // The application's own fence is a store that Synod has no other client for.
      return ForeignWrites.obtain(() -> {
        fence.admit(resource, token);
        return new Decision.Pass(token);
      });
    } catch (StaleTokenException stale) {
      return new Decision.Refuse(
          PRECONDITION_FAILED,
          "The lock was lost",
          "Token %d is stale: a later lock holder has presented token %d."
              .formatted(token, stale.greatest()));
    } catch (StoreException failure) {
      return new Decision.Refuse(
          SERVICE_UNAVAILABLE,
          "The fencing token could not be checked",
          "The token store did not respond. Retry the request.");
    }
  }

  private static String escaped(String text) {
    StringBuilder json = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      switch (character) {
        case '"' -> json.append("\\\"");
        case '\\' -> json.append("\\\\");
        default -> {
          if (character < ' ') {
            json.append("\\u%04x".formatted((int) character));
          } else {
            json.append(character);
          }
        }
      }
    }
    return json.toString();
  }
}
