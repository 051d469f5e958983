package dev.synod.review.application.trace;

import dev.synod.core.effect.Action;
import dev.synod.review.application.operation.Origin;
import dev.synod.review.application.operation.Scope;
import dev.synod.review.application.operation.Target;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Evaluates calls on collections, optionals, streams and futures, which pass on their elements. */
record Containers(Interpreter interpreter) {

  private static final Pattern TO_ELEMENT =
      Pattern.compile(
          "get(First|Last|Value|Body|Object|OrDefault|IfAvailable)?|orElse(Get|Throw)?|next|poll"
              + "|join|block|computeIfAbsent");
  private static final Pattern TO_SUMMARY =
      Pattern.compile(
          "isPresent|isEmpty|size|count|hasNext|contains(Key|All)?|(any|all|none)Match");
  private static final Pattern TO_MAPPED =
      Pattern.compile("(map|flatMap|concatMap)(To\\w+|Many)?|then(Apply|Compose)(Async)?");
  private static final Pattern KEYED = Pattern.compile("put|get(OrDefault)?|containsKey|entrySet");
  private static final Pattern ADDING = Pattern.compile("add(All)?|put(All)?|offer|set");
  private static final Pattern OTHER =
      Pattern.compile(
          "(parallelS|s)tream|filter|forEach|ifPresent(OrElse)?|peek|sorted|distinct"
              + "|limit|skip|collect|to(List|Array)|iterator|values"
              + "|entrySet|getContent|find(First|Any)|min|max|remove(If|All)?|or|subList"
              + "|switchIfEmpty|doOn\\w+|thenAccept");

  /** Returns whether a method is one of a container, and not of the element. */
  static boolean hasMethod(String name) {
    return Stream.of(TO_ELEMENT, OTHER, TO_SUMMARY, TO_MAPPED, ADDING)
        .anyMatch(each -> each.matcher(name).matches());
  }

  static boolean adds(Call call) {
    return ADDING.matcher(call.method()).matches() && !call.arguments().isEmpty();
  }

  Value apply(Call call) {
    Value container = call.receiver().withText("?");
    String name = call.method();
    new LibraryEffects(interpreter).mark(call);
    recordSharedAccess(call);
    Value fromCallbacks = name.equals("orElseThrow") ? Value.UNKNOWN : runCallbacks(call);
    if (name.equals("orElseThrow")) {
      interpreter.trace.asserted =
          interpreter.trace.asserted.plus(interpreter.trace.outcomes(container, Origin::present));
    }
    if (name.equals("forEach") || name.equals("ifPresent")) {
      new RemoteCalls(interpreter).drop(fromCallbacks, call);
    }
    if (adds(call) || name.startsWith("remove")) {
      interpreter.fields.changeCollection(call);
    }
    if (adds(call)) {
      return call.arguments().getLast().inContainer().including(call.inputs()).withText("?");
    }
    if (TO_MAPPED.matcher(name).matches()) {
      return fromCallbacks
          .inContainer()
          .withText("?")
          .from(fromCallbacks.origins().isEmpty() ? container.origins() : Origins.NONE);
    }
    if (TO_SUMMARY.matcher(name).matches()) {
      return call.inputs()
          .including(fromCallbacks)
          .withText(
              Map.of("isPresent", Value.PRESENT, "isEmpty", Value.ABSENT).getOrDefault(name, "?"));
    }
    if (name.equals("orElse") || name.equals("orElseGet")) {
      return (name.equals("orElse") ? call.argument(0) : fromCallbacks).or(container.element());
    }
    if (name.equals("filter")) {
      interpreter.trace.guards = interpreter.trace.guards.plus(fromCallbacks.origins());
      return container.instance() == null ? container.from(fromCallbacks.origins()) : container;
    }
    return TO_ELEMENT.matcher(name).matches()
        ? container
            .element()
            .including(name.equals("get") ? call.argument(0).detached() : Value.UNKNOWN)
        : container;
  }

  private void recordSharedAccess(Call call) {
    if (KEYED.matcher(call.method()).matches()
        && call.receiver()
            .terms()
            .all(Terms.Shared.class)
            .anyMatch(each -> each.field().equals(call.variable()))) {
      Action action = call.method().equals("put") ? Action.REMEMBER : Action.RECALL;
      interpreter.trace.add(
          action,
          List.of(),
          call.variable(),
          call.location(),
          call.inputs().sources(),
          Target.NONE);
    }
  }

  /** A callback runs only if the container has an element, or only if it has none. */
  private Value runCallbacks(Call call) {
    Trace trace = interpreter.trace;
    List<Value.Callback> callbacks =
        call.arguments().stream().flatMap(each -> Stream.ofNullable(each.callback())).toList();
    List<Value> element =
        call.method().equals("orElseGet") ? List.of() : List.of(call.receiver().element());
    Supplier<Value> run = () -> interpreter.either(callbacks, each -> each.call(element));
    if (call.method().startsWith("ifPresent") || element.isEmpty()) {
      return trace.guardedBy(
          call.receiver()
              .origins()
              .plus(
                  element.isEmpty()
                      ? trace.outcomes(call.receiver(), Origin::absent)
                      : Origins.NONE),
          run);
    }
    return trace.within(
        trace.open(call.method().equals("forEach") ? Scope.Kind.LOOP : Scope.Kind.BRANCH), run);
  }
}
