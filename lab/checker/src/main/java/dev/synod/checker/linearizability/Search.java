package dev.synod.checker.linearizability;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.specification.Specification;
import dev.synod.core.history.Call;
import java.util.Arrays;
import java.util.List;

/**
 * A depth-first search for a linearization, with just-in-time linearization: at each return, some
 * open calls take effect and, last, the one that returns. Any other order can be turned into one of
 * these by moving calls later.
 *
 * <p>A configuration is the next return, the state, and the open calls that have taken effect. The
 * frames of the search are the configurations on the path from the start. Optimizations:
 *
 * <ul>
 *   <li>A configuration that was visited is not visited again.
 *   <li>A pure call takes effect as soon as possible, which excludes no order of the others.
 *   <li>The returning call is tried first, then the others in the order of their returns.
 *   <li>Of crashed calls with the same operation, the first takes effect first, since they are
 *       interchangeable.
 *   <li>A state that cannot grow into one that explains a later result is skipped.
 *   <li>A crashed call that changes nothing need not take effect, and neither need one whose effect
 *       the next call overwrites.
 *   <li>When a call replaces the state whatever it was, all open calls that do so may have taken
 *       effect just before. They are <em>free</em>: they may still take effect, or return without.
 *       So are crashed calls: a configuration that has used more of them is no better.
 *   <li>Of calls with the same operation and result, the one that returns first takes effect first.
 * </ul>
 */
final class Search<S> {

  /** The state of the search. */
  enum Status {
    RUNNING,
    LINEARIZABLE,
    IMPOSSIBLE
  }

  private static final int FIRST_DEPTH = 32;

  private final Timeline timeline;
  private final BudgetMeter meter;
  private final LookAhead<S> lookAhead;
  private final States<S> states;
  private final Configurations visited;
  private final Overwriting overwriting;

  /** The words of a set of open calls. */
  private final int words;

  /** The words of a frame: the calls that took effect, and those that are free. */
  private final int stride;

  private Status status = Status.RUNNING;

  /** The states to start from, and how many of them were tried. */
  private final int[] starts;

  private int started = 1;

  /** The calls that may have taken effect before the search begins. */
  private final int[] early;

  /** The calls that took effect on the path, in order. */
  private final int[] effects;

  /** The return that each of them came before. */
  private final int[] effectsAt;

  private int effectsSize;

  /** The furthest return that some configuration waits for. */
  private int furthest;

  // The frames: parallel arrays, because there are millions.
  private int depth = -1;
  private int[] next = new int[FIRST_DEPTH];
  private int[] state = new int[FIRST_DEPTH];
  private int[] cursor = new int[FIRST_DEPTH];
  private int[] effectsBefore = new int[FIRST_DEPTH];

  /** Whether it was tried to let the returning call, if it is free, return without effect. */
  private boolean[] returned = new boolean[FIRST_DEPTH];

  private long[] effected;
  private long frameBytes;

  /**
   * A search.
   *
   * @param starts the states from any of which an order may explain the calls
   * @param after calls that were invoked until then may have taken effect before
   */
  Search(
      Timeline timeline,
      Specification<S> specification,
      BudgetMeter meter,
      List<S> starts,
      long after) {
    this.timeline = timeline;
    this.meter = meter;
    this.overwriting = new Overwriting(timeline, specification);
    this.words = timeline.words;
    this.early = timeline.returningOfThoseInvokedUntil(after);
    boolean mayBeFree = overwriting.any() || early.length > 0;
    this.stride = mayBeFree ? 2 * words : words;
    this.lookAhead = new LookAhead<>(specification, timeline);
    this.states = new States<>(specification, timeline, lookAhead, meter);
    this.visited =
        mayBeFree
            ? new FreestConfigurations(words, meter)
            : new VisitedConfigurations(words, meter);
    this.effects = new int[timeline.calls.length];
    this.effectsAt = new int[timeline.calls.length];
    this.effected = new long[FIRST_DEPTH * stride];
    this.starts = starts.stream().mapToInt(states::number).toArray();
    start(this.starts[0]);
  }

  private void start(int from) {
    Arrays.fill(effected, 0, stride, 0);
    for (int call : early) {
      timeline.add(effected, words, call);
    }
    effectsSize = 0;
    enter(0, from);
  }

  /**
   * Goes on for about this many steps, or until the answer is known or the meter is exhausted.
   * Steps are configurations entered.
   */
  Status run(long steps) {
    for (long left = steps; left > 0 && status == Status.RUNNING; left--) {
      if (meter.exhausted() != null) {
        break;
      }
      meter.step();
      advance();
    }
    return status;
  }

  /** Gives back the memory that the search took. */
  void forget() {
    meter.giveBack(timeline.bytes + visited.bytes() + states.bytes() + frameBytes);
  }

  /** If linearizable: an order that explains the calls. */
  List<Call> order() {
    return overwriting.order(effects, effectsAt, effectsSize);
  }

  /** The first return that no order gets past; while the search runs, none so far. */
  Call impossible() {
    return timeline.calls[timeline.returning[furthest]];
  }

  /**
   * The instant of the return that lies this many returns before the impossible one; if there is
   * none, one before all calls.
   */
  long completedBefore(int returns) {
    return furthest < returns
        ? Long.MIN_VALUE
        : timeline.calls[timeline.returning[furthest - returns]].completed();
  }

  /** If impossible: the states that the impossible call could find, none of which explains it. */
  List<S> statesBefore() {
    return Arrays.stream(visited.statesAt(furthest)).mapToObj(states::state).toList();
  }

  /**
   * Tries the next candidate of the top frame that can take effect; drops the frame if none can.
   */
  private void advance() {
    if (depth < 0) {
      startAgain();
      return;
    }
    int top = depth;
    int start = timeline.from[next[top]];
    int completed = timeline.pureFrom[next[top]] - start;
    int candidates = completed + timeline.crashedOpen[next[top]];
    if (!returned[top] && isFree(top, timeline.returning[next[top]])) {
      returned[top] = true;
      returnWithoutEffect(top);
      return;
    }
    while (cursor[top] < candidates) {
      int candidate = cursor[top]++;
      boolean crashed = candidate >= completed;
      int call =
          crashed ? timeline.crashed[candidate - completed] : timeline.open[start + candidate];
      if (tookEffect(top, call)
          || !mayComeNext(top, call)
          || (!crashed && hasEarlierEqual(top, start, start + candidate))) {
        continue;
      }
      int after = states.step(state[top], call);
      if (after == States.NONE
          || (crashed && after == state[top])
          || overwritesCrashed(top, call, after)) {
        continue;
      }
      effectsSize = effectsBefore[top];
      enter(next[top], after, call);
      return;
    }
    depth--;
  }

  private void returnWithoutEffect(int top) {
    if (hasRoomFor(depth + 2)) {
      System.arraycopy(effected, top * stride, effected, (top + 1) * stride, stride);
      removeBoth(top + 1, timeline.returning[next[top]]);
      effectsSize = effectsBefore[top];
      enter(next[top] + 1, state[top]);
    }
  }

  private void startAgain() {
    if (started == starts.length) {
      status = Status.IMPOSSIBLE;
    } else {
      start(starts[started++]);
    }
  }

  /** Whether an equal call that returns earlier can take effect instead. */
  private boolean hasEarlierEqual(int frame, int from, int at) {
    int call = timeline.open[at];
    int kind = overwriting.kind(call);
    boolean free = overwriting.is(call) || isFree(frame, call);
    for (int k = from; k < at && kind != Overwriting.SINGLE; k++) {
      int earlier = timeline.open[k];
      if (overwriting.kind(earlier) == kind
          && !tookEffect(frame, earlier)
          && (free || !isFree(frame, earlier))) {
        return true;
      }
    }
    return false;
  }

  private boolean mayComeNext(int frame, int call) {
    int twin = timeline.twin[call];
    if (twin != Timeline.NONE && !tookEffect(frame, twin)) {
      return false;
    }
    int before = timeline.after[call];
    return before == Timeline.NONE
        || timeline.rank[before] < next[frame]
        || tookEffect(frame, before)
        || isFree(frame, before);
  }

  /**
   * Whether the frame was reached by a crashed call alone, and this call leads to the same state
   * with it as without it.
   */
  private boolean overwritesCrashed(int frame, int call, int after) {
    if (frame == 0 || effectsBefore[frame] != effectsBefore[frame - 1] + 1) {
      return false;
    }
    int last = effects[effectsBefore[frame] - 1];
    return timeline.rank[last] == timeline.returns
        && timeline.twin[call] != last
        && states.step(state[frame - 1], call) == after;
  }

  private boolean tookEffect(int frame, int call) {
    return timeline.has(effected, frame * stride, call);
  }

  private boolean isFree(int frame, int call) {
    return stride > words && timeline.has(effected, frame * stride + words, call);
  }

  private void removeBoth(int frame, int call) {
    timeline.remove(effected, frame * stride, call);
    if (stride > words) {
      timeline.remove(effected, frame * stride + words, call);
    }
  }

  private void takeEffect(int frame, int call) {
    removeBoth(frame, call);
    timeline.add(effected, frame * stride, call);
    effectsAt[effectsSize] = next[frame];
    effects[effectsSize++] = call;
  }

  /** Frees the open calls that may take effect just before one that replaces the state. */
  private void freeBefore(int frame, int next) {
    int i = this.next[frame];
    for (int k = timeline.from[i]; k < timeline.pureFrom[i]; k++) {
      int call = timeline.open[k];
      if (call != next && overwriting.is(call) && !tookEffect(frame, call)) {
        timeline.add(effected, frame * stride + words, call);
      }
    }
  }

  /** Enters the configuration in which the call takes effect after the top frame. */
  private void enter(int atReturn, int newState, int call) {
    if (!hasRoomFor(depth + 2)) {
      return;
    }
    int frame = depth + 1;
    System.arraycopy(effected, depth * stride, effected, frame * stride, stride);
    next[frame] = atReturn;
    if (overwriting.is(call)) {
      freeBefore(frame, call);
    }
    takeEffect(frame, call);
    enter(atReturn, newState);
  }

  /** Enters the configuration whose open calls lie prepared above the top frame. */
  private void enter(int atReturn, int newState) {
    int frame = depth + 1;
    state[frame] = newState;
    int i = atReturn;
    while (i < timeline.returns) {
      next[frame] = i;
      if (stride > words) {
        timeline.addCrashedAt(i, effected, frame * stride, words);
      }
      letPureTakeEffect(frame);
      int returning = timeline.returning[i];
      if (!tookEffect(frame, returning)) {
        break;
      }
      removeBoth(frame, returning);
      i++;
    }
    if (i == timeline.returns) {
      status = Status.LINEARIZABLE;
    } else if (mayExplainRest(frame, newState)
        && visited.add(i, newState, effected, frame * stride)) {
      furthest = Math.max(furthest, i);
      cursor[frame] = 0;
      returned[frame] = false;
      effectsBefore[frame] = effectsSize;
      depth = frame;
    }
  }

  /** Whether the state can grow into one that explains the results of the remaining calls. */
  private boolean mayExplainRest(int frame, int newState) {
    if (!lookAhead.isOpen()) {
      return true;
    }
    int i = next[frame];
    int end = timeline.from[i + 1];
    for (int k = timeline.pureFrom[i]; k < end; k++) {
      int call = timeline.open[k];
      if (!tookEffect(frame, call) && lookAhead.sees(i, call) && !states.leadsTo(newState, call)) {
        return false;
      }
    }
    return states.leadsToLater(newState, i);
  }

  private void letPureTakeEffect(int frame) {
    int end = timeline.from[next[frame] + 1];
    for (int k = timeline.pureFrom[next[frame]]; k < end; k++) {
      int call = timeline.open[k];
      if (!tookEffect(frame, call)
          && mayComeNext(frame, call)
          && states.step(state[frame], call) != States.NONE) {
        takeEffect(frame, call);
      }
    }
  }

  /** Makes room for this many frames; false if that exhausts the meter. */
  private boolean hasRoomFor(int frames) {
    if (frames <= next.length) {
      return true;
    }
    int capacity = 2 * next.length;
    long size = next.length * (16L + 8L * stride);
    if (!meter.take(size)) {
      return false;
    }
    frameBytes += size;
    next = Arrays.copyOf(next, capacity);
    state = Arrays.copyOf(state, capacity);
    cursor = Arrays.copyOf(cursor, capacity);
    effectsBefore = Arrays.copyOf(effectsBefore, capacity);
    returned = Arrays.copyOf(returned, capacity);
    effected = Arrays.copyOf(effected, capacity * stride);
    return true;
  }
}
