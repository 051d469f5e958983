package dev.synod.patterns.idempotency.http;

import dev.synod.patterns.call.HttpCalls;
import dev.synod.patterns.idempotency.ActionFailedException;
import dev.synod.patterns.idempotency.Fingerprint;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.Outcome;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.StoreException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Implements the {@code Idempotency-Key} header for HTTP requests. The first request with a key
 * runs the endpoint, and duplicates receive the stored response. The package documentation lists
 * all possible responses. This class is thread-safe.
 */
public final class IdempotentHttp {

  /** The name of the request header with the idempotency key. */
  public static final String KEY = "Idempotency-Key";

  /** The name of the response header that marks a replayed response; its value is {@code true}. */
  public static final String REPLAYED = "Idempotent-Replayed";

  private static final String RETRY_AFTER = "Retry-After";
  private static final long MOST_RETRY_SECONDS = 5;

  private static final Pattern JSON = Pattern.compile("(?i)[^;]*[/+]json\\s*(;.*)?");

  /** A deeper body is compared only byte for byte, so that it cannot exhaust the stack. */
  private static final int MAX_JSON_DEPTH = 64;

  private static final int ACCEPTED = 202;
  private static final int BAD_REQUEST = 400;
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final int CONTENT_TOO_LARGE = 413;
  private static final int UNPROCESSABLE = 422;
  private static final int SERVER_ERROR = 500;
  private static final int UNAVAILABLE = 503;

  private final Idempotency idempotency;
  private final IdempotentHttpOptions options;
  private final ResponseCodec codec;

  /**
   * Creates an instance.
   *
   * @param idempotency a regular instance for remote effects, or one that has {@linkplain
   *     Idempotency#joining joined} the request's transaction
   */
  public IdempotentHttp(Idempotency idempotency, IdempotentHttpOptions options) {
    this.idempotency = idempotency;
    this.options = options;
    this.codec = new ResponseCodec(options);
  }

  /**
   * Creates a request. This factory method avoids a name clash with {@code
   * java.net.http.HttpRequest}.
   *
   * @param target the path and query, as sent
   * @param headers the header values by name
   * @param body the complete request body, which may be empty
   */
  public static HttpRequest request(
      String method, String target, Map<String, List<String>> headers, byte[] body) {
    return new HttpRequest(method, target, HttpHeaders.of(headers), Bytes.of(body));
  }

  /**
   * Creates a response with a UTF-8 body. This factory method avoids a name clash with {@code
   * java.net.http.HttpResponse}.
   *
   * @param status the status code, from 200 to 599
   * @param type the content type, such as {@code application/json}
   */
  public static HttpResponse response(int status, String type, String body) {
    return new HttpResponse(status, HttpHeaders.NONE.with("Content-Type", type), Bytes.utf8(body));
  }

  /**
   * Handles a request, or replays the response to an earlier request with the same key. This method
   * takes the same round trips as {@link Idempotency#execute}. Unprotected requests, and requests
   * rejected with status 400 or 413, do not access the store.
   *
   * <p>In a joined transaction, roll back if this method throws an exception or returns a 5xx
   * status.
   *
   * @param scope the authenticated tenant and the operation
   * @param endpoint handles the first request, in the calling thread
   * @throws X if the endpoint throws it
   * @throws InterruptedException if the thread is interrupted while waiting for an earlier request
   * @throws StoreException if the store is closed or not initialized, or fails inside a joined
   *     transaction
   * @throws IllegalStateException if the stored record has an unsupported format
   */
  public <X extends Exception> HttpResponse handle(
      IdempotencyScope scope, HttpRequest request, Endpoint<X> endpoint)
      throws X, InterruptedException {
    List<String> keys = request.headers().values(KEY);
    boolean passes = keys.isEmpty() && !options.keyRequired();
    if (passes || !options.methods().contains(request.method())) {
      return endpoint.handle(request, Optional.empty());
    }
    IdempotencyKey key;
    try {
      key = key(keys);
    } catch (IllegalArgumentException malformed) {
      return malformed(keys, malformed);
    }
    if (request.body().size() > options.bodyBytes()) {
      return problem(
          CONTENT_TOO_LARGE,
          "The content is too large",
          "The request body has %d bytes; the limit is %d bytes for requests with an %s."
              .formatted(request.body().size(), options.bodyBytes(), KEY));
    }
    EndpointCall<X> handling = new EndpointCall<>(request, endpoint, options.policy());
    Fingerprint fingerprint = fingerprint(request);
    ResponseCodec responses = new ResponseCodec(options, Optional.of(fingerprint));
    Outcome<HttpResponse> outcome;
    try {
      outcome = idempotency.execute(scope, key, fingerprint, responses, handling);
    } catch (ActionFailedException failed) {
      handling.rethrow();
      throw failed;
    }
    handling.rethrow();
    return first(outcome, handling).orElseGet(() -> answer(outcome, request));
  }

  /**
   * Returns the status of a request, in one round trip: its stored response, 202 while it is
   * running, or 404 if it has no record. Use this method to serve the status URL of {@link
   * WhileInProgress.Accepted}.
   *
   * @param scope the authenticated tenant and the operation
   * @throws StoreException if the store is closed, is not initialized, or does not respond in time
   * @throws IllegalStateException if the stored record has an unsupported format
   */
  public HttpResponse status(IdempotencyScope scope, IdempotencyKey key)
      throws InterruptedException {
    Optional<Outcome<HttpResponse>> outcome = idempotency.status(scope, key, codec);
    if (outcome.isEmpty()) {
      return problem(
          NOT_FOUND,
          "No request is known for this Idempotency-Key",
          "The request was never received, has expired, or had no effect and can be retried.");
    }
    return outcome.get() instanceof Outcome.InProgress<HttpResponse>(Duration left)
        ? accepted(left)
        : answer(outcome.get());
  }

  private IdempotencyKey key(List<String> values) {
    if (values.size() != 1) {
      throw new IllegalArgumentException(
          "found %d %s headers, expected one".formatted(values.size(), KEY));
    }
    String field = values.get(0);
    return options.keyQuoted()
        ? IdempotencyKey.fromHeader(field)
        : IdempotencyKey.fromAnyHeader(field);
  }

  private HttpResponse malformed(List<String> keys, IllegalArgumentException malformed) {
    return keys.isEmpty()
        ? problem(
            BAD_REQUEST,
            "Idempotency-Key is missing",
            "This operation requires an Idempotency-Key header with a unique, client-generated"
                + " key.")
        : problem(
            BAD_REQUEST, "Idempotency-Key is malformed", String.valueOf(malformed.getMessage()));
  }

  private Fingerprint fingerprint(HttpRequest request) {
    Map<String, String> compared = new TreeMap<>();
    for (String name : options.comparedHeaders()) {
      request.headers().combined(name).ifPresent(value -> compared.put(name, value));
    }
    Function<Bytes, Fingerprint> withBody =
        body -> Fingerprint.ofHttp(request.method(), request.target(), compared, body);
    Fingerprint exact = withBody.apply(request.body());
    return sortedJson(request).map(withBody).map(exact::or).orElse(exact);
  }

  private static Optional<Bytes> sortedJson(HttpRequest request) {
    return request
        .headers()
        .combined("Content-Type")
        .filter(type -> JSON.matcher(type).matches())
        .map(type -> new String(request.body().toArray(), StandardCharsets.ISO_8859_1))
        .flatMap(json -> SortedJson.of(json, MAX_JSON_DEPTH))
        .map(json -> Bytes.of(json.getBytes(StandardCharsets.ISO_8859_1)));
  }

  /**
   * Returns the endpoint's own response, unless the client would wrongly take it for a final one.
   */
  private static Optional<HttpResponse> first(
      Outcome<HttpResponse> outcome, EndpointCall<?> handling) {
    return switch (outcome) {
      case Outcome.Retry<HttpResponse> retry ->
          // The status is a server error if the key was released because no call was sent.
          handling
              .responseOf(ResponsePolicy.Meaning.RETRYABLE)
              .or(() -> handling.responseOf(ResponsePolicy.Meaning.UNKNOWN));
      case Outcome.Unresolved<HttpResponse> open ->
          handling.responseOf(ResponsePolicy.Meaning.UNKNOWN);
      case Outcome.Completed<HttpResponse> completed -> Optional.empty();
      case Outcome.Failed<HttpResponse> failed -> Optional.empty();
      case Outcome.ResultNotKept<HttpResponse> notKept -> Optional.empty();
      case Outcome.InProgress<HttpResponse> busy -> Optional.empty();
      case Outcome.Mismatched<HttpResponse> other -> Optional.empty();
      case Outcome.Unavailable<HttpResponse> unavailable -> Optional.empty();
    };
  }

  private HttpResponse answer(Outcome<HttpResponse> outcome, HttpRequest request) {
    if (outcome instanceof Outcome.InProgress<HttpResponse>(Duration left)
        && options.whileInProgress() instanceof WhileInProgress.Accepted accepted) {
      return accepted(left).with("Location", accepted.location().apply(request));
    }
    return answer(outcome);
  }

  private HttpResponse answer(Outcome<HttpResponse> outcome) {
    return switch (outcome) {
      case Outcome.Completed<HttpResponse>(HttpResponse response, boolean replayed) ->
          replayed ? replayed(response) : response;
      case Outcome.Failed<HttpResponse> failed ->
          replayed(
              problem(
                  SERVER_ERROR,
                  "The request has failed",
                  "The failure is permanent for this key. Use a new key to try again."));
      case Outcome.ResultNotKept<HttpResponse> notKept ->
          replayed(
                  problem(
                      CONFLICT,
                      "The response was not kept",
                      notKept.isMarkedDone()
                          ? "An operator confirmed that the request was processed. Do not send it"
                              + " again."
                          : "The request was processed, but its response was too large to store."))
              .with(HttpCalls.RESULT_NOT_KEPT_HEADER, "true");
      case Outcome.InProgress<HttpResponse>(Duration left) ->
          problem(
                  CONFLICT,
                  "A request is outstanding for this Idempotency-Key",
                  "The first request with this key is still being processed.")
              .with(RETRY_AFTER, seconds(left));
      case Outcome.Mismatched<HttpResponse> other ->
          problem(
              UNPROCESSABLE,
              "Idempotency-Key is already used",
              "This key was already used for a different request. Use a new key for each request.");
      case Outcome.Unresolved<HttpResponse> open ->
          problem(
              CONFLICT,
              "The outcome of the request is not known",
              "The request may have been processed and is awaiting reconciliation. Do not resend it"
                  + " with a different key.");
      case Outcome.Retry<HttpResponse> retry -> unavailable("The request was not processed.");
      case Outcome.Unavailable<HttpResponse> unavailable ->
          unavailable("The idempotency store is temporarily unavailable.");
    };
  }

  private HttpResponse unavailable(String detail) {
    return problem(UNAVAILABLE, "Try again with the same Idempotency-Key", detail)
        .with(RETRY_AFTER, seconds(Duration.ofSeconds(1)));
  }

  private HttpResponse problem(int status, String title, String detail) {
    return new Problem(status, title, detail).response(options.documentation());
  }

  private static HttpResponse accepted(Duration left) {
    return new HttpResponse(ACCEPTED, HttpHeaders.NONE, Bytes.EMPTY)
        .with(RETRY_AFTER, seconds(left));
  }

  private static HttpResponse replayed(HttpResponse response) {
    return response.with(REPLAYED, "true");
  }

  /** The lease bounds how long a dead process blocks the key; a live one finishes earlier. */
  private static String seconds(Duration left) {
    return Long.toString(Math.clamp(left.toSeconds() + 1, 1, MOST_RETRY_SECONDS));
  }
}
