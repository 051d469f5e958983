package dev.synod.spring.operation;

import dev.synod.patterns.idempotency.Reconciliation;
import dev.synod.patterns.queue.SagaNames;
import dev.synod.patterns.saga.SagaOperator;
import dev.synod.patterns.saga.SagaOperator.Case;
import dev.synod.patterns.store.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
import org.springframework.util.MimeType;

/**
 * The {@code synod} Actuator endpoint, which shows the contents of the store as JSON and as a web
 * page, and performs operator actions. Each action is logged and published as an audit event; a
 * change to a saga or a task is also stored with it. This is a web endpoint, so it is not exposed
 * over JMX.
 */
@WebEndpoint(id = "synod", defaultAccess = Access.NONE)
public final class OperationsEndpoint {

  static final String DONE = "Done.";

  private static final Logger LOG = LoggerFactory.getLogger(OperationsEndpoint.class);
  private static final int FORBIDDEN = 403;
  private static final int CONFLICT = 409;
  private static final int NOT_IMPLEMENTED = 501;

  private final StoreReader store;
  private final StatusReader status;
  private final TaskOperations tasks;
  private final OperatorAccess access;
  private final ApplicationEventPublisher events;

  OperationsEndpoint(
      StoreReader store,
      StatusReader status,
      TaskOperations tasks,
      OperatorAccess access,
      ApplicationEventPublisher events) {
    this.store = store;
    this.status = status;
    this.tasks = tasks;
    this.access = access;
    this.events = events;
  }

  /**
   * The result of an operator action, or an error.
   *
   * @param message the message to show to the operator
   */
  public record Answer(String message) {}

  /** Lists the current problems, task queues, unfinished sagas, requests, locks and leaders. */
  public WebEndpointResponse<Object> overview(SecurityContext user) {
    try {
      return refusal(user)
          .orElseGet(
              () -> new WebEndpointResponse<>(status.current(name(user), access.isOperator(user))));
    } catch (StoreException failure) {
      return unavailable(failure);
    }
  }

  /**
   * Returns the {@link #overview}, or the result of a search.
   *
   * @param id the ID of the tasks and sagas to search for
   * @param cached whether to use the results that the open pages share, which can be some seconds
   *     old. The response then does not wait for a slow database.
   */
  @ReadOperation
  @SuppressWarnings("deprecation") // Actuator 3.5 recognizes only Spring's own @Nullable.
  public WebEndpointResponse<Object> read(
      SecurityContext user,
      @org.springframework.lang.Nullable String id,
      @org.springframework.lang.Nullable Boolean cached)
      throws InterruptedException {
    Optional<WebEndpointResponse<Object>> refusal = refusal(user);
    if (refusal.isPresent()) {
      return refusal.get();
    } else if (id == null) {
      return Boolean.TRUE.equals(cached)
          ? new WebEndpointResponse<>(status.shared(name(user), access.isOperator(user)))
          : overview(user);
    }
    try {
      return new WebEndpointResponse<>(store.search(id));
    } catch (IllegalArgumentException invalid) {
      return answer(WebEndpointResponse.STATUS_BAD_REQUEST, String.valueOf(invalid.getMessage()));
    }
  }

  private Optional<WebEndpointResponse<Object>> refusal(SecurityContext user) {
    if (!access.mayRead(user)) {
      return Optional.of(forbidden());
    }
    return store.canList()
        ? Optional.empty()
        : Optional.of(answer(NOT_IMPLEMENTED, "This store does not support listing its entries."));
  }

  /**
   * Returns the operations page ({@code synod/page}) or one of its resources: the scripts, the
   * style sheet or the caller's CSRF token. The scripts and the style sheet are separate files so
   * that a Content Security Policy can allow them. None of these responses contains data from the
   * store.
   */
  @ReadOperation(produces = "text/html")
  public WebEndpointResponse<String> page(@Selector String view) throws IOException {
    return switch (view) {
      case "page" -> text(file("page.html"), "html");
      case "page.css" -> text(file("page.css"), "css");
      case "page.js", "page-tasks.js" -> text(file(view), "javascript");
      case "csrf" -> text(CsrfHeader.current(), "plain");
      default -> new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
    };
  }

  private static String file(String name) throws IOException {
    try (InputStream file = OperationsEndpoint.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static WebEndpointResponse<String> text(String content, String subtype) {
    return new WebEndpointResponse<>(
        content, new MimeType("text", subtype, StandardCharsets.UTF_8));
  }

  /**
   * Performs an operator action on a saga, a request, a task or a queue.
   *
   * @param action {@code retry}, {@code skip}, {@code force} or {@code cancel} for a saga; {@code
   *     free} or {@code done} for a request; {@code retry}, {@code cancel} or {@code payload} for a
   *     dead letter or a failing task; {@code retry-all}, {@code pause} or {@code resume} for a
   *     queue
   * @param key the entry's key, from the overview
   * @param token the entry's token, from the overview; the action is rejected if the entry has
   *     changed since
   * @param because the reason for the action, including the operator's name if no user is
   *     authenticated
   */
  @WriteOperation
  public WebEndpointResponse<Object> decide(
      SecurityContext user, String action, String key, String token, String because)
      throws InterruptedException {
    return act(
        user,
        action,
        key,
        because,
        who -> {
          if (key.startsWith(TaskOperations.PREFIX)) {
            return tasks.decide(action, key, token, who);
          }
          boolean done = decide(action, key, Long.parseLong(token), who);
          return done ? Optional.of(DONE) : Optional.empty();
        });
  }

  /**
   * Sends the signal that a saga waits for ({@code synod/signal}). See {@link #decide} for the
   * other parameters.
   *
   * @param fields the components of the payload, URL-encoded as in {@code amount=20&note=by+phone}
   */
  @WriteOperation
  public WebEndpointResponse<Object> signal(
      SecurityContext user,
      @Selector String view,
      String key,
      String token,
      String fields,
      String because)
      throws InterruptedException {
    if (!view.equals("signal")) {
      return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
    }
    return act(
        user, view, key, because, who -> signal(key, Long.parseLong(token), parse(fields), who));
  }

  /** An operator action. */
  private interface Action {
    /** Returns the message for the operator, or empty if the entry has changed. */
    Optional<String> by(String who) throws InterruptedException;
  }

  private WebEndpointResponse<Object> act(
      SecurityContext user, String action, String key, String because, Action work)
      throws InterruptedException {
    if (!access.isOperator(user)) {
      LOG.warn("Rejected an action by a user without the operator role: '{}'", oneLine(name(user)));
      return forbidden();
    }
    if (because.isBlank()) {
      return answer(WebEndpointResponse.STATUS_BAD_REQUEST, "A reason is required.");
    }
    String name = name(user);
    String who = name.isEmpty() ? because.strip() : name + ": " + because.strip();
    Optional<String> message;
    try {
      message = work.by(who);
    } catch (IllegalArgumentException refused) {
      return answer(WebEndpointResponse.STATUS_BAD_REQUEST, String.valueOf(refused.getMessage()));
    } catch (ConflictException conflict) {
      return answer(CONFLICT, String.valueOf(conflict.getMessage()));
    } catch (StoreException failure) {
      LOG.warn(
          "{} '{}' by {} failed, and may have been applied",
          oneLine(action),
          oneLine(key),
          oneLine(who));
      return unavailable(failure);
    } finally {
      status.outdate();
    }
    if (message.isEmpty()) {
      return answer(CONFLICT, "The entry has changed since it was read. No action was taken.");
    }
    LOG.warn("{} '{}' by {}", action, oneLine(key), oneLine(who));
    events.publishEvent(
        new AuditApplicationEvent(
            name,
            "SYNOD_" + action.toUpperCase(java.util.Locale.ROOT).replace('-', '_'),
            Map.of("key", key, "because", because)));
    return answer(WebEndpointResponse.STATUS_OK, message.get());
  }

  private Optional<String> signal(String key, long token, Map<String, String> fields, String who)
      throws InterruptedException {
    Case open = findSaga(key, token).orElse(null);
    if (open == null) {
      return Optional.empty();
    } else if (tasks.inUse().get().isEmpty()) {
      throw new IllegalArgumentException(TaskOperations.UNUSED);
    }
    return store
        .sagas()
        .signal(open, fields, who)
        .map(result ->
            switch (result) {
              case ACCEPTED -> DONE;
              case DUPLICATE ->
                  throw new ConflictException(
                      "The saga already has this signal. Your signal was not sent.");
              case TOO_LATE ->
                  throw new ConflictException(
                      "The wait has already ended. Your signal was not sent.");
            });
  }

  private static Map<String, String> parse(String fields) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String field : fields.isEmpty() ? new String[0] : fields.split("&", -1)) {
      String[] parts = field.split("=", 2);
      if (parts.length < 2 || values.put(decode(parts[0]), decode(parts[1])) != null) {
        throw new IllegalArgumentException(
            "fields: found \"%s\", expected NAME=VALUE, once for each name".formatted(field));
      }
    }
    return values;
  }

  private static String decode(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }

  private Optional<Case> findSaga(String key, long token) throws InterruptedException {
    if (!key.startsWith(SagaNames.PREFIX)) {
      throw new IllegalArgumentException("key: found \"%s\", expected a saga key".formatted(key));
    }
    return store.sagas().findOpen(key).filter(found -> found.token() == token);
  }

  private boolean decide(String action, String key, long token, String who)
      throws InterruptedException {
    if (!action.equals("free") && !action.equals("done")) {
      return decideSaga(action, key, token, who);
    }
    Reconciliation requests = store.requests();
    Reconciliation.Case open =
        requests.find(key).filter(found -> found.token() == token).orElse(null);
    return open != null
        && (action.equals("free") ? requests.neverHappened(open) : requests.markDone(open));
  }

  private boolean decideSaga(String action, String key, long token, String who)
      throws InterruptedException {
    SagaOperator sagas = store.sagas();
    Case open = findSaga(key, token).orElse(null);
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
              "action: found \"%s\", expected retry, skip, force, cancel, free or done"
                  .formatted(action));
    };
  }

  private WebEndpointResponse<Object> forbidden() {
    return answer(
        FORBIDDEN,
        access instanceof OperatorAccess.Role
            ? "Access denied: sign in as a user with the operator role (synod.operations.role)."
            : "Access denied: no operator role is configured (synod.operations.role).");
  }

  /** Keeps a user's text from forging lines of the log. */
  private static String oneLine(String text) {
    return text.replaceAll("\\R", " ");
  }

  private static String name(SecurityContext user) {
    @Nullable Principal principal = user.getPrincipal();
    return principal == null ? "" : principal.getName();
  }

  private static WebEndpointResponse<Object> unavailable(StoreException failure) {
    return answer(
        WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
        "The store is unavailable: " + failure.getMessage());
  }

  private static WebEndpointResponse<Object> answer(int status, String message) {
    return new WebEndpointResponse<>(new Answer(message), status);
  }
}
