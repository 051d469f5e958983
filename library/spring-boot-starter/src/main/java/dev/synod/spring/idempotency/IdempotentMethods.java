package dev.synod.spring.idempotency;

import dev.synod.spring.StartRefusedException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpEntity;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.context.request.async.WebAsyncTask;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitter;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/** Refuses to start if the response of an annotated method cannot be stored. */
record IdempotentMethods(
    List<RequestMappingHandlerMapping> mappings, ObjectProvider<EndpointTransactions> transactions)
    implements SmartInitializingSingleton {

  private static final List<Class<?>> LATER =
      List.of(
          Callable.class,
          CompletionStage.class,
          DeferredResult.class,
          Flow.Publisher.class,
          ResponseBodyEmitter.class,
          StreamingResponseBody.class,
          WebAsyncTask.class);

  private static final List<Class<?>> WRITTEN =
      List.of(HttpEntity.class, ProblemDetail.class, ErrorResponse.class, void.class);

  @Override
  public void afterSingletonsInstantiated() {
    mappings.stream()
        .map(RequestMappingHandlerMapping::getHandlerMethods)
        .flatMap(methods -> methods.values().stream())
        .filter(method -> method.hasMethodAnnotation(Idempotent.class))
        .forEach(this::check);
  }

  private void check(HandlerMethod method) {
    Idempotent how = method.getMethodAnnotation(Idempotent.class);
    if (how != null && how.inTransaction() && transactions.getIfAvailable() == null) {
      throw new StartRefusedException(
          "%s is @Idempotent in a transaction, but there is no database with a transaction manager."
              .formatted(method),
          "Add spring-boot-starter-jdbc or -data-jpa and a data source, or leave inTransaction"
              + " out.",
          null);
    }
    Class<?> type = method.getReturnType().getParameterType();
    boolean written =
        isOneOf(WRITTEN, type)
            || method.hasMethodAnnotation(ResponseBody.class)
            || AnnotatedElementUtils.hasAnnotation(method.getBeanType(), ResponseBody.class);
    if (isOneOf(LATER, type) || !written) {
      throw new StartRefusedException(
          "%s is @Idempotent and returns %s, so its response cannot be stored."
              .formatted(method, written ? "before its response is there" : "a view"),
          "Return what is to be written, from a @RestController or as a ResponseEntity; or leave"
              + " @Idempotent out.",
          null);
    }
  }

  private static boolean isOneOf(Collection<Class<?>> types, Class<?> type) {
    return types.stream().anyMatch(one -> one.isAssignableFrom(type));
  }
}
