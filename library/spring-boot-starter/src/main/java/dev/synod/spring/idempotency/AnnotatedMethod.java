package dev.synod.spring.idempotency;

import dev.synod.spring.StartRefusedException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/**
 * A method with {@link Idempotent}, as a bean has it.
 *
 * @param type the class of the bean, which may have inherited the method
 */
record AnnotatedMethod(Class<?> type, Method method, Idempotent how) {

  /** Matched by name, since most of these libraries are optional. */
  private static final List<String> ASYNCHRONOUS =
      List.of(
          "java.util.concurrent.Callable",
          "java.util.concurrent.CompletionStage",
          "java.util.concurrent.Flow$Publisher",
          "java.util.concurrent.Future",
          "kotlinx.coroutines.Deferred",
          "kotlinx.coroutines.flow.Flow",
          "org.reactivestreams.Publisher",
          "org.springframework.web.context.request.async.DeferredResult",
          "org.springframework.web.context.request.async.WebAsyncTask",
          "org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitter",
          "org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody");

  /** Returns the annotated methods of a class, including inherited and private ones. */
  static List<AnnotatedMethod> in(Class<?> type) {
    if (type.getName().startsWith("org.springframework.")
        || !AnnotationUtils.isCandidateClass(type, Idempotent.class)) {
      return List.of();
    }
    Map<Method, Idempotent> found;
    try {
      found =
          MethodIntrospector.selectMethods(
              type,
              (Method method) ->
                  AnnotatedElementUtils.findMergedAnnotation(method, Idempotent.class));
    } catch (IllegalStateException | LinkageError missingClass) {
      return List.of(); // A library's bean with optional dependencies, as @EventListener skips it.
    }
    return found.entrySet().stream()
        .map(each -> new AnnotatedMethod(type, each.getKey(), each.getValue()))
        .toList();
  }

  boolean hasSignatureOf(AnnotatedMethod other) {
    return method.getName().equals(other.method.getName())
        && Arrays.equals(method.getParameterTypes(), other.method.getParameterTypes());
  }

  boolean isKeyed() {
    return !how.key().isEmpty() || usesOutboxId();
  }

  /** Returns whether this is a Kafka listener whose key is the outbox's ID header. */
  boolean usesOutboxId() {
    return how.key().isEmpty()
        && Stream.of("KafkaListener", "KafkaListeners", "KafkaHandler")
            .anyMatch(
                name -> annotations().isPresent("org.springframework.kafka.annotation." + name));
  }

  /**
   * Returns the annotations of the method and of those that it overrides, with meta-annotations.
   */
  MergedAnnotations annotations() {
    return MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
  }

  ResolvableType returnType() {
    return ResolvableType.forMethodReturnType(method, type);
  }

  /** Fails unless the work of the method is over when it returns. */
  void requireSynchronous() {
    Class<?>[] parameters = method.getParameterTypes();
    if (parameters.length > 0
        && parameters[parameters.length - 1].getName().equals("kotlin.coroutines.Continuation")) {
      throw refusal(
          "is a Kotlin suspend function, which may return before its work completes",
          "Remove suspend, and use runBlocking if needed.");
    }
    ResolvableType result = returnType();
    if (isA(result.toClass(), "org.springframework.http.HttpEntity")) {
      result = result.getGeneric(0);
    }
    Class<?> body = result.toClass();
    if (isAsynchronous(body)) {
      throw refusal(
          "returns the asynchronous type %s, so its outcome cannot be stored"
              .formatted(body.getSimpleName()),
          "Wait for the result and return it, or remove @Idempotent.");
    }
  }

  static boolean isAsynchronous(Class<?> result) {
    return ASYNCHRONOUS.stream().anyMatch(name -> isA(result, name))
        || ReactiveAdapterRegistry.getSharedInstance().getAdapter(result) != null;
  }

  /** Tests for a supertype that may be missing from the class path. */
  static boolean isA(@Nullable Class<?> type, String name) {
    return type != null
        && (type.getName().equals(name)
            || isA(type.getSuperclass(), name)
            || Stream.of(type.getInterfaces()).anyMatch(each -> isA(each, name)));
  }

  /**
   * Returns the exception that stops the startup.
   *
   * @param problem continues the sentence "The method is @Idempotent, but"
   */
  StartRefusedException refusal(String problem, String action) {
    return new StartRefusedException(
        "%s is annotated with @Idempotent, but %s.".formatted(this, problem), action, null);
  }

  @Override
  public String toString() {
    return Stream.of(method.getParameterTypes())
        .map(Class::getSimpleName)
        .collect(Collectors.joining(", ", type.getName() + "#" + method.getName() + "(", ")"));
  }
}
