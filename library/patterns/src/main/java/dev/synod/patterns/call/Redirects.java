package dev.synod.patterns.call;

import dev.synod.patterns.api.Internal;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Judges the redirects that a client has followed for a request with an idempotency key. A client
 * answers status 301 or 302 to a {@code POST} with a {@code GET}, whose success says nothing about
 * the request. Only 303 means that the request was processed (RFC 9110, section 15.4).
 */
@Internal
public final class Redirects {

  private static final int SEE_OTHER = 303;
  private static final int CLIENT_ERROR = 400;

  /** A request that a client has sent, and the status of its response. */
  public record Exchange(String method, int status) {}

  private Redirects() {}

  /** Returns the exchanges that have led to a response of the JDK's client, in their order. */
  public static List<Exchange> exchangesOf(HttpResponse<?> last) {
    return Stream.<HttpResponse<?>>iterate(
            last, Objects::nonNull, response -> response.previousResponse().orElse(null))
        .map(response -> new Exchange(response.request().method(), response.statusCode()))
        .toList()
        .reversed();
  }

  /** Throws if the last exchange has another method than the first, and is not its result. */
  public static void requireResult(List<Exchange> exchanges) throws UnavailableException {
    List<Exchange> own =
        exchanges.stream()
            .takeWhile(exchange -> exchange.method().equals(exchanges.getFirst().method()))
            .toList();
    if (own.size() == exchanges.size()) {
      return;
    }
    int redirect = own.getLast().status();
    int last = exchanges.getLast().status();
    if (redirect == SEE_OTHER && last < CLIENT_ERROR) {
      return;
    }
    KeyedCall.recordDoubt(redirect);
    throw new UnavailableException(
        redirect == SEE_OTHER
            ? "the request was processed (status 303), but reading its result gave status " + last
            : ("status %d has redirected the request to a GET, whose status %d is not the request's"
                    + " result. If the service has moved, correct the URL")
                .formatted(redirect, last));
  }
}
