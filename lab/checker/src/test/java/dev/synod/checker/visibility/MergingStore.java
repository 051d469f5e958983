package dev.synod.checker.visibility;

import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A store of sets, or of counters, whose replicas merge: an update is carried out at one of them
 * and reaches the others late, with what came before it or without. A session stays at a replica or
 * moves, and takes along what it has seen or does not. Some calls fail, some crash before or after
 * their effect.
 */
final class MergingStore {

  /** What is in the store. */
  enum Content {
    SETS,
    /** Different powers of two are added to a counter, or such that are negative. */
    COUNTERS,
    /** One is added to a counter each time. */
    LIKES
  }

  /** In which order updates reach other replicas. */
  enum Delivery {
    ANY,
    /** As their first replica had them. */
    ORDERED,
    /** Each after all that its first replica had then. */
    CAUSAL
  }

  /** What sessions do. */
  enum Sessions {
    STAY,
    MOVE,
    /** Move, and bring all that they have seen. */
    MOVE_WITH_ALL
  }

  /**
   * How the store behaves.
   *
   * @param silent whether updates of sets do not tell whether they changed anything
   */
  record Behaviour(Content content, Delivery delivery, Sessions sessions, boolean silent) {}

  /** An update, and all that its replica had then. */
  private record Update(Operation.Apply operation, int replica, BitSet seen) {}

  private final SplittableRandom random;
  private final Behaviour behaviour;
  private final int keys;
  private final int crashPercent;
  private final List<Update> updates = new ArrayList<>();
  private final BitSet[] replicas;
  private final BitSet[] sessions;
  private final int[] additions;

  /** How many calls an update takes to another replica, about. */
  private final int lateness;

  MergingStore(
      SplittableRandom random, Behaviour behaviour, int processes, int keys, int crashPercent) {
    this.random = random;
    this.behaviour = behaviour;
    this.keys = keys;
    this.crashPercent = crashPercent;
    this.replicas = new BitSet[1 + random.nextInt(3)];
    this.sessions = new BitSet[processes];
    this.additions = new int[keys];
    this.lateness = 2 + random.nextInt(10);
    for (int i = 0; i < replicas.length; i++) {
      replicas[i] = new BitSet();
    }
    for (int i = 0; i < processes; i++) {
      sessions[i] = new BitSet();
    }
  }

  /** What clients saw of it; one that crashed is followed by another. */
  History run(int calls) {
    List<Call> history = new ArrayList<>();
    int[] process = new int[sessions.length];
    for (int number = 0; number < calls; number++) {
      int session = random.nextInt(sessions.length);
      int replica =
          behaviour.sessions == Sessions.STAY
              ? session % replicas.length
              : random.nextInt(replicas.length);
      if (behaviour.sessions == Sessions.MOVE_WITH_ALL) {
        replicas[replica].or(sessions[session]);
      }
      int name = session + process[session] * sessions.length;
      Call call = call(name, 10L * number, replica);
      history.add(call);
      sessions[session].or(replicas[replica]);
      if (call.outcome() instanceof Outcome.Unknown) {
        process[session]++;
        sessions[session].clear();
      }
      deliver();
    }
    return new History(history);
  }

  private Call call(int process, long at, int replica) {
    Operation operation = operation();
    int chance = random.nextInt(100);
    if (chance < 5) {
      return new Call(process, operation, new Outcome.Failed("refused"), at, at + 5);
    }
    boolean crash = chance < 5 + crashPercent;
    Value result = !crash || random.nextBoolean() ? carryOut(operation, replica) : Value.NIL;
    return crash
        ? new Call(process, operation, new Outcome.Unknown("lost"), at, Call.NEVER)
        : new Call(process, operation, new Outcome.Ok(result), at, at + 5);
  }

  private Operation operation() {
    int key = random.nextInt(keys);
    String name = "k" + key;
    int kind = random.nextInt(10);
    if (kind < 5) {
      return new Operation.Read(name);
    }
    if (behaviour.content == Content.SETS) {
      Value known = Value.of(1 + random.nextInt(additions[key] + 1));
      return switch (kind) {
        case 5 -> new Operation.Apply(name, "contains", known);
        case 6, 7 -> new Operation.Apply(name, "remove", known);
        default -> new Operation.Apply(name, "add", Value.of(++additions[key]));
      };
    }
    long number = behaviour.content == Content.LIKES ? 1 : 1L << additions[key]++;
    boolean negative = behaviour.content == Content.COUNTERS && random.nextInt(4) == 0;
    return new Operation.Apply(
        name, kind == 5 ? "add-and-get" : "add", Value.of(negative ? -number : number));
  }

  private Value carryOut(Operation operation, int replica) {
    if (!(operation instanceof Operation.Apply apply)) {
      return behaviour.content == Content.SETS
          ? new Value.Sequence(elements(operation.key(), replica))
          : Value.of(sum(operation.key(), replica));
    }
    boolean there = elements(apply.key(), replica).contains(apply.argument());
    if (apply.function().equals("contains")) {
      return Value.of(there);
    }
    updates.add(new Update(apply, replica, (BitSet) replicas[replica].clone()));
    replicas[replica].set(updates.size() - 1);
    return switch (apply.function()) {
      case "add-and-get" -> Value.of(sum(apply.key(), replica));
      case "remove" -> behaviour.silent ? Value.NIL : Value.of(there);
      default -> behaviour.silent ? Value.NIL : Value.TRUE;
    };
  }

  /** What was added and not removed by somebody who had seen the addition. */
  private List<Value> elements(String key, int replica) {
    List<Value> elements = new ArrayList<>();
    for (int number : replicas[replica].stream().toArray()) {
      Operation.Apply added = updates.get(number).operation;
      if (added.key().equals(key)
          && added.function().equals("add")
          && !isRemoved(number, replicas[replica])) {
        elements.add(random.nextInt(elements.size() + 1), added.argument());
      }
    }
    return elements;
  }

  private boolean isRemoved(int addition, BitSet replica) {
    Operation.Apply removal = removal(updates.get(addition).operation);
    return replica.stream()
        .mapToObj(updates::get)
        .anyMatch(update -> update.seen.get(addition) && update.operation.equals(removal));
  }

  private static Operation.Apply removal(Operation.Apply added) {
    return new Operation.Apply(added.key(), "remove", added.argument());
  }

  private long sum(String key, int replica) {
    return replicas[replica].stream()
        .mapToObj(updates::get)
        .map(Update::operation)
        .filter(operation -> operation.key().equals(key))
        .mapToLong(operation -> ((Value.Int) operation.argument()).number())
        .sum();
  }

  private void deliver() {
    for (BitSet replica : replicas) {
      for (int number = 0; number < updates.size(); number++) {
        if (!replica.get(number) && random.nextInt(lateness) == 0 && mayArrive(number, replica)) {
          replica.set(number);
        }
      }
    }
  }

  private boolean mayArrive(int number, BitSet replica) {
    Update update = updates.get(number);
    BitSet missing = (BitSet) update.seen.clone();
    missing.andNot(replica);
    return switch (behaviour.delivery) {
      case ANY -> true;
      case CAUSAL -> missing.isEmpty();
      case ORDERED ->
          missing.stream().noneMatch(other -> updates.get(other).replica == update.replica);
    };
  }

  /** The history with one of the answers changed. */
  static History mutated(History history, SplittableRandom random) {
    List<Call> calls = new ArrayList<>(history.calls());
    int index = random.nextInt(calls.size());
    Call call = calls.get(index);
    if (call.outcome() instanceof Outcome.Ok(Value result)) {
      Value changed =
          switch (result) {
            case Value.Sequence(List<Value> elements) -> toggled(elements, random);
            case Value.Int(long number) -> Value.of(number ^ (1L << random.nextInt(4)));
            case Value.Bool(boolean truth) -> Value.of(!truth);
            case Value.Nil nil -> nil;
            case Value.Text text -> text;
          };
      boolean isTrue = call.operation() instanceof Operation.Apply apply && isAdd(apply, result);
      calls.set(
          index,
          new Call(
              call.process(),
              call.operation(),
              new Outcome.Ok(isTrue ? result : changed),
              call.invoked(),
              call.completed()));
    }
    return new History(calls);
  }

  /** Additions to counters return true, and nothing else. */
  private static boolean isAdd(Operation.Apply apply, Value result) {
    return apply.function().equals("add") && result.equals(Value.TRUE);
  }

  private static Value toggled(List<Value> elements, SplittableRandom random) {
    List<Value> changed = new ArrayList<>(elements);
    Value value = Value.of(1 + random.nextInt(4));
    if (!changed.remove(value)) {
      changed.add(value);
    }
    return new Value.Sequence(changed);
  }
}
