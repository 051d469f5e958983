package dev.synod.review.application.trace;

import dev.synod.core.effect.Action;
import dev.synod.core.effect.Trait;
import dev.synod.core.effect.Vocabulary;
import dev.synod.engines.store.Location;
import dev.synod.review.application.operation.Effect;
import dev.synod.review.application.operation.Scope;
import dev.synod.review.application.operation.Target;
import dev.synod.review.application.syntax.Annotation;
import dev.synod.review.application.syntax.Annotations;
import dev.synod.review.application.syntax.JavaType;
import dev.synod.review.application.syntax.SourceType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/** Applies what Spring puts around a bean's method: transactions, retries, aspects and events. */
record Proxies(Interpreter interpreter) {

  /** The failures after which the other system may have done its work. */
  private static final Pattern AMBIGUOUS_FAILURE =
      Pattern.compile(
          "^$|\\b(Runtime|IO|Feign)?Exception\\b|Throwable|RestClient|WebClient|ResourceAccess"
              + "|Lock|Timeout|Server|Retryable");

  private static final Pattern OFFSET = Pattern.compile("-?\\d{1,10}$");
  private static final Pattern LOCKING =
      Pattern.compile("(?i)(try|get)?(lock|acquire|obtain)(lock)?");
  private static final Pattern UNLOCKING = Pattern.compile("(?i)unlock|release(lock)?");

  Value invoke(Call call, SourceType.Method method) {
    Trace trace = interpreter.trace;
    Supplier<Value> body = () -> inlineOrLock(call, method);
    if (call.receiver().instance() != null || method.is(Modifier.STATIC)) {
      return body.get();
    }
    if (call.variable().isEmpty() || call.variable().equals("super")) {
      boolean bypassed =
          method.annotations().has(Action.TRANSACTION) && trace.scope.transaction().isEmpty();
      return bypassed
          ? trace.within(trace.open(Scope.Kind.BYPASSED, method.title(), call.location()), body)
          : body.get();
    }
    Annotations annotations =
        method.inheritedAnnotations().plus(method.owner().type().annotations());
    // From the inside out. An aspect without an order runs inside the transaction.
    body = advise(annotations, false, method, body);
    body = deduplicate(annotations, method, call.location(), body);
    body = surround(annotations, Action.TRANSACTION, method, call.location(), body);
    if (interpreter.beans.transactional.select(call.receiver().type(), method.name())
        && !annotations.has(Action.TRANSACTION)) {
      Supplier<Value> inner = body;
      body = () -> trace.inTransaction(List.of(), method.title(), call.location(), inner);
    }
    body = advise(annotations, true, method, body);
    for (Action action : List.of(Action.LOCKED, Action.RETRY, Action.ASYNC)) {
      body = surround(annotations, action, method, call.location(), body);
    }
    return body.get();
  }

  /**
   * Applies {@code @Idempotent} and {@code @Recurring}, whose attributes decide what can repeat.
   */
  private Supplier<Value> deduplicate(
      Annotations annotations, SourceType.Method method, Location at, Supplier<Value> body) {
    Annotation by =
        annotations
            .find(Action.ONCE)
            .or(() -> annotations.find(Action.JOB).filter(job -> job.call().has(Trait.RETRIED)))
            .orElse(null);
    if (by == null) {
      return body;
    }
    Trace trace = interpreter.trace;
    boolean job = by.call().action() == Action.JOB;
    // Other libraries have an annotation of the same name, which keeps its keys in Redis.
    boolean ofSynod = by.owner().resolve(by.name()).name().matches("\\w+|dev\\.synod\\..*");
    if (by.value("inTransaction").equals("true")
        || (ofSynod
            && !job
            && (by.attribute("key").isPresent() || !annotations.has(Action.ROUTE)))) {
      return () -> trace.committingOnce(method.title(), at, body);
    }
    Scope.Kind kind =
        job || by.value("recovery").contains("RUN_AGAIN") ? Scope.Kind.REPEATED : Scope.Kind.ONCE;
    return () -> trace.within(trace.open(kind, method.title(), at), body);
  }

  private Supplier<Value> surround(
      Annotations annotations,
      Action action,
      SourceType.Method method,
      Location at,
      Supplier<Value> body) {
    Annotation by = annotations.find(action).orElse(null);
    if (by == null
        || interpreter.beans.disabled.contains(by.name())
        || (action == Action.RETRY
            && !AMBIGUOUS_FAILURE
                .matcher(String.join(" ", by.values("retryFor", "value", "include", "includes")))
                .find())) {
      return body;
    }
    List<String> settings =
        List.of(
            by.value("propagation", "value"),
            by.value("isolation"),
            by.value("readOnly").equals("true") ? Scope.Flag.READ_ONLY.name() : "");
    Call withoutKey = new Call(Value.UNKNOWN, "", method.name(), List.of(), at);
    return () -> interpreter.trace.surround(by.call(), settings, method.title(), withoutKey, body);
  }

  private Supplier<Value> advise(
      Annotations annotations, boolean ordered, SourceType.Method target, Supplier<Value> body) {
    if (annotations.all().isEmpty()) {
      return body;
    }
    Supplier<Value> advised = body;
    List<SourceType.Method> all =
        interpreter.beans.advice.entrySet().stream()
            .filter(each -> annotations.has(each.getKey()))
            .flatMap(each -> each.getValue().stream())
            .sorted(Comparator.comparingLong(Proxies::orderOf).reversed())
            .toList();
    for (SourceType.Method advice : all) {
      if (ordered == (orderOf(advice) < Integer.MAX_VALUE)) {
        Supplier<Value> inner = advised;
        advised = () -> runAdvice(advice, target, inner);
      }
    }
    return advised;
  }

  /** Returns the order of an aspect. That of transactions is the highest number. */
  private static long orderOf(SourceType.Method advice) {
    JavaType aspect = advice.owner().type();
    String order =
        aspect
            .annotations()
            .find("Order")
            .map(each -> each.value("value"))
            .orElse(aspect.methods("getOrder").isEmpty() ? "" : "0");
    Matcher offset = OFFSET.matcher(order);
    long base =
        order.isEmpty() || order.matches(".*(LOWEST|MAX_VALUE).*")
            ? Integer.MAX_VALUE
            : order.contains("HIGHEST") ? Integer.MIN_VALUE : 0;
    return base + (offset.find() ? Long.parseLong(offset.group()) : 0);
  }

  /** Advice often has a shortcut that proceeds without its lock, so only its last call counts. */
  private Value runAdvice(
      SourceType.Method advice, SourceType.Method target, Supplier<Value> body) {
    Function<Value.Callback, Call> call =
        proceed ->
            new Call(
                Value.of(advice.owner().type()),
                "",
                advice.name(),
                List.of(Value.of(JavaType.named("ProceedingJoinPoint"), proceed)),
                target.location());
    if (interpreter.beans.proceedings.putIfAbsent(advice, 0) == null) {
      Interpreter trial = interpreter.apart();
      trial.inline(
          call.apply(unused ->
              trial.trace.resultOf(
                  trial.trace.add(Action.PROCEED, List.of(), "", advice.location()))),
          advice);
      List<Effect> calls =
          trial.trace.effects.stream().filter(each -> each.is(Action.PROCEED)).toList();
      boolean matters =
          trial.trace.effects.stream().anyMatch(each -> each.is(Action.LOCK))
              || calls.stream()
                  .anyMatch(each ->
                      !each.guards().isEmpty()
                          || each.scope().isWithin(Scope.Kind.RETRY)
                          || each.scope().transaction().isPresent());
      interpreter.beans.proceedings.put(advice, matters ? calls.size() : 0);
      interpreter.reached.addAll(trial.reached);
    }
    int[] remaining = {interpreter.beans.proceedings.getOrDefault(advice, 0)};
    if (remaining[0] == 0) {
      return body.get();
    }
    List<Value> results = new ArrayList<>();
    interpreter.inline(
        call.apply(unused -> {
          boolean locked =
              interpreter.trace.effects.stream().anyMatch(each -> each.is(Action.LOCK));
          if (results.isEmpty() && (--remaining[0] == 0 || locked)) {
            results.add(body.get());
          }
          return Value.UNKNOWN;
        }),
        advice);
    return results.isEmpty() ? body.get() : results.getFirst();
  }

  /** A hand-written lock counts as one effect, whichever store or service it uses. */
  private Value inlineOrLock(Call call, SourceType.Method method) {
    if (call.receiver().instance() != null) {
      return interpreter.inline(call, method);
    }
    boolean locks = LOCKING.matcher(method.name()).matches();
    if (!(locks || UNLOCKING.matcher(method.name()).matches())
        || call.arguments().stream().anyMatch(each -> each.callback() != null)
        || !Vocabulary.LOCK.occursIn(method.title())) {
      return interpreter.inline(call, method);
    }
    Interpreter trial = interpreter.apart();
    trial.inline(
        new Call(call.receiver().detached(), "", call.method(), List.of(), call.location()),
        method);
    List<Effect> effects = trial.trace.effects;
    // Rows of the same database are locked until the commit, or are no lock at all, as in an
    // account.
    if (effects.isEmpty()
        || effects.stream()
            .anyMatch(
                each -> each.is(Action.LOCK) || each.is(Action.UNLOCK) || each.has(Trait.EXCLUSIVE))
        || (effects.stream().anyMatch(Effect::isWrite)
            && !Vocabulary.LOCK.occursIn(method.owner().title()))) {
      return interpreter.inline(call, method);
    }
    interpreter.reached.addAll(trial.reached);
    return interpreter.trace.resultOf(
        interpreter.trace.add(
            locks ? Action.LOCK : Action.UNLOCK,
            effects.stream().anyMatch(Effect::isWrite) ? List.of(Trait.TRANSACTIONAL) : List.of(),
            call,
            Target.NONE));
  }

  private static Stream<JavaType> eventsOf(SourceType.Method listener) {
    return listener.arity() == 1
        ? Stream.of(listener.parameterType(0, JavaType.UNKNOWN))
        : listener.annotations().all().stream().flatMap(each -> each.classes("value", "classes"));
  }

  /** Calls the listeners of an application event. */
  void publish(Call publication) {
    Value event = publication.argument(0);
    for (SourceType.Method listener : interpreter.beans.listeners) {
      if (!event.type().isKnown() || eventsOf(listener).noneMatch(event.type()::isSubtypeOf)) {
        continue;
      }
      Call call =
          new Call(
              Value.of(listener.owner().type()),
              "listener",
              listener.name(),
              List.of(event),
              publication.location());
      Optional<Annotation> deferred =
          listener
              .annotations()
              .find(Action.AFTER_COMMIT)
              .filter(each -> !each.value("phase").contains("BEFORE_COMMIT"));
      // Spring Modulith stores the events of all transactional listeners.
      if (listener.annotations().has(Action.DURABLE)
          || (deferred.isPresent()
              && interpreter.beans.service.dependencies().stream()
                  .anyMatch(each ->
                      each.matches("spring-modulith-(starter|events)-(jpa|jdbc|mongodb)")))) {
        interpreter.trace.add(Action.DURABLE, List.of(), publication, Target.NONE);
      } else if (deferred.isEmpty()) {
        invoke(call, listener);
      } else if (deferred.get().value("phase").contains("ROLLBACK")) {
        interpreter.trace.within(
            interpreter.trace.open(Scope.Kind.CATCH), () -> invoke(call, listener));
      } else if (!interpreter.trace.deferUntilCommit(
              listener.title(), listener.location(), () -> invoke(call, listener))
          && deferred.get().value("fallbackExecution").equals("true")) {
        invoke(call, listener);
      }
    }
  }
}
