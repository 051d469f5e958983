package dev.synod.review.application.trace;

import dev.synod.core.effect.Action;
import dev.synod.core.effect.LibraryCall;
import dev.synod.core.effect.Trait;
import dev.synod.core.effect.Vocabulary;
import dev.synod.review.application.operation.Effect;
import dev.synod.review.application.operation.EntryPoint;
import dev.synod.review.application.operation.Scope;
import dev.synod.review.application.operation.Target;
import dev.synod.review.application.project.Service;
import dev.synod.review.application.syntax.Annotation;
import dev.synod.review.application.syntax.SourceType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the messages and requests to other systems. */
record RemoteCalls(Interpreter interpreter) {

  private static final Pattern VERB = Pattern.compile("(?i)get|head|post|put|patch|delete");

  /** A timeout other than that for connecting, or an HTTP library that has one by default. */
  private static final Pattern TIMEOUT =
      Pattern.compile("(?i)^(?!.*connect).*timeout|HttpComponents|OkHttp|Jetty");

  private static final Pattern RETRYING = Pattern.compile("RetryOperator|retryWhen");
  private static final Pattern CLIENT = Pattern.compile("(Client|Api|Gateway)$");

  Value call(Call call, LibraryCall row) {
    Terms terms = call.inputs().terms();
    Matcher named = VERB.matcher(call.method());
    String verb =
        named.lookingAt()
            ? named.group()
            : terms
                .names()
                .map(each ->
                    each.startsWith("Http") ? each.substring(4).toUpperCase(Locale.ROOT) : each)
                .filter(each -> Fields.isConstant(each) && VERB.matcher(each).matches())
                .findFirst()
                .orElse("");
    String caller = interpreter.trace.scope.name();
    Target.Remote target =
        new Target.Remote(
            caller.substring(0, Math.max(0, caller.lastIndexOf('.'))),
            verb.toUpperCase(Locale.ROOT),
            terms.literals().toList(),
            creationOf(call.receiver().terms()));
    List<Trait> traits = new ArrayList<>(row.traits());
    if (Stream.concat(terms.names(), terms.literals()).anyMatch(TIMEOUT.asPredicate())
        || terms.all(Terms.Intercepted.class).findAny().isPresent()
        || interpreter.trace.timed.contains(target.creation())) {
      traits.add(Trait.TIMED);
    }
    if (call.receiver().terms().hasName(RETRYING)) {
      traits.add(Trait.RETRIED);
    }
    return add(row.action(), traits, call, target, terms);
  }

  /**
   * Records a timeout that a setter gives to a client, because the caller may use another variable.
   */
  void configure(Call call) {
    if (call.method().startsWith("set") && TIMEOUT.matcher(call.method()).find()) {
      call.receiver()
          .terms()
          .all(Terms.Client.class)
          .forEach(each -> interpreter.trace.timed.add(each.creation()));
    }
  }

  /** A client that has a part from outside the source may get its timeout from that part. */
  private static Target.@Nullable Creation creationOf(Terms client) {
    List<String> injected = client.all(Terms.Injected.class).map(Terms.Injected::type).toList();
    return client
        .all(Terms.Client.class)
        .map(Terms.Client::creation)
        .filter(any ->
            injected.stream()
                .noneMatch(type -> type.matches(".*(Factory|Connector|Client|Template)")))
        .findFirst()
        .map(each ->
            new Target.Creation(
                each.type(),
                each.location(),
                injected.stream().anyMatch(type -> type.endsWith("Builder"))))
        .orElse(null);
  }

  /** Records a request that is never sent, if that is what a discarded value stands for. */
  void drop(Value discarded, Call call) {
    if (discarded.type().source() == null
        && interpreter
            .program
            .libraryCall(discarded.type(), "")
            .filter(row -> row.has(Trait.UNSENT))
            .isPresent()) {
      interpreter.trace.add(Action.CALL, List.of(Trait.UNSENT), call, Target.NONE);
    }
  }

  /** Evaluates a method of a Feign client or an HTTP interface. */
  Value callDeclared(Call call, SourceType.Method method) {
    Annotation mapping = method.annotations().find(Action.ROUTE).orElseThrow();
    List<String> addresses = new ArrayList<>();
    for (Annotation each : call.receiver().type().annotations().plus(method.annotations()).all()) {
      if (each.name().equals("FeignClient") || each.call().action() == Action.ROUTE) {
        Stream.of("name", "value", "url", "path")
            .map(key -> interpreter.beans.textOf(each, key))
            .filter(text -> !text.isEmpty())
            .forEach(addresses::add);
      }
    }
    Value inputs = call.inputs();
    for (int at = 0; at < method.arity(); at++) {
      for (String name : method.parameterNames(at)) {
        inputs = withKey(name, call.argument(at), inputs.named(name));
      }
    }
    return add(
        Action.CALL,
        new ArrayList<>(),
        call,
        new Target.Remote(call.receiver().type().simpleName(), verbOf(mapping), addresses, null),
        inputs.terms());
  }

  /** Returns the HTTP method that an annotation selects, or an empty string. */
  static String verbOf(Annotation mapping) {
    Matcher verb =
        VERB.matcher(
            mapping.name()
                + mapping.value(mapping.name().equals("RequestLine") ? "value" : "method"));
    return verb.find() ? verb.group().toUpperCase(Locale.ROOT) : "";
  }

  /** Records a call with unknown effects, and what the names clearly say about a client's call. */
  Value callUnknown(Call call) {
    String type = call.receiver().type().name().replaceFirst("^(\\p{Ll}\\w*\\.)*", "");
    Target.Remote target = new Target.Remote(type, "", List.of(), null);
    interpreter.handOver(call, EntryPoint.Kind.METHOD);
    Effect unknown = interpreter.trace.add(Action.UNKNOWN, List.of(), call, target);
    if (call.receiver().type().source() == null
        && !Vocabulary.BOOKKEEPING.occursIn(type)
        && !Vocabulary.COORDINATION_STORE.occursIn(type)) {
      List<Trait> traits = new ArrayList<>(List.of(Trait.ASSUMED));
      if (Vocabulary.SEND_VERB.begins(call.method()) && Vocabulary.MESSAGING.occursIn(type)) {
        return add(Action.SEND, traits, call, target, Terms.NONE);
      }
      if (CLIENT.matcher(type).find() && (!call.arguments().isEmpty() || type.endsWith("Api"))) {
        return add(Action.CALL, traits, call, target, call.inputs().terms());
      }
    }
    return interpreter.trace.resultOf(unknown);
  }

  private Value add(
      Action action, List<Trait> traits, Call call, Target.Remote target, Terms terms) {
    if (action == Action.CALL && !traits.contains(Trait.REPEATABLE) && isQuery(call, target)) {
      traits.add(Trait.QUERY);
    }
    keyIn(terms)
        .or(() -> interceptedKey(terms, target))
        .filter(key -> !key.newInRetry())
        .ifPresent(key ->
            traits.addAll(
                List.of(Trait.REPEATABLE, key.newInRedelivery() ? Trait.VARYING : Trait.KEYED)));
    if (target.verb().matches("PUT|DELETE")
        || (action == Action.CALL
            && purposeOf(call).anyMatch(Vocabulary.REPEATABLE_VERB::begins))) {
      traits.add(Trait.REPEATABLE);
    }
    // The last method of a fluent request, such as toBodilessEntity, does not say what is sent.
    boolean fluent =
        !target.verb().isEmpty()
            && call.receiver().type().name().matches("(.*\\.)?(Rest|Web)Client\\b.*");
    Call named =
        fluent
            ? new Call(
                call.receiver(),
                call.variable(),
                target.verb().toLowerCase(Locale.ROOT),
                call.arguments(),
                call.location())
            : call;
    return interpreter.trace.resultOf(interpreter.trace.add(action, traits, named, target));
  }

  /**
   * A POST is a query if its path or the method that wraps the POST says so, or fetches a token.
   */
  private boolean isQuery(Call call, Target.Remote target) {
    if (target.verb().isEmpty()) {
      return Stream.of(Vocabulary.SEND_VERB, Vocabulary.COMMAND_VERB, Vocabulary.REPEATABLE_VERB)
              .noneMatch(verbs -> verbs.begins(call.method()))
          || call.method().equals("send");
    }
    Stream<String> lastSegments =
        target.addresses().stream()
            .filter(each -> each.contains("/"))
            .map(each -> each.substring(each.lastIndexOf('/') + 1));
    return target.verb().matches("GET|HEAD")
        || (target.verb().equals("POST")
            && Stream.concat(purposeOf(call), lastSegments)
                .anyMatch(name ->
                    Vocabulary.QUERY_VERB.begins(name)
                        || Vocabulary.GENERATED_SECRET.occursIn(name)));
  }

  /** Returns the name of a declared method, or those of the methods that only wrap a request. */
  private Stream<String> purposeOf(Call call) {
    if (call.receiver().type().source() != null) {
      return Stream.of(call.method());
    }
    List<Effect> earlier =
        interpreter.trace.effects.stream()
            .filter(each -> each.target() instanceof Target.Rows)
            .toList();
    return Stream.concat(
        Stream.of(call.method()).filter(name -> !name.matches("retrieve|to.*")),
        interpreter
            .trace
            .scope
            .outward()
            .filter(each -> each.kind() == Scope.Kind.METHOD)
            .limit(3)
            .takeWhile(method -> earlier.stream().noneMatch(each -> each.scope().isWithin(method)))
            .map(method -> method.name().substring(method.name().lastIndexOf('.') + 1)));
  }

  /** Adds a header or a parameter to a request, if the name is that of an idempotency key. */
  static Value withKey(String name, Value key, Value request) {
    return name.contains("?") || !namesKey(name) ? request : asKey(key, request);
  }

  /** Returns a part of a request that carries an idempotency key. */
  static Value asKey(Value key, Value request) {
    return request.with(
        new Terms.Key(
            key.terms().all(Terms.NewInEachAttempt.class).findAny().isPresent(),
            key.isNewInEachRun()));
  }

  /** If only a name suggests a key, any random value in the request may be that key. */
  private static Optional<Terms.Key> keyIn(Terms request) {
    return request
        .all(Terms.Key.class)
        .reduce((first, last) -> last)
        .or(() ->
            Stream.concat(request.names(), request.literals())
                .filter(RemoteCalls::namesKey)
                .findAny()
                .map(any ->
                    new Terms.Key(
                        request
                            .all(Terms.NewInEachAttempt.class)
                            .anyMatch(Terms.NewInEachAttempt::unique),
                        false)));
  }

  /**
   * Synod's interceptor derives the key from the enclosing task, step or idempotent method, or else
   * draws one.
   */
  private Optional<Terms.Key> interceptedKey(Terms request, Target.Remote target) {
    Scope scope = interpreter.trace.scope;
    boolean derived =
        Stream.of(Scope.Kind.ONCE, Scope.Kind.COMMITS_ONCE, Scope.Kind.REPEATED)
            .anyMatch(kind -> scope.nearest(kind).isPresent());
    return request
        .all(Terms.Intercepted.class)
        .filter(each -> sendsKey("synod.calls." + each.service(), target))
        .findAny()
        .map(any -> new Terms.Key(!derived && scope.isWithin(Scope.Kind.RETRY), !derived));
  }

  private boolean sendsKey(String service, Target.Remote target) {
    Service.Properties properties = interpreter.beans.service.properties();
    String endpoint =
        properties.sectionsOf(service + ".endpoints").stream()
            .filter(each ->
                properties
                    .first(each + ".route")
                    .filter(route ->
                        target.addresses().stream()
                            .anyMatch(path ->
                                path.replaceAll("\\{\\w*}", "{}")
                                    .endsWith(route.replaceAll("^\\w+ +|(?<=\\{)\\w+", ""))))
                    .isPresent())
            .findFirst()
            .orElse(service);
    return properties
        .first(endpoint + ".idempotency-key", service + ".idempotency-key")
        .equals(Optional.of("true"));
  }

  private static boolean namesKey(String name) {
    return name.length() < 64 && Vocabulary.IDEMPOTENCY_KEY.matches(Tables.column(name));
  }
}
