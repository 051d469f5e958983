package dev.synod.checker.linearizability.polynomial;

import static dev.synod.checker.linearizability.polynomial.RegisterCalls.INITIAL;
import static dev.synod.checker.linearizability.polynomial.RegisterCalls.NONE;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.columns.Groups;
import dev.synod.checker.columns.Indexes;
import dev.synod.checker.specification.RegisterType;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Registers whose values are written once: Gibbons and Korach's clusters and zones, extended to
 * compare-and-sets.
 *
 * <p>A write and the calls that found its value form a cluster. A compare-and-set is the last call
 * of one cluster and the first of another. Clusters that are connected in this way follow each
 * other directly and form a block. The order of its calls is fixed, except among the reads of one
 * value. Not linearizable are two compare-and-sets that found the same value, a block without a
 * first write, and a call that completed before the invocation of a call that precedes it in the
 * block.
 *
 * <p>Let {@code to} be the first completion in a block, and {@code from} the last invocation. If
 * {@code to < from}, the block needs all gaps between them, its zone, and no others: the first
 * write takes effect in gap {@code to - 1} at the latest, and each other call in the first gap
 * after its invocation and those of its predecessors in the block. So two blocks with overlapping
 * zones are not linearizable. Otherwise the block fits into any single gap from {@code from} to
 * {@code to - 1}, and needs at least one of them. It gets one outside of all zones. If there is
 * none, all these gaps are in a single zone, and the history is not linearizable. The initial value
 * is a block that begins before all calls.
 *
 * <p>Failed compare-and-sets are placed last, where the register has another value. If one has no
 * such place, the history is undecided, because another placement of the blocks might have one.
 */
final class Registers {

  private final RegisterCalls calls;
  private final Intervals intervals;
  private final BudgetMeter meter;
  private final Groups readers;

  /** The calls of all blocks, block by block. */
  private final int[] sequence;

  private int size;
  private final int[] successor;

  private Registers(RegisterCalls calls, BudgetMeter meter) {
    this.calls = calls;
    this.intervals = calls.intervals;
    this.meter = meter;
    this.readers = calls.readers();
    this.sequence = new int[intervals.calls.length];
    this.successor = Indexes.filled(calls.values, NONE);
  }

  static Finding decide(RegisterType type, Intervals intervals, BudgetMeter meter) {
    RegisterCalls calls = RegisterCalls.of(intervals, type.initial(), meter);
    return calls == null || meter.exhausted() != null
        ? Finding.UNDECIDED
        : new Registers(calls, meter).decide(type);
  }

  private Finding decide(RegisterType type) {
    Finding impossible = findSuccessors();
    if (impossible != null) {
      return impossible;
    }
    List<Block> blocks = new ArrayList<>();
    int placed = 0;
    for (int value = 0; value < calls.values; value++) {
      if (isFirst(value)) {
        Block block = block(value);
        placed += block.stages;
        blocks.add(block);
        if (block.contradiction != null) {
          return block.contradiction;
        }
      }
    }
    if (placed < written()) {
      return impossible(circular());
    }
    impossible = place(blocks);
    return impossible != null
        ? impossible
        : new RegisterOrder(calls, sequence, blocks).order().finding(type, meter);
  }

  private int written() {
    int written = 1;
    for (int call = 0; call < calls.needed.length; call++) {
      written += calls.needed[call] && calls.written[call] != NONE ? 1 : 0;
    }
    return written;
  }

  private @Nullable Finding findSuccessors() {
    for (int call = 0; call < calls.needed.length; call++) {
      int value = calls.found[call];
      if (!calls.needed[call] || value == NONE) {
        continue;
      }
      if (value != INITIAL && calls.writer[value] == NONE) {
        return impossible(only(call));
      }
      if (calls.written[call] != NONE) {
        if (successor[value] != NONE) {
          BitSet core = chainBefore(value);
          core.set(call);
          core.set(successor[value]);
          return impossible(core);
        }
        successor[value] = call;
      }
    }
    return null;
  }

  /** The calls that wrote the value and those that it depends on. */
  private BitSet chainBefore(int value) {
    BitSet chain = new BitSet();
    int at = value;
    while (at != INITIAL && calls.writer[at] != NONE && !chain.get(calls.writer[at])) {
      chain.set(calls.writer[at]);
      at = calls.found[calls.writer[at]] == NONE ? INITIAL : calls.found[calls.writer[at]];
    }
    return chain;
  }

  private static BitSet only(int call) {
    BitSet core = new BitSet();
    core.set(call);
    return core;
  }

  /**
   * A set of calls that is not linearizable, with the calls that show that its crashed calls took
   * effect.
   */
  private Finding impossible(BitSet core) {
    int[] finder = Indexes.filled(calls.values, NONE);
    for (int call = 0; call < calls.needed.length; call++) {
      int value = calls.found[call];
      boolean better = value != NONE && (finder[value] == NONE || !intervals.crashed(call));
      if (calls.needed[call] && better) {
        finder[value] = call;
      }
    }
    BitSet shown = new BitSet();
    core.stream()
        .forEach(call -> {
          int each = call;
          for (; intervals.crashed(each) && !shown.get(each); each = finder[calls.written[each]]) {
            shown.set(each);
          }
          shown.set(each);
        });
    return intervals.impossible(shown);
  }

  /** Whether a block begins with this value. */
  private boolean isFirst(int value) {
    return value == INITIAL
        || (calls.writer[value] != NONE
            && calls.needed[calls.writer[value]]
            && calls.found[calls.writer[value]] == NONE);
  }

  /**
   * A cycle of calls, each of which found the value of another, with the calls that depend on it.
   */
  private BitSet circular() {
    BitSet core = new BitSet();
    for (int call = 0; call < calls.needed.length; call++) {
      if (calls.needed[call] && calls.written[call] != NONE) {
        core.set(call);
      }
    }
    for (int i = 0; i < size; i++) {
      core.clear(sequence[i]);
    }
    return core;
  }

  /** Calls that follow each other without other calls between them. */
  static final class Block {
    /** The index of its first call in the sequence of all calls. */
    final int begin;

    /** The index after its last call. */
    int end;

    /** The number of values that the register has during the block. */
    int stages;

    /** The last invocation. */
    int from = Integer.MIN_VALUE;

    /** The first completion. */
    int to = Integer.MAX_VALUE;

    /** The first gap of the block, once it is placed. */
    int start;

    private @Nullable Finding contradiction;

    Block(int begin) {
      this.begin = begin;
    }

    boolean isZone() {
      return to < from;
    }
  }

  private Block block(int first) {
    Block block = new Block(size);
    if (first == INITIAL) {
      block.to = -1;
    }
    int lastBefore = NONE;
    for (int value = first, writer = calls.writer[first]; value != NONE; ) {
      if (writer != NONE) {
        add(writer, lastBefore, block);
        lastBefore = later(lastBefore, writer);
      }
      int last = lastBefore;
      for (int i = readers.first(value); i < readers.end(value); i++) {
        add(readers.item(i), lastBefore, block);
        last = later(last, readers.item(i));
      }
      lastBefore = last;
      block.stages++;
      writer = successor[value];
      value = writer == NONE ? NONE : calls.written[writer];
    }
    block.end = size;
    return block;
  }

  private int later(int one, int other) {
    return one == NONE || intervals.from[other] > intervals.from[one] ? other : one;
  }

  /** Adds a call after others of the block, of which this one was invoked last. */
  private void add(int call, int lastBefore, Block block) {
    sequence[size++] = call;
    block.from = Math.max(block.from, intervals.from[call]);
    block.to = Math.min(block.to, intervals.to[call]);
    if (lastBefore != NONE
        && block.contradiction == null
        && intervals.to[call] < intervals.from[lastBefore]) {
      BitSet core = new BitSet();
      for (int i = block.begin; i < size; i++) {
        if (calls.written[sequence[i]] != NONE) {
          core.set(sequence[i]);
        }
      }
      core.set(call);
      core.set(lastBefore);
      block.contradiction = impossible(core);
    }
  }

  /** Places the blocks with zones in their zones, and the others outside of all zones. */
  private @Nullable Finding place(List<Block> blocks) {
    List<Block> zones = new ArrayList<>(blocks);
    zones.removeIf(block -> !block.isZone());
    zones.sort(Comparator.comparingInt(block -> block.to));
    CoveredGaps cover = new CoveredGaps(intervals.end);
    for (int i = 0; i < zones.size(); i++) {
      Block zone = zones.get(i);
      if (i > 0 && zone.to < zones.get(i - 1).from) {
        return clash(zone, zones.get(i - 1));
      }
      zone.start = Math.max(0, zone.to - 1);
      cover.add(Math.max(0, zone.to), zone.from, i);
    }
    for (Block block : blocks) {
      if (!block.isZone() && block.end > block.begin) {
        block.start = cover.firstOpen(block.from);
        if (block.start >= block.to) {
          return clash(block, zones.get(cover.chain(block.from, block.to)[0]));
        }
      }
      if (!meter.proceed(8)) {
        return Finding.UNDECIDED;
      }
    }
    return null;
  }

  /** Two blocks that cannot follow each other, as their writes and the calls that bound them. */
  private Finding clash(Block one, Block other) {
    BitSet core = new BitSet();
    for (Block block : new Block[] {one, other}) {
      for (int i = block.begin; i < block.end; i++) {
        int call = sequence[i];
        if (calls.written[call] != NONE
            || intervals.from[call] == block.from
            || intervals.to[call] == block.to) {
          core.set(call);
        }
      }
    }
    return impossible(core);
  }
}
