package dev.synod.spring.call;

import dev.synod.patterns.call.Redirects;
import dev.synod.patterns.call.Redirects.Exchange;
import dev.synod.patterns.call.UnavailableException;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.HttpURLConnection;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.ClientHttpResponse;

/**
 * Finds the redirects that an HTTP client has followed for the keyed requests to one service.
 * Spring's interface hides them, so this class reads the client's own response. Turning redirects
 * off instead would break the services that rely on status 303, 307 or 308.
 */
final class FollowedRedirects {

  private static final Logger LOG = LoggerFactory.getLogger(FollowedRedirects.class);
  private static final int SEE_OTHER = 303;

  /** The exchanges that a client has reported for the keyed request of the calling thread. */
  private static final ThreadLocal<@Nullable List<Exchange>> REPORTED = new ThreadLocal<>();

  private final String service;
  private final AtomicBoolean isBlindnessReported = new AtomicBoolean();

  /** Sends a request. */
  interface Sender {
    ClientHttpResponse send() throws IOException;
  }

  FollowedRedirects(String service) {
    this.service = service;
  }

  /** Notes an exchange of a client whose response does not show its redirects. */
  static void report(String method, int status) {
    List<Exchange> exchanges = REPORTED.get();
    if (exchanges != null) {
      exchanges.add(new Exchange(method, status));
    }
  }

  /**
   * Sends a request with a key, and returns its response.
   *
   * @throws UnavailableException if a redirect has led to a response that is not the result
   */
  ClientHttpResponse requireResult(HttpRequest request, Sender sender) throws IOException {
    List<Exchange> reported = new ArrayList<>();
    List<Exchange> enclosing = REPORTED.get();
    REPORTED.set(reported);
    ClientHttpResponse response;
    try {
      response = sender.send();
    } finally {
      REPORTED.set(enclosing);
    }
    try {
      Redirects.requireResult(reported.isEmpty() ? exchangesIn(request, response) : reported);
      return response;
    } catch (IOException | RuntimeException failure) {
      response.close();
      throw failure;
    }
  }

  private List<Exchange> exchangesIn(HttpRequest request, ClientHttpResponse response)
      throws IOException {
    Optional<List<Exchange>> found;
    try {
      found = read(request.getMethod().name(), response);
    } catch (ReflectiveOperationException | RuntimeException otherVersion) {
      found = Optional.empty();
    }
    if (found.isEmpty() && !isBlindnessReported.getAndSet(true)) {
      LOG.warn(
          "Synod cannot see whether the client of '{}' follows redirects ({}). If it does, a"
              + " gateway's 302 turns a POST into a GET, whose success passes for the request's"
              + " result. Disable redirects in that client, or use the request factory that Spring"
              + " Boot configures. This is logged once.",
          service,
          response.getClass().getSimpleName());
    }
    return found.orElse(List.of());
  }

  /** Returns the exchanges that led to a response, or empty if its client does not show them. */
  private static Optional<List<Exchange>> read(String method, ClientHttpResponse response)
      throws IOException, ReflectiveOperationException {
    return switch (response.getClass().getSimpleName()) {
      case "BufferingClientHttpResponseWrapper" ->
          read(method, (ClientHttpResponse) field(response, "response"));
      case "JdkClientHttpResponse" ->
          Optional.of(Redirects.exchangesOf((HttpResponse<?>) field(response, "response")));
      case "JettyClientHttpResponse" -> Optional.of(ofJetty(field(response, "response")));
      // Reactor Netty changes the method only after status 303.
      case "ReactorClientHttpResponse" ->
          Optional.of(
              List.of(
                  new Exchange(method, SEE_OTHER),
                  new Exchange(
                      call(field(response, "response"), "method").toString(),
                      response.getStatusCode().value())));
      case "SimpleClientHttpResponse" ->
          ((HttpURLConnection) field(response, "connection")).getInstanceFollowRedirects()
              ? Optional.empty()
              : Optional.of(List.of());
      default -> Optional.empty();
    };
  }

  private static List<Exchange> ofJetty(Object response) throws ReflectiveOperationException {
    Object conversation = call(call(response, "getRequest"), "getConversation");
    List<Exchange> exchanges = new ArrayList<>();
    for (Object exchange : (Collection<?>) call(conversation, "getExchanges")) {
      exchanges.add(
          new Exchange(
              (String) call(call(exchange, "getRequest"), "getMethod"),
              (Integer) call(call(exchange, "getResponse"), "getStatus")));
    }
    return exchanges;
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return Objects.requireNonNull(field.get(owner));
  }

  private static Object call(Object owner, String name) throws ReflectiveOperationException {
    var method = owner.getClass().getMethod(name);
    method.setAccessible(true);
    return Objects.requireNonNull(method.invoke(owner));
  }
}
