package dev.synod.spring.idempotency;

import dev.synod.patterns.work.StrictMode;
import dev.synod.spring.StartRefusedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpEntity;
import org.springframework.http.ProblemDetail;
import org.springframework.scheduling.annotation.Async;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/**
 * Fails the startup if the response of an annotated Spring MVC endpoint cannot be stored, or would
 * be replayed to other tenants.
 *
 * @param mayHaveUsers whether requests may be authenticated, which separates their keys
 */
record MvcEndpointChecks(
    ObjectProvider<RequestMappingHandlerMapping> mappings, boolean mayHaveUsers)
    implements EndpointChecks {

  private static final Logger LOG = LoggerFactory.getLogger(MvcEndpointChecks.class);

  private static final List<Class<?>> WRITTEN =
      List.of(HttpEntity.class, ProblemDetail.class, ErrorResponse.class, void.class);

  @Override
  public List<AnnotatedMethod> verified(Scopes scopes) {
    List<AnnotatedMethod> endpoints = new ArrayList<>();
    for (RequestMappingHandlerMapping mapping : mappings) {
      mapping
          .getHandlerMethods()
          .forEach((info, handler) -> {
            Idempotent how = handler.getMethodAnnotation(Idempotent.class);
            if (how != null && how.key().isEmpty()) {
              AnnotatedMethod endpoint = IdempotentEndpoints.annotated(handler, how);
              check(endpoint, handler, info);
              if (scopes.resolver().isEmpty()) {
                checkTenantHeaders(endpoint, handler);
              }
              endpoints.add(endpoint);
            }
          });
    }
    return endpoints;
  }

  private static void check(
      AnnotatedMethod endpoint, HandlerMethod handler, RequestMappingInfo info) {
    endpoint.requireSynchronous();
    Class<?> type = handler.getReturnType().getParameterType();
    if (WRITTEN.stream().noneMatch(written -> written.isAssignableFrom(type))
        && !handler.hasMethodAnnotation(ResponseBody.class)
        && !AnnotatedElementUtils.hasAnnotation(handler.getBeanType(), ResponseBody.class)) {
      throw endpoint.refusal(
          "returns a view, so its response cannot be stored",
          "Return the body from a @RestController or in a ResponseEntity, or remove @Idempotent.");
    }
    List<String> methods =
        info.getMethodsCondition().getMethods().stream().map(Enum::name).toList();
    if (!methods.isEmpty() && Collections.disjoint(methods, IdempotencyProperties.METHODS)) {
      throw endpoint.refusal(
          "is mapped to %s, and idempotency keys apply only to %s"
              .formatted(methods, IdempotencyProperties.METHODS),
          "Change the mapping, or remove @Idempotent.");
    }
    if (endpoint.how().inTransaction()
        && (handler.hasMethodAnnotation(Async.class)
            || AnnotatedElementUtils.hasAnnotation(handler.getBeanType(), Async.class))) {
      throw endpoint.refusal(
          "is also @Async, so its changes would be outside the request's transaction",
          "Remove @Async or inTransaction.");
    }
  }

  /**
   * Tenants whose users have distinct names are already separate, so only strict mode refuses them.
   */
  private void checkTenantHeaders(AnnotatedMethod endpoint, HandlerMethod handler) {
    if (Stream.of(handler.getMethodParameters()).noneMatch(MvcEndpointChecks::isTenantHeader)) {
      return;
    }
    StartRefusedException refusal =
        endpoint.refusal(
            "reads its tenant from a header, so one tenant could receive another's stored"
                + " responses",
            "Define an IdempotencyScopeResolver bean that returns the tenant, or an empty string if"
                + " keys are already unique across tenants.");
    if (!mayHaveUsers || StrictMode.isEnabled()) {
      throw refusal;
    }
    LOG.warn("{} {}", refusal.getMessage(), refusal.action());
  }

  private static boolean isTenantHeader(MethodParameter parameter) {
    RequestHeader header = parameter.getParameterAnnotation(RequestHeader.class);
    return header != null
        && (header.name() + header.value() + parameter.getParameter().getName())
            .toLowerCase(Locale.ROOT)
            .contains("tenant");
  }
}
