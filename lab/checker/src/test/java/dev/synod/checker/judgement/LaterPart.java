package dev.synod.checker.judgement;

import dev.synod.checker.specification.Counter;
import dev.synod.checker.specification.Mutex;
import dev.synod.checker.specification.RegisterType;
import dev.synod.checker.specification.Semaphore;
import dev.synod.checker.specification.Specification;
import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A history from some instant on. What was open then may have taken effect before, in it, or not.
 *
 * @param after the instant
 */
record LaterPart(Specification<?> type, long after) {

  List<Call> of(List<Call> calls) {
    List<Call> later = new ArrayList<>();
    for (Call call : calls) {
      if (call.invoked() > after) {
        later.add(call);
      } else if (call.completed() > after && !type.isPure(call.operation(), result(call))) {
        // The process goes on, as another one.
        later.add(
            new Call(
                call.process() + 1_000_000,
                call.operation(),
                new Outcome.Unknown("open"),
                call.invoked(),
                Call.NEVER));
      }
    }
    return later;
  }

  private static @Nullable Value result(Call call) {
    return call.outcome() instanceof Outcome.Ok(Value value) ? value : null;
  }

  /** All states that there may be at any time; none if that is not known. */
  static List<?> statesBefore(Specification<?> type, History history) {
    return switch (type) {
      case RegisterType registers -> values(history);
      case Counter counter -> LongStream.rangeClosed(-40, 40).boxed().toList();
      case Semaphore(long permits) -> LongStream.rangeClosed(0, permits).boxed().toList();
      case Mutex(long least) ->
          LongStream.rangeClosed(least, least + 40)
              .boxed()
              .flatMap(last -> Stream.of(new Mutex.Lock(false, last), new Mutex.Lock(true, last)))
              .toList();
      default -> List.of();
    };
  }

  private static List<Value> values(History history) {
    Set<Value> values = new LinkedHashSet<>(List.of(Value.NIL, Value.of("nowhere")));
    for (Call call : history.calls()) {
      if (result(call) != null) {
        values.add(result(call));
      }
      switch (call.operation()) {
        case Operation.Write write -> values.add(write.value());
        case Operation.CompareAndSet cas -> {
          values.add(cas.expected());
          values.add(cas.update());
        }
        case Operation.Append append -> {
          return List.of();
        }
        default -> {}
      }
    }
    return List.copyOf(values);
  }
}
