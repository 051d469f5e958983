package dev.synod.checker.sequential;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.specification.Specification;
import dev.synod.core.history.Call;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A depth-first search for one order of all calls that keeps the order of each process. A
 * configuration is the frontier, which says how many calls of each process have taken effect, and
 * the state. Optimizations:
 *
 * <ul>
 *   <li>A configuration that failed is not tried again.
 *   <li>A pure call takes effect as soon as possible, which excludes no order of the others.
 *   <li>Calls are tried in the order of their invocations, which is nearly the order in real
 *       stores.
 *   <li>Of crashed calls with the same operation, the one of the first process takes effect first,
 *       since they are interchangeable. One that changes nothing need not take effect.
 *   <li>Calls that cannot be next in any order, by {@link KnownOrder}, are not tried.
 * </ul>
 *
 * @param <S> the states of the data type
 */
final class FrontierSearch<S> {

  /** The result. */
  enum Status {
    EXPLAINED,
    IMPOSSIBLE,
    STOPPED
  }

  private static final int NONE = -1;

  private final CallsByProcess byProcess;
  private final Specification<S> specification;
  private final BudgetMeter meter;
  private final @Nullable KnownOrder known;
  private final int processes;

  // The configuration: how far each process is, and the number of each key's state.
  private final int[] reached;
  private final List<S> states;
  private final Map<S, Integer> numbers = new HashMap<>();
  private final int[] stateNumbers;
  private final int[] writers;
  private final int[] configuration;
  private final FailedConfigurations failures;

  // The calls that took effect, in order; and for each the state and writer of its key before.
  private final int[] effects;
  private final List<@Nullable S> statesBefore = new ArrayList<>();
  private final int[] writersBefore;
  private int taken;

  // The frames: the number of calls that had taken effect when each was entered, and its last tried
  // call.
  private int[] takenAt = new int[64];
  private int[] lastTried = new int[64];
  private int depth;

  private int furthest = -1;
  private int stuck = NONE;
  private long stateBytes;

  FrontierSearch(
      CallsByProcess byProcess,
      Specification<S> specification,
      @Nullable KnownOrder known,
      BudgetMeter meter) {
    this.byProcess = byProcess;
    this.specification = specification;
    this.known = known;
    this.meter = meter;
    this.processes = byProcess.processes();
    this.reached = new int[processes];
    this.states = new ArrayList<>(byProcess.keys);
    this.stateNumbers = new int[byProcess.keys];
    this.writers = new int[byProcess.keys];
    this.configuration = new int[processes + byProcess.keys];
    this.failures = new FailedConfigurations(configuration.length, meter);
    this.effects = new int[byProcess.calls.length];
    this.writersBefore = new int[byProcess.calls.length];
    for (int key = 0; key < byProcess.keys; key++) {
      states.add(specification.initial());
    }
    number(specification.initial());
    Arrays.fill(writers, NONE);
  }

  Status run() {
    enter();
    while (depth > 0) {
      if (isComplete()) {
        return Status.EXPLAINED;
      }
      meter.step();
      if (meter.exhausted() != null) {
        return Status.STOPPED;
      }
      int next = nextCandidate();
      if (next == NONE) {
        leave();
      } else {
        lastTried[depth - 1] = next;
        tryNext(next);
      }
    }
    return Status.IMPOSSIBLE;
  }

  private boolean isComplete() {
    for (int process = 0; process < processes; process++) {
      if (reached[process] < byProcess.required[process]) {
        return false;
      }
    }
    return true;
  }

  /** The next call of some process, the first invoked after the one tried last; or none. */
  private int nextCandidate() {
    int last = lastTried[depth - 1];
    int best = NONE;
    for (int process = 0; process < processes; process++) {
      int call = next(process);
      if (call != NONE
          && (last == NONE || isInvokedBefore(last, call))
          && (best == NONE || isInvokedBefore(call, best))) {
        best = call;
      }
    }
    return best;
  }

  private boolean isInvokedBefore(int one, int other) {
    long difference = byProcess.calls[one].invoked() - byProcess.calls[other].invoked();
    return difference != 0 ? difference < 0 : one < other;
  }

  private int next(int process) {
    int call = byProcess.first[process] + reached[process];
    return call < byProcess.first[process + 1] ? call : NONE;
  }

  private void tryNext(int call) {
    int key = byProcess.key[call];
    if (!mayComeNext(call) || (byProcess.isOptional(call) && isTwin(call))) {
      return;
    }
    S before = states.get(key);
    S after =
        specification.step(before, byProcess.calls[call].operation(), byProcess.results[call]);
    if (after == null || (byProcess.isOptional(call) && after.equals(before))) {
      return;
    }
    take(call, after);
    enter();
  }

  private boolean mayComeNext(int call) {
    if (known == null) {
      return true;
    }
    int writer = writers[byProcess.key[call]];
    return known.allows(call, reached)
        && (byProcess.pure[call] || writer == NONE || !known.isAwaited(writer, reached));
  }

  /** Whether a process before this one is at a crashed call with the same operation. */
  private boolean isTwin(int call) {
    for (int process = 0; byProcess.first[process + 1] <= call; process++) {
      int other = next(process);
      if (other != NONE
          && byProcess.isOptional(other)
          && byProcess.calls[other].operation().equals(byProcess.calls[call].operation())) {
        return true;
      }
    }
    return false;
  }

  private void take(int call, S after) {
    int key = byProcess.key[call];
    statesBefore.add(states.get(key));
    writersBefore[taken] = writers[key];
    effects[taken++] = call;
    reached[process(call)]++;
    if (!byProcess.pure[call]) {
      states.set(key, after);
      stateNumbers[key] = number(after);
      writers[key] = call;
    }
  }

  private void undo(int to) {
    while (taken > to) {
      int call = effects[--taken];
      int key = byProcess.key[call];
      S before = statesBefore.removeLast();
      if (!byProcess.pure[call] && before != null) {
        states.set(key, before);
        stateNumbers[key] = number(before);
      }
      writers[key] = writersBefore[taken];
      reached[process(call)]--;
    }
  }

  private int process(int call) {
    int process = Arrays.binarySearch(byProcess.first, call);
    return process < 0 ? -process - 2 : process;
  }

  private int number(S state) {
    Integer known = numbers.get(state);
    if (known != null) {
      return known;
    }
    long size = specification.bytes(state) + 80;
    stateBytes += meter.take(size) ? size : 0;
    numbers.put(state, numbers.size());
    return numbers.size() - 1;
  }

  /**
   * Lets pure calls take effect, and continues from there unless that configuration failed before.
   */
  private void enter() {
    int before = depth == 0 ? 0 : taken - 1;
    takePure();
    if (taken > furthest) {
      furthest = taken;
      stuck = firstWaiting();
    }
    configure();
    if (failures.contains(configuration)) {
      undo(before);
      return;
    }
    if (depth == takenAt.length && meter.take(8L * depth)) {
      takenAt = Arrays.copyOf(takenAt, 2 * depth);
      lastTried = Arrays.copyOf(lastTried, 2 * depth);
    }
    if (depth < takenAt.length) {
      takenAt[depth] = before;
      lastTried[depth++] = NONE;
    }
  }

  private void takePure() {
    boolean more = true;
    while (more) {
      more = false;
      for (int process = 0; process < processes; process++) {
        int call = next(process);
        while (call != NONE && byProcess.pure[call] && canTake(call)) {
          take(call, states.get(byProcess.key[call]));
          more = true;
          call = next(process);
        }
      }
    }
  }

  private boolean canTake(int call) {
    return mayComeNext(call)
        && specification.step(
                states.get(byProcess.key[call]),
                byProcess.calls[call].operation(),
                byProcess.results[call])
            != null;
  }

  private int firstWaiting() {
    int first = NONE;
    for (int process = 0; process < processes; process++) {
      int call = next(process);
      if (call != NONE
          && !byProcess.isOptional(call)
          && (first == NONE || isInvokedBefore(call, first))) {
        first = call;
      }
    }
    return first;
  }

  private void configure() {
    System.arraycopy(reached, 0, configuration, 0, processes);
    System.arraycopy(stateNumbers, 0, configuration, processes, stateNumbers.length);
  }

  private void leave() {
    configure();
    failures.add(configuration);
    undo(takenAt[--depth]);
  }

  /** If explained: the calls in an order that explains them. */
  List<Call> order() {
    return Arrays.stream(effects, 0, taken).mapToObj(call -> byProcess.calls[call]).toList();
  }

  /** If impossible: the first invoked of the calls that wait where most calls took effect. */
  Call impossible() {
    return byProcess.calls[stuck];
  }

  /** Gives back the memory that it took. */
  void forget() {
    failures.forget();
    meter.giveBack(stateBytes);
    stateBytes = 0;
  }
}
