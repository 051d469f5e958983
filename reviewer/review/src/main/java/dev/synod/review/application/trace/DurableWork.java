package dev.synod.review.application.trace;

import dev.synod.core.effect.Action;
import dev.synod.core.effect.LibraryCall;
import dev.synod.core.effect.Trait;
import dev.synod.review.application.operation.EntryPoint;
import dev.synod.review.application.operation.Scope;
import dev.synod.review.application.operation.Target;
import dev.synod.review.application.syntax.JavaType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Evaluates the calls that define task queues and sagas, and those that add work to them. */
record DurableWork(Interpreter interpreter, Call call, LibraryCall row) {

  /** Hands over the handlers among the arguments, and returns the queue or the saga. */
  Value register() {
    Terms.Queue queue =
        row.has(Trait.NAMING)
            ? new Terms.Queue(call.argument(0).text(), call.argument(1).type())
            : call.receiver()
                .terms()
                .all(Terms.Queue.class)
                .findFirst()
                .orElse(
                    new Terms.Queue(
                        "?",
                        call.receiver().type().arguments().stream()
                            .findFirst()
                            .orElse(JavaType.UNKNOWN)));
    int count = call.arguments().size();
    if (row.action() == Action.HANDLER && count > (row.has(Trait.NAMING) ? 2 : 0)) {
      handOver(EntryPoint.Kind.TASK, "task " + queue.name(), queue, call.arguments().getLast());
    } else if (!row.has(Trait.NAMING)) {
      String step = call.argument(0).text() + " of saga " + queue.name();
      handOver(EntryPoint.Kind.STEP, "step " + step, queue, call.argument(1));
      if (count > 2) {
        handOver(EntryPoint.Kind.COMPENSATION, "compensation " + step, queue, call.argument(2));
      }
    }
    return Value.of(JavaType.named(row.result())).with(queue);
  }

  private void handOver(EntryPoint.Kind kind, String name, Terms.Queue queue, Value handler) {
    Trace trace = interpreter.trace;
    String method =
        switch (kind) {
          case STEP -> "run";
          case COMPENSATION -> "undo";
          default -> "handle";
        };
    String context = kind == EntryPoint.Kind.TASK ? "task.Task" : "saga.StepKey";
    List<Value> arguments =
        Stream.of(
                Value.of(queue.payload()).withParameters(trace.parameter("payload")),
                Value.of(JavaType.named("dev.synod.patterns." + context))
                    .withParameters(trace.parameter("key")),
                Value.of(JavaType.named("java.sql.Connection")))
            .limit(row.has(Trait.TRANSACTIONAL) ? 3 : 2)
            .toList();
    Supplier<Value> body = () -> invoke(handler, arguments, method);
    interpreter.handovers.add(
        new Interpreter.Handover(
            kind,
            name,
            queue.name(),
            call.location(),
            row.has(Trait.TRANSACTIONAL)
                ? () -> trace.committingOnce(trace.scope.name(), call.location(), body)
                : () -> trace.within(trace.open(Scope.Kind.REPEATED), body)));
  }

  /** A handler whose code is not found counts as followed only in part, which the report says. */
  private Value invoke(Value handler, List<Value> arguments, String method) {
    if (handler.callback() == null && handler.type().methods(method).isEmpty()) {
      interpreter.cuts++;
      return Value.UNKNOWN;
    }
    return interpreter.dispatch(new Call(handler, "handler", method, arguments, call.location()));
  }

  /** Records the addition of a task, an outbox record or a saga. */
  Value add() {
    Terms queue = call.receiver().terms();
    List<Trait> traits = new ArrayList<>(row.traits());
    if (row.has(Trait.TRANSACTIONAL) && call.argument(0).isNewInEachRun()) {
      traits.add(Trait.VARYING);
    }
    if (queue.names().anyMatch("inOrderOf"::equals)) {
      traits.add(Trait.ORDERED);
    }
    if (queue.names().anyMatch("in"::equals)
        || call.argument(0).type().simpleName().equals("Connection")) {
      traits.add(Trait.MANUAL);
    }
    Target target =
        new Target.Queue(
            queue
                .all(Terms.Queue.class)
                .filter(any -> !call.method().equals("signal"))
                .map(Terms.Queue::name)
                .toList(),
            row.has(Trait.OUTBOX) ? call.argument(1).terms().literals().toList() : List.of());
    return interpreter.trace.resultOf(interpreter.trace.add(Action.DURABLE, traits, call, target));
  }
}
