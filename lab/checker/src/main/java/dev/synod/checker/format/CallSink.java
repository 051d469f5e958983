package dev.synod.checker.format;

import dev.synod.checker.specification.Specification;
import dev.synod.core.history.CallTable;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes a history of calls; refuses those that a data type does not have, if one is given. */
final class CallSink implements Sink {

  /**
   * Where no instants are known, all calls have this one: calls of different processes that touch
   * are concurrent, those of one process keep their order.
   */
  private static final long SOME_TIME = 0;

  private final CallTable.Builder calls = new CallTable.Builder();
  private final @Nullable Specification<?> type;

  CallSink(@Nullable Specification<?> type) {
    this.type = type;
  }

  @Override
  public int size() {
    return calls.size();
  }

  @Override
  public int invoke(Exchange exchange) {
    if (type != null) {
      require(type, exchange.operation());
    }
    return calls.invoke(exchange.process(), exchange.operation(), exchange.invoked());
  }

  private static <S> void require(Specification<S> type, Operation operation) {
    try {
      type.step(type.initial(), operation, null);
    } catch (IllegalArgumentException reason) {
      throw new IllegalArgumentException(
          "an operation of " + type.name() + ": " + reason.getMessage(), reason);
    }
  }

  @Override
  public void complete(int call, Exchange exchange, Outcome outcome, long instant) {
    calls.complete(call, outcome, instant);
  }

  @Override
  public void transaction(
      int session, Operation.Transaction transaction, Outcome outcome, List<Position> at) {
    calls.complete(calls.invoke(session, transaction, SOME_TIME), outcome, SOME_TIME);
  }

  History history() {
    return new History(calls.build());
  }
}
