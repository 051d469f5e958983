package dev.synod.spring.idempotency;

import dev.synod.patterns.idempotency.ActionContext;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyOptions.Recovery;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.http.HttpHeaders;
import dev.synod.patterns.idempotency.http.HttpRequest;
import dev.synod.patterns.idempotency.http.HttpResponse;
import dev.synod.patterns.idempotency.http.IdempotentHttp;
import dev.synod.patterns.idempotency.http.IdempotentHttpOptions;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.security.Principal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerAdapter;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.ModelAndView;

/**
 * Calls endpoints that are {@link Idempotent}, or returns the stored response. It runs between the
 * dispatcher and the default adapter: after all filters, so that the user is known, and around the
 * exception handlers, so that error responses are stored too.
 */
final class IdempotentEndpoints implements HandlerAdapter, Ordered {

  private final Function<Recovery, Idempotency> idempotency;
  private final Map<Recovery, Idempotency> created = new ConcurrentHashMap<>();
  private final IdempotentHttpOptions options;
  private final IdempotentBeans beans;
  private final HandlerAdapter usual;
  private final HandlerExceptionResolver exceptions;

  IdempotentEndpoints(
      Function<Recovery, Idempotency> idempotency,
      IdempotentHttpOptions options,
      IdempotentBeans beans,
      HandlerAdapter usual,
      HandlerExceptionResolver exceptions) {
    this.idempotency = idempotency;
    this.options = options;
    this.beans = beans;
    this.usual = usual;
    this.exceptions = exceptions;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public boolean supports(Object handler) {
    Idempotent how =
        handler instanceof HandlerMethod method
            ? method.getMethodAnnotation(Idempotent.class)
            : null;
    return how != null && how.key().isEmpty();
  }

  @Override
  public @Nullable ModelAndView handle(
      HttpServletRequest request, HttpServletResponse response, Object handler) throws Exception {
    Idempotent how = ((HandlerMethod) handler).getMethodAnnotation(Idempotent.class);
    if (how == null) {
      return usual.handle(request, response, handler);
    }
    HandlerMethod method = (HandlerMethod) handler;
    boolean hasKey = request.getHeader(IdempotentHttp.KEY) != null;
    RequestContent content = content(request, how, hasKey);
    EndpointRun run = new EndpointRun(usual, exceptions, method, content.request(), response);
    Principal principal = request.getUserPrincipal();
    String user = principal == null ? "" : principal.getName();
    Exchange exchange =
        new Exchange(
            how.required() ? options : options.keyOptional(),
            scope(request, method, user, hasKey),
            user,
            asked(request, content));
    try {
      run.send(
          how.inTransaction()
              ? beans
                  .transactionsOf(annotated(method, how))
                  .run(attempt -> exchange.in(attempt, run))
              : exchange.outside(created.computeIfAbsent(how.recovery(), idempotency), how, run));
    } catch (EndpointRun.NotCommittedException rolledBack) {
      run.send();
    } catch (Exception failure) {
      run.discardIfWritten();
      throw failure;
    }
    return null;
  }

  static AnnotatedMethod annotated(HandlerMethod method, Idempotent how) {
    return new AnnotatedMethod(method.getBeanType(), method.getMethod(), how);
  }

  private RequestContent content(HttpServletRequest request, Idempotent how, boolean hasKey)
      throws IOException, ServletException {
    if (hasKey || how.required()) {
      return RequestContent.read(request, options.bodyBytes());
    }
    return how.inTransaction()
        ? RequestContent.repeatable(request, options.bodyBytes())
        : RequestContent.unread(request);
  }

  private IdempotencyScope scope(
      HttpServletRequest request, HandlerMethod method, String user, boolean hasKey) {
    Idempotent how = Objects.requireNonNull(method.getMethodAnnotation(Idempotent.class));
    Object mapping = request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE);
    String operation =
        how.name().isEmpty() ? request.getMethod() + " " + mapping : beans.resolve(how.name());
    IdempotentCall call = new IdempotentCall(method.getMethod(), List.of(), request::getHeader);
    return (hasKey ? beans.scopes() : new Scopes(Optional.empty())).of(call, user, operation);
  }

  private static HttpRequest asked(HttpServletRequest request, RequestContent content) {
    Map<String, List<String>> headers = new LinkedHashMap<>();
    for (String name : Collections.list(request.getHeaderNames())) {
      headers.put(name, Collections.list(request.getHeaders(name)));
    }
    String query = request.getQueryString();
    String target = request.getRequestURI() + (query == null ? "" : "?" + query);
    return new HttpRequest(request.getMethod(), target, HttpHeaders.of(headers), content.bytes());
  }

  /** A request with all that identifies it. */
  private record Exchange(
      IdempotentHttpOptions options, IdempotencyScope scope, String user, HttpRequest request) {

    HttpResponse outside(Idempotency idempotency, Idempotent how, EndpointRun run)
        throws Exception {
      return http(idempotency)
          .handle(
              scope,
              request,
              (same, context) -> {
                if (how.startsWithCall()) {
                  context.ifPresent(ActionContext::declareStartsWithCall);
                }
                return run.run(() -> idempotency);
              });
    }

    HttpResponse in(RecordTransactions.Attempt attempt, EndpointRun run) throws Exception {
      run.discardEarlierAttempt();
      HttpResponse response =
          http(attempt.idempotency())
              .handle(
                  scope,
                  request,
                  (same, context) ->
                      context.isPresent()
                          ? run.runIn(attempt)
                          : attempt.runWithoutRecord(() -> run.runIn(attempt)));
      if (run.isReplacedBy(response)) {
        throw new IllegalStateException(
            "The idempotency record for " + scope.operation() + " was not stored");
      }
      return response;
    }

    private IdempotentHttp http(Idempotency idempotency) {
      boolean named = user.isEmpty() || user.equals(scope.tenant());
      return new IdempotentHttp(named ? idempotency : idempotency.forUser(user), options);
    }
  }
}
