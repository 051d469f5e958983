package dev.synod.spring.operation;

import dev.synod.patterns.idempotency.Reconciliation;
import dev.synod.patterns.saga.SagaOperator;
import dev.synod.patterns.saga.SagaOperator.Case;
import dev.synod.patterns.store.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.context.ApplicationEventPublisher;

/**
 * The endpoint {@code synod}: it shows the content of the store as JSON and as a page, and accepts
 * the decisions of an operator. Each decision is stored with its saga, logged, and published as an
 * audit event.
 */
@WebEndpoint(id = "synod", defaultAccess = Access.NONE)
public final class OperationsEndpoint {

  private static final Logger LOG = LoggerFactory.getLogger(OperationsEndpoint.class);
  private static final int CONFLICT = 409;
  private static final int NOT_IMPLEMENTED = 501;
  private static final int DIGITS = 16;
  private static final String PAGE = "page";
  private static final String SAGA = "saga/";

  private final StoreReader store;
  private final ApplicationEventPublisher events;

  OperationsEndpoint(StoreReader store, ApplicationEventPublisher events) {
    this.store = store;
    this.events = events;
  }

  /**
   * The outcome of a decision, or why there is no answer.
   *
   * @param message the text for the operator
   */
  public record Answer(String message) {}

  /** Lists locks, leaders, open requests and open sagas. */
  @ReadOperation
  public WebEndpointResponse<Object> overview(SecurityContext user) {
    if (!store.canList()) {
      return answer(NOT_IMPLEMENTED, "This store cannot list its entries.");
    }
    try {
      return new WebEndpointResponse<>(store.read(name(user)));
    } catch (StoreException failure) {
      return unavailable(failure);
    }
  }

  /** The page, at {@code synod/page}. */
  @ReadOperation(produces = "text/html")
  public WebEndpointResponse<String> page(@Selector String view) throws IOException {
    if (!view.equals(PAGE)) {
      return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
    }
    try (InputStream page = OperationsEndpoint.class.getResourceAsStream("page.html")) {
      return new WebEndpointResponse<>(
          new String(Objects.requireNonNull(page).readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  /**
   * Decides about a saga or a request.
   *
   * @param action retry, skip, force or cancel for a saga; free for a request
   * @param key from the overview
   * @param token from the overview; if the entry has changed since, nothing is done
   * @param because the reason; without an authenticated user, also who decides
   */
  @WriteOperation
  public WebEndpointResponse<Object> decide(
      SecurityContext user, String action, String key, String token, String because)
      throws InterruptedException {
    if (because.isBlank()) {
      return answer(WebEndpointResponse.STATUS_BAD_REQUEST, "Say why, so that others know.");
    }
    String name = name(user);
    String who = name.isEmpty() ? because.strip() : name + ": " + because.strip();
    boolean done;
    try {
      done =
          action.equals("free")
              ? free(key, Long.parseLong(token))
              : decide(action, key, Long.parseLong(token), who);
    } catch (IllegalArgumentException refused) {
      return answer(WebEndpointResponse.STATUS_BAD_REQUEST, String.valueOf(refused.getMessage()));
    } catch (StoreException failure) {
      return unavailable(failure);
    }
    if (!done) {
      return answer(CONFLICT, "It has changed meanwhile, and nothing was done. Look again.");
    }
    LOG.warn("{} '{}' by {}", action, key, who);
    events.publishEvent(
        new AuditApplicationEvent(
            name,
            "SYNOD_" + action.toUpperCase(java.util.Locale.ROOT),
            Map.of("key", key, "because", because)));
    return answer(WebEndpointResponse.STATUS_OK, "Done.");
  }

  private boolean decide(String action, String key, long token, String who)
      throws InterruptedException {
    if (!key.startsWith(SAGA)) {
      throw new IllegalArgumentException("key: found %s, expected that of a saga".formatted(key));
    }
    SagaOperator sagas = store.sagas();
    Case open = sagas.findOpen(key).filter(found -> found.token() == token).orElse(null);
    if (open == null) {
      return false;
    }
    return switch (action) {
      case "retry" -> sagas.retry(open, who);
      case "skip" -> sagas.skip(open, who);
      case "force" -> sagas.force(open, who);
      case "cancel" -> sagas.cancel(open, who);
      default ->
          throw new IllegalArgumentException(
              "action: found %s, expected retry, skip, force, cancel or free".formatted(action));
    };
  }

  private boolean free(String key, long token) throws InterruptedException {
    // Keys end in hexadecimal digits, so a short page that starts after the key without its last
    // digit contains the key.
    String before = key.substring(0, Math.max(0, key.length() - 1));
    for (Reconciliation.Case open : store.requests().list(before, DIGITS).cases()) {
      if (open.storeKey().equals(key) && open.token() == token) {
        return store.requests().neverHappened(open);
      }
    }
    return false;
  }

  private static String name(SecurityContext user) {
    @Nullable Principal principal = user.getPrincipal();
    return principal == null ? "" : principal.getName();
  }

  private static WebEndpointResponse<Object> unavailable(StoreException failure) {
    return answer(
        WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
        "The store does not answer: " + failure.getMessage());
  }

  private static WebEndpointResponse<Object> answer(int status, String message) {
    return new WebEndpointResponse<>(new Answer(message), status);
  }
}
