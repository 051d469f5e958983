package dev.synod.spring.idempotency;

import dev.synod.patterns.idempotency.ActionFailedException;
import dev.synod.patterns.idempotency.ActionResult;
import dev.synod.patterns.idempotency.Fingerprint;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.Outcome;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.store.Bytes;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Intercepts one method of one bean that has a key expression or is a Kafka listener. */
final class KeyedMethod implements MethodInterceptor {

  private final AnnotatedMethod method;
  private final String operation;
  private final IdempotentBeans beans;
  private final Optional<ParameterExpression> key;
  private final Optional<ParameterExpression> payload;
  private final ResultCodec<Optional<Object>> codec;
  private final boolean isListener;

  /** Rolls back a call that has returned normally after {@code nack}. */
  private static final class RejectedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    RejectedException() {
      super("The listener rejected the message", null, true, false);
    }
  }

  /** Creates the interceptor, or throws {@link dev.synod.spring.StartRefusedException}. */
  KeyedMethod(
      AnnotatedMethod method, String operation, IdempotentBeans beans, BeanFactory factory) {
    KeyedMethodChecks.check(method);
    this.method = method;
    this.operation = operation;
    this.beans = beans;
    this.key = expression(method, method.how().key(), factory);
    this.payload = expression(method, method.how().payload(), factory);
    this.codec = codec(method);
    this.isListener = KeyedMethodChecks.isListener(method);
  }

  private static Optional<ParameterExpression> expression(
      AnnotatedMethod method, String text, BeanFactory factory) {
    return text.isEmpty()
        ? Optional.empty()
        : Optional.of(new ParameterExpression(method, text, factory));
  }

  AnnotatedMethod method() {
    return method;
  }

  private static boolean returnsNothing(AnnotatedMethod method) {
    return ClassUtils.isVoidType(method.returnType().toClass());
  }

  private static ResultCodec<Optional<Object>> codec(AnnotatedMethod method) {
    Type type = method.method().getGenericReturnType();
    try {
      return ResultCodec.ofValues(
          returnsNothing(method)
              ? String.class
              : type instanceof TypeVariable ? method.returnType().toClass() : type);
    } catch (IllegalArgumentException unsupported) {
      throw method.refusal(
          "its return value cannot be stored for duplicates: " + unsupported.getMessage(),
          "Return void, an identifier, or a record of these types (in Kotlin, a @JvmRecord data"
              + " class). The JSON mapper is not used, because a result that it cannot read back"
              + " would fail only after the method has run.");
    }
  }

  @Override
  public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
    @Nullable Object[] arguments = invocation.getArguments();
    Optional<IdempotencyKey> found =
        CanonicalText.key(
            key.isPresent() ? key.get().evaluate(arguments) : OutboxId.of(method, arguments));
    if (found.isEmpty() && method.how().required()) {
      throw new IllegalArgumentException(
          "The idempotency key %s of %s is null or blank".formatted(method.how().key(), method));
    }
    Optional<Request> request = found.map(each -> request(each, arguments));
    try {
      return beans
          .transactionsOf(method)
          .run(attempt -> new Call((ProxyMethodInvocation) invocation, attempt).run(request))
          .orElse(null);
    } catch (RejectedException redelivered) {
      return null;
    } catch (InterruptedException interrupt) {
      if (!ReflectionUtils.declaresException(method.method(), InterruptedException.class)) {
        Thread.currentThread().interrupt(); // The proxy wraps the exception, which would hide it.
      }
      throw interrupt;
    }
  }

  private record Request(IdempotencyScope scope, IdempotencyKey key, Fingerprint fingerprint) {}

  private Request request(IdempotencyKey found, @Nullable Object[] arguments) {
    IdempotentCall call =
        new IdempotentCall(method.method(), Arrays.asList(arguments), name -> null);
    String compared =
        payload.map(each -> each.evaluate(arguments)).map(CanonicalText::of).orElse("");
    return new Request(
        beans.scopes().of(call, "", operation), found, Fingerprint.of(Bytes.utf8(compared)));
  }

  /** A call within one transaction. */
  private final class Call {

    private final ProxyMethodInvocation invocation;
    private final RecordTransactions.Attempt attempt;
    private final @Nullable Object[] arguments;
    private final List<DeferredAcknowledgment> acknowledgments = new ArrayList<>();
    private @Nullable Exception thrown;

    Call(ProxyMethodInvocation invocation, RecordTransactions.Attempt attempt) {
      this.invocation = invocation;
      this.attempt = attempt;
      this.arguments = invocation.getArguments().clone();
    }

    Optional<Object> run(Optional<Request> request) throws Exception {
      deferAcknowledgments();
      Optional<Object> result =
          request.isPresent() ? once(request.get()) : attempt.runWithoutRecord(this::proceed);
      acknowledgments.forEach(each -> attempt.onCommit(each::committed));
      return result;
    }

    private void deferAcknowledgments() {
      Class<?>[] types = method.method().getParameterTypes();
      for (int index = 0; index < types.length; index++) {
        Object original = arguments[index];
        if (original != null && DeferredAcknowledgment.supports(types[index])) {
          acknowledgments.add(new DeferredAcknowledgment(types[index], original));
          arguments[index] = acknowledgments.getLast().proxy();
        }
      }
      if (acknowledgments.isEmpty()
          && isListener
          && Stream.of(arguments).anyMatch(DeferredAcknowledgment::isHiddenIn)) {
        throw new IllegalStateException(
            method
                + " is annotated with @Idempotent and uses manual acknowledgment, so it requires an"
                + " Acknowledgment parameter");
      }
    }

    private Optional<Object> once(Request request) throws Exception {
      Outcome<Optional<Object>> outcome;
      try {
        outcome =
            attempt
                .idempotency()
                .execute(
                    request.scope(),
                    request.key(),
                    request.fingerprint(),
                    codec,
                    context -> new ActionResult.Definite<>(proceed()));
      } catch (ActionFailedException wrapped) {
        throw thrown == null ? wrapped : thrown;
      }
      if (thrown != null) {
        throw thrown;
      }
      if (outcome
          instanceof
          Outcome.Completed<Optional<Object>>(Optional<Object> value, boolean replayed)) {
        return replayed ? skipped(value) : value;
      }
      if (outcome instanceof Outcome.ResultNotKept && returnsNothing(method)) {
        return skipped(Optional.empty());
      }
      throw new IdempotentCallException(operation, request.key(), outcome);
    }

    /** The method has not run, and so has not acknowledged the duplicate. */
    private Optional<Object> skipped(Optional<Object> stored) {
      acknowledgments.forEach(DeferredAcknowledgment::acknowledge);
      return stored;
    }

    private Optional<Object> proceed() throws Exception {
      try {
        Object result = invocation.invocableClone(arguments).proceed();
        if (acknowledgments.stream().anyMatch(DeferredAcknowledgment::isRejected)) {
          throw new RejectedException();
        }
        return Optional.ofNullable(result);
      } catch (Exception failure) {
        thrown = failure;
        throw failure;
      } catch (Error failure) {
        throw failure;
      } catch (Throwable neither) {
        throw new IllegalStateException(neither);
      }
    }
  }
}
