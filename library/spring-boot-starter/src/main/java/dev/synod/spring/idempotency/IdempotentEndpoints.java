package dev.synod.spring.idempotency;

import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyOptions.Recovery;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.http.HttpHeaders;
import dev.synod.patterns.idempotency.http.HttpRequest;
import dev.synod.patterns.idempotency.http.HttpResponse;
import dev.synod.patterns.idempotency.http.IdempotentHttp;
import dev.synod.patterns.idempotency.http.IdempotentHttpOptions;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.security.Principal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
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
  private final IdempotentHttpOptions options;
  private final Supplier<EndpointTransactions> transactions;
  private final HandlerAdapter usual;
  private final HandlerExceptionResolver exceptions;

  IdempotentEndpoints(
      Function<Recovery, Idempotency> idempotency,
      IdempotentHttpOptions options,
      Supplier<EndpointTransactions> transactions,
      HandlerAdapter usual,
      HandlerExceptionResolver exceptions) {
    this.idempotency = idempotency;
    this.options = options;
    this.transactions = transactions;
    this.usual = usual;
    this.exceptions = exceptions;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public boolean supports(Object handler) {
    return handler instanceof HandlerMethod method && method.hasMethodAnnotation(Idempotent.class);
  }

  @Override
  public @Nullable ModelAndView handle(
      HttpServletRequest request, HttpServletResponse response, Object handler) throws Exception {
    Idempotent how = ((HandlerMethod) handler).getMethodAnnotation(Idempotent.class);
    if (how == null) {
      return usual.handle(request, response, handler);
    }
    boolean passes = !how.required() && request.getHeader(IdempotentHttp.KEY) == null;
    RequestContent content =
        passes ? RequestContent.unread(request) : RequestContent.read(request, options.bodyBytes());
    Call call = new Call(content.request(), new ResponseRecorder(response), handler);
    HttpRequest asked = asked(request, content);
    IdempotencyScope scope = scope(request);
    IdempotentHttpOptions http = how.required() ? options : options.keyOptional();
    EndpointTransactions.Handler handling =
        by -> new IdempotentHttp(by, http).handle(scope, asked, (same, context) -> call.run());
    HttpResponse answer =
        how.inTransaction()
            ? transactions.get().run(handling, () -> call.threw)
            : handling.by(idempotency.apply(how.recovery()));
    if (answer.equals(call.answer)) {
      call.recorder.send();
    } else {
      ResponseRecorder.send(answer, response);
    }
    return null;
  }

  private static IdempotencyScope scope(HttpServletRequest request) {
    Principal user = request.getUserPrincipal();
    Object mapping = request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE);
    return new IdempotencyScope(
        user == null ? "" : user.getName(), request.getMethod() + " " + mapping);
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

  /** One call of the endpoint itself. */
  private final class Call {

    private final HttpServletRequest request;
    private final ResponseRecorder recorder;
    private final Object handler;
    private @Nullable HttpResponse answer;
    private boolean threw;

    Call(HttpServletRequest request, ResponseRecorder recorder, Object handler) {
      this.request = request;
      this.recorder = recorder;
      this.handler = handler;
    }

    HttpResponse run() throws Exception {
      ModelAndView view;
      try {
        view = usual.handle(request, recorder, handler);
      } catch (Exception failure) {
        threw = true;
        recorder.resetBuffer(); // as the dispatcher does
        request.removeAttribute(HandlerMapping.PRODUCIBLE_MEDIA_TYPES_ATTRIBUTE);
        view = exceptions.resolveException(request, recorder, handler, failure);
        if (view == null || !view.isEmpty()) {
          throw failure;
        }
      }
      if (view != null && !view.isEmpty()) {
        throw new IllegalStateException(
            handler + " is @Idempotent and returns a view, expected that it writes its response");
      }
      HttpResponse recorded = recorder.recorded();
      answer = recorded;
      return recorded;
    }
  }
}
