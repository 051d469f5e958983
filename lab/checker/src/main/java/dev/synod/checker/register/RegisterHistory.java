package dev.synod.checker.register;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.columns.Groups;
import dev.synod.checker.columns.Indexes;
import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A history of registers, one for each key, in which no value is written twice to one key, so that
 * every read shows which write it returned.
 *
 * <p>Operations are numbered session by session, each session's in its order; a session is a
 * process. An operation's <em>index</em> is its place in its session, from 0. It omits failed
 * calls, reads of unknown outcome, and writes of unknown outcome whose value was never read.
 *
 * <p>A <em>chain</em> is the writes of one session to one key.
 */
public final class RegisterHistory {

  /** No operation. */
  public static final int NONE = -1;

  /** The writer of the initial values, which is no operation. */
  public static final int INITIAL = -1;

  /** The writer of a value that was never written. */
  public static final int NOBODY = -2;

  private static final int LONGEST_LIST = 12;

  private final History history;
  private final RegisterIndex index;
  private final int sessions;
  private final int size;

  RegisterHistory(History history, RegisterIndex index) {
    this.history = history;
    this.index = index;
    this.sessions = index.calls().count();
    this.size = index.session().length;
  }

  /**
   * Finds the write that each read returned.
   *
   * @param initial what a read returns where nothing was written
   * @return null if the meter is exhausted
   * @throws IllegalArgumentException if a call is neither read nor write, if a value is written
   *     twice to one key, or if the initial value is written
   */
  public static @Nullable RegisterHistory of(History history, Value initial, BudgetMeter meter) {
    RegisterIndex index = new RegisterIndexing(history, initial, meter).index();
    return index == null ? null : new RegisterHistory(history, index);
  }

  /**
   * The reason why {@link #of} refuses a history; null if it does not.
   *
   * @param initial what a read returns where nothing was written
   */
  public static @Nullable String refusal(History history, Value initial) {
    Set<Operation> written = new HashSet<>();
    for (Call call : history.calls()) {
      String refusal = RegisterIndexing.refusal(call, initial);
      if (refusal != null) {
        return refusal;
      }
      boolean happened = !(call.outcome() instanceof Outcome.Failed);
      if (call.operation() instanceof Operation.Write write && happened && !written.add(write)) {
        return "duplicate write: " + call;
      }
    }
    return null;
  }

  /** How many sessions there are. */
  public int sessions() {
    return sessions;
  }

  /** How many operations there are. */
  public int size() {
    return size;
  }

  /** The first operation of a session; for the number of sessions, the number of operations. */
  public int first(int session) {
    return index.calls().first(session);
  }

  /** The session of an operation. */
  public int session(int operation) {
    return index.session()[operation];
  }

  /** The place of an operation in its session, from 0. */
  public int index(int operation) {
    return operation - first(session(operation));
  }

  /** Whether an operation is the last of its session. */
  public boolean isLast(int operation) {
    return operation + 1 == index.calls().end(session(operation));
  }

  /** The number of the key of an operation. */
  public int key(int operation) {
    return index.key()[operation];
  }

  /** How many keys there are. */
  public int keys() {
    return index.chains().count();
  }

  /** Whether an operation is a write; it is a read if not. */
  public boolean isWrite(int operation) {
    return index.writer()[operation] == RegisterIndex.WRITE;
  }

  /** The write that a read returned; {@link #INITIAL} or {@link #NOBODY} if there is none. */
  public int writer(int read) {
    return index.writer()[read];
  }

  /** How many reads returned a write. */
  public int readers(int write) {
    return index.readers().size(write);
  }

  /** A read that returned a write, by its place among them; they ascend. */
  public int reader(int write, int place) {
    return index.readers().item(index.readers().first(write) + place);
  }

  /** The place in {@link #chain} of the first chain of a key; for the number of keys, the end. */
  public int firstChain(int key) {
    return index.chains().first(key);
  }

  /** A chain by its place. */
  public int chain(int place) {
    return index.chains().item(place);
  }

  /** How many chains there are. */
  public int chains() {
    return index.writes().count();
  }

  /** The chain of a write. */
  public int chainOf(int write) {
    return index.chainOf()[write];
  }

  /** The first write of a chain. */
  public int firstOf(int chain) {
    return index.writes().item(index.writes().first(chain));
  }

  /** The write that follows in the chain, or {@link #NONE}. */
  public int nextOf(int write) {
    int at = index.placeInChain()[write] + 1;
    return at < index.writes().end(chainOf(write)) ? index.writes().item(at) : NONE;
  }

  /** The write that comes before in the chain, or {@link #NONE}. */
  public int previousOf(int write) {
    int at = index.placeInChain()[write] - 1;
    return at >= index.writes().first(chainOf(write)) ? index.writes().item(at) : NONE;
  }

  /**
   * The last write of a chain among the first operations of its session.
   *
   * @param count how many operations of the session count
   * @return {@link #NONE} if none of them is in the chain
   */
  public int lastOf(int chain, int count) {
    Groups writes = index.writes();
    int from = writes.first(chain);
    int to = writes.end(chain);
    int limit = first(session(writes.item(from))) + count;
    while (from < to) {
      int middle = (from + to) >>> 1;
      if (writes.item(middle) < limit) {
        from = middle + 1;
      } else {
        to = middle;
      }
    }
    return from == writes.first(chain) ? NONE : writes.item(from - 1);
  }

  /** The call of an operation. */
  public Call call(int operation) {
    return history.calls().get(index.calls().item(operation));
  }

  /** The calls of operations, in the order of the history, each once. */
  public List<Call> calls(int[] operations) {
    return Arrays.stream(operations)
        .map(index.calls()::item)
        .sorted()
        .distinct()
        .mapToObj(history.calls()::get)
        .toList();
  }

  /** The calls of operations in words, the first twelve at most. */
  String list(int[] operations) {
    return Arrays.stream(operations)
        .limit(LONGEST_LIST)
        .mapToObj(operation -> call(operation).toString())
        .collect(Collectors.joining("; ", "", operations.length > LONGEST_LIST ? "; …" : ""));
  }

  /** The operations as the order of their calls has them. */
  public int[] byInvocation() {
    return Indexes.sortedBy(size, index.calls()::item);
  }
}
