package dev.synod.spring.call;

import dev.synod.patterns.call.Attempt;
import dev.synod.patterns.call.CallRefusedException;
import dev.synod.patterns.call.Calls;
import dev.synod.patterns.call.DeadlineExceededException;
import dev.synod.patterns.call.Deadlines;
import dev.synod.patterns.call.HttpCalls;
import dev.synod.patterns.call.UnavailableException;
import dev.synod.patterns.idempotency.http.IdempotentHttp;
import dev.synod.patterns.work.KeyedRequests;
import dev.synod.patterns.work.RequestResults.Request;
import dev.synod.spring.call.Dependency.Target;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpRequest;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.client.support.HttpRequestWrapper;
import org.springframework.web.client.RestClientResponseException;

/**
 * Sends each request of a client as a call.
 *
 * @param targets finds the settings for an HTTP method and a path
 */
record PolicyInterceptor(
    String service,
    BiFunction<String, String, Target> targets,
    RequestKeys keys,
    FollowedRedirects redirects)
    implements ClientHttpRequestInterceptor {

  /** RFC 9110, section 9.2.1. */
  private static final List<String> SAFE_METHODS = List.of("GET", "HEAD", "OPTIONS", "TRACE");

  /** RFC 9110, section 9.2.2. */
  private static final List<String> OTHER_IDEMPOTENT_METHODS = List.of("PUT", "DELETE");

  PolicyInterceptor(String service, BiFunction<String, String, Target> targets) {
    this(service, targets, new RequestKeys(service), new FollowedRedirects(service));
  }

  @Override
  public ClientHttpResponse intercept(
      HttpRequest request, byte[] body, ClientHttpRequestExecution execution) {
    String path = Objects.requireNonNullElse(request.getURI().getRawPath(), "");
    Target target = targets.apply(request.getMethod().name(), path.isEmpty() ? "/" : path);
    String name = request.getHeaders().getFirst(CallInterceptors.REQUEST_NAME);
    Optional<RequestKeys.Key> key =
        (target.addsKey() || name != null) && !hasKey(request)
            ? Optional.of(keys.of(request, name, body))
            : Optional.empty();
    key.ifPresent(added -> request.getHeaders().set(IdempotentHttp.KEY, added.value()));
    try {
      Received response = call(target, request, () -> attempt(request, body, execution));
      // An error such as 409 can mean that an earlier attempt with this key is still running.
      if (!response.getStatusCode().isError()) {
        key.ifPresent(added -> added.onSuccess().run());
      }
      response.reportReading(service, request.getHeaders().getFirst(IdempotentHttp.KEY));
      return response;
    } catch (IOException
        | UncheckedIOException
        | RestClientResponseException
        | CallRefusedException
        | DeadlineExceededException failure) {
      throw new CallFailedException(service, TransientFailures.reason(failure), failure);
    }
  }

  private Received call(Target target, HttpRequest request, Attempt<Received, IOException> attempt)
      throws IOException {
    Calls calls = target.overHttp();
    boolean retries = !Deadlines.ofJvm().isInCall();
    String key = request.getHeaders().getFirst(IdempotentHttp.KEY);
    if (key != null && !isSafe(request)) {
      return calls.withKey(
          key, request.getMethod() + " " + request.getURI().getRawPath(), retries, attempt);
    }
    boolean idempotent =
        key != null
            || Objects.requireNonNullElse(
                target.idempotent(),
                isSafe(request) || OTHER_IDEMPOTENT_METHODS.contains(request.getMethod().name()));
    if (!idempotent) {
      keys.explainMissingKey(request);
    }
    return idempotent && retries ? calls.idempotent(attempt) : calls.once(attempt);
  }

  /** Returns whether a request only reads, so that no outcome of it can be in doubt. */
  static boolean isSafe(HttpRequest request) {
    return SAFE_METHODS.contains(request.getMethod().name());
  }

  private static boolean hasKey(HttpRequest request) {
    return request.getHeaders().getFirst(IdempotentHttp.KEY) != null;
  }

  private Received attempt(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
      throws IOException {
    Received received;
    boolean needsResult = hasKey(request) && !isSafe(request);
    FollowedRedirects.Sender sender = () -> execution.execute(withRemainingTime(request), body);
    try (ClientHttpResponse response =
        needsResult ? redirects.requireResult(request, sender) : sender.send()) {
      received =
          new Received(
              response.getStatusCode(),
              response.getStatusText(),
              response.getHeaders(),
              body(response));
    }
    int status = received.status.value();
    // Whichever request has deleted the resource, it is gone.
    boolean isDeleted =
        request.getMethod().equals(HttpMethod.DELETE) && (status == 404 || status == 410);
    if (needsResult && !isDeleted) {
      received.requireResult();
    }
    received.requireAvailable();
    return received;
  }

  private static byte[] body(ClientHttpResponse response) throws IOException {
    InputStream content;
    try {
      content = response.getBody();
    } catch (IOException failure) {
      if (!response.getStatusCode().isError()) {
        throw failure;
      }
      // HttpURLConnection throws for an error response that has no body.
      return new byte[0];
    }
    return content.readAllBytes();
  }

  /** The headers are copied, since an abandoned or hedged attempt may still be reading them. */
  private static HttpRequest withRemainingTime(HttpRequest request) {
    HttpHeaders headers = new HttpHeaders();
    // HttpHeaders.remove has different signatures in Spring Framework 6 and 7.
    request
        .getHeaders()
        .forEach((name, values) -> {
          if (!name.equalsIgnoreCase(CallInterceptors.REQUEST_NAME)) {
            headers.addAll(name, values);
          }
        });
    Deadlines.ofJvm()
        .remaining()
        .ifPresent(left -> headers.set(HttpCalls.TIMEOUT_HEADER, HttpCalls.writeTimeout(left)));
    return new HttpRequestWrapper(request) {
      @Override
      public HttpHeaders getHeaders() {
        return headers;
      }
    };
  }

  /** A complete response, whose connection has been released. */
  private static final class Received implements ClientHttpResponse {
    private final HttpStatusCode status;
    private final String text;
    private final HttpHeaders headers;
    private final byte[] body;
    private volatile Runnable onReading = () -> {};

    Received(HttpStatusCode status, String text, HttpHeaders headers, byte[] body) {
      this.status = status;
      this.text = text;
      this.headers = headers;
      this.body = body;
    }

    /** Tells the run when the body is read, in which a provider can report a decline. */
    void reportReading(String service, @Nullable String key) {
      if (key != null && status.is2xxSuccessful()) {
        KeyedRequests.sending(key)
            .ifPresent(run -> onReading = run.results().awaitReading(new Request(key, service)));
      }
    }

    void requireResult() throws UnavailableException {
      try {
        HttpCalls.requireResult(status.value(), this::header);
      } catch (UnavailableException unknown) {
        unknown.initCause(asError());
        throw unknown;
      }
    }

    void requireAvailable() throws UnavailableException {
      if (!status.is5xxServerError() && status.value() != HttpStatus.TOO_MANY_REQUESTS.value()) {
        return;
      }
      RestClientResponseException error = asError();
      if (TransientFailures.include(error)) {
        var unavailable =
            new UnavailableException(
                "status " + status.value(), HttpCalls.retryAfter(this::header));
        unavailable.initCause(error);
        throw unavailable;
      }
      throw error;
    }

    private RestClientResponseException asError() {
      return new RestClientResponseException(
          "status " + status.value(), status, text, headers, body, null);
    }

    /** A response without a date is compared with the local clock. */
    private Optional<String> header(String name) {
      String value = headers.getFirst(name);
      return value == null && name.equals(HttpHeaders.DATE)
          ? Optional.of(
              DateTimeFormatter.RFC_1123_DATE_TIME.format(ZonedDateTime.now(ZoneOffset.UTC)))
          : Optional.ofNullable(value);
    }

    @Override
    public HttpStatusCode getStatusCode() {
      return status;
    }

    @Override
    public String getStatusText() {
      return text;
    }

    @Override
    public HttpHeaders getHeaders() {
      return headers;
    }

    @Override
    public InputStream getBody() {
      if (body.length > 0) {
        onReading.run();
      }
      return new ByteArrayInputStream(body);
    }

    @Override
    public void close() {}
  }
}
