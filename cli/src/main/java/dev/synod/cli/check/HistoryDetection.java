package dev.synod.cli.check;

import dev.synod.checker.specification.Bank;
import dev.synod.checker.specification.Specification;
import dev.synod.checker.specification.Specifications;
import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Detects the data type and the initial value of a history from its operations. */
final class HistoryDetection {

  /** The candidates in order, types with few operations first. */
  static final List<Specification<?>> CANDIDATES =
      Stream.of(
              "register",
              "cas-register",
              "kv",
              "multi-register",
              "queue",
              "stack",
              "priority-queue",
              "mutex",
              "semaphore",
              "set",
              "counter",
              "log",
              "bank")
          .<Specification<?>>map(name -> Specifications.named(name, Value.NIL))
          .toList();

  private HistoryDetection() {}

  /**
   * The first data type that has all operations of the history, or else the most.
   *
   * @param workload the name of the recorded workload, which decides between several types; null if
   *     unknown
   */
  static String of(History history, @Nullable String workload) {
    List<Operation> kinds = kinds(history);
    if (workload != null) {
      for (Specification<?> type : CANDIDATES) {
        if (workload.contains(type.name()) && kinds.stream().allMatch(kind -> has(type, kind))) {
          return type.name();
        }
      }
    }
    if (kinds.stream().allMatch(Operation.Read.class::isInstance) && returnBalances(history)) {
      return "bank";
    }
    boolean collections = answers(history, Value.Sequence.class, false);
    boolean offsets = answers(history, Value.Int.class, true);
    String best = "";
    long most = -1;
    for (Specification<?> type : CANDIDATES) {
      String name = type.name();
      boolean ruledOut =
          (name.equals("set") && !collections && isCounter(kinds))
              || (name.equals("kv") && offsets);
      long had = kinds.stream().filter(operation -> has(type, operation)).count();
      if (!ruledOut && had > most) {
        best = name;
        most = had;
      }
    }
    return best;
  }

  /** Whether all calls are transactions, and there is one. */
  static boolean isOfTransactions(History history) {
    return history.size() > 0
        && history.calls().stream()
            .allMatch(call -> call.operation() instanceof Operation.Transaction);
  }

  /** Whether some call is a transfer between accounts. */
  static boolean hasTransfers(History history) {
    return history.calls().stream().anyMatch(call -> Bank.Transfer.of(call.operation()) != null);
  }

  /** One operation of each kind. Kinds differ in names and in the types of arguments. */
  private static List<Operation> kinds(History history) {
    Set<String> seen = new LinkedHashSet<>();
    return history.calls().stream()
        .map(Call::operation)
        .filter(operation -> seen.add(kind(operation)))
        .toList();
  }

  private static String kind(Operation operation) {
    return switch (operation) {
      case Operation.Apply(String key, String function, Value argument) ->
          function + " " + argument.getClass().getName();
      case Operation.Transaction(List<Operation> operations) ->
          operations.stream().map(HistoryDetection::kind).sorted().distinct().toList().toString();
      case Operation.Read read -> "read";
      case Operation.Write write -> "write";
      case Operation.CompareAndSet cas -> "cas";
      case Operation.Append append -> "append";
    };
  }

  private static boolean isCounter(List<Operation> kinds) {
    return kinds.stream()
        .allMatch(
            operation -> operation instanceof Operation.Read || kind(operation).startsWith("add"));
  }

  /** Whether any read, or any append, returned a value of this type. */
  private static boolean answers(
      History history, Class<? extends Value> answer, boolean ofAppends) {
    return history.calls().stream()
        .anyMatch(call ->
            (ofAppends
                    ? call.operation() instanceof Operation.Append
                    : call.operation() instanceof Operation.Read)
                && call.outcome() instanceof Outcome.Ok(Value result)
                && answer.isInstance(result));
  }

  /** Whether all reads returned pairs of an account and its balance. */
  private static boolean returnBalances(History history) {
    return history.calls().stream()
        .filter(call -> call.outcome() instanceof Outcome.Ok)
        .allMatch(call ->
            call.outcome() instanceof Outcome.Ok(Value.Sequence(List<Value> pairs))
                && !pairs.isEmpty()
                && pairs.stream().allMatch(Value.Sequence.class::isInstance)
                && Bank.balances(new Value.Sequence(pairs)) != null);
  }

  private static <S> boolean has(Specification<S> type, Operation operation) {
    try {
      type.step(type.initial(), operation, null);
      return true;
    } catch (IllegalArgumentException hasNot) {
      return false;
    }
  }

  /**
   * Whether keys that were never written read as an empty text, as in Go: some read returned one,
   * and texts are appended to, or they are written and no read found nothing.
   */
  static boolean beginsWithEmptyTexts(History history) {
    return anyReadFound(history, Value.of(""))
        && (any(history, each -> each instanceof Operation.Append(var key, Value.Text text))
            || (any(history, each -> each instanceof Operation.Write(var key, Value.Text text))
                && !anyReadFound(history, Value.NIL)));
  }

  private static boolean any(History history, Predicate<Operation> kind) {
    return history.calls().stream().map(Call::operation).anyMatch(kind);
  }

  private static boolean anyReadFound(History history, Value value) {
    Outcome found = new Outcome.Ok(value);
    return history.calls().stream()
        .anyMatch(
            call -> call.operation() instanceof Operation.Read && call.outcome().equals(found));
  }
}
