package dev.synod.checker.linearizability.polynomial;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.linearizability.polynomial.BankCalls.Transfer;
import dev.synod.checker.linearizability.polynomial.BankSteps.Position;
import dev.synod.checker.linearizability.polynomial.BankSteps.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A depth-first search for an order of the reads of a bank, with the transfers between them. {@link
 * BankSteps} says which read may come next.
 */
final class BankSearch {

  /** The result of the search. */
  enum Status {
    FOUND,
    IMPOSSIBLE,
    GAVE_UP
  }

  private static final long BYTES_PER_FRAME = 512;

  /** How many crashed transfers may lie between two reads, if not everything is tried. */
  private static final int MOST_CRASHED = 2;

  private final BankCalls calls;
  private final boolean complete;
  private final long patience;
  private final BudgetMeter meter;
  private final BankSteps steps;
  private final Set<Key> visited = new HashSet<>();
  private final List<Frame> path = new ArrayList<>();
  private int furthest;
  private long stepsLeft;

  /**
   * Prepares a search.
   *
   * @param complete whether to try everything; if not, it finds most orders, and fast
   * @param patience how many steps may bring it no further before it gives up
   */
  BankSearch(BankCalls calls, boolean complete, long patience, BudgetMeter meter) {
    this.calls = calls;
    this.complete = complete;
    this.patience = patience;
    this.stepsLeft = patience;
    this.meter = meter;
    this.steps = new BankSteps(calls, complete, meter);
  }

  /** The first read, and sums of hashes of all reads and transfers that were placed. */
  private record Key(int first, long reads, long transfers) {}

  /** A position on the path, and the steps that lead on. */
  private static final class Frame {
    private final Key key;
    private final Position position;
    private List<Step> steps = List.of();
    private int next;

    /** How many crashed transfers the steps may have; -1 before any steps were looked for. */
    private int crashed = -1;

    private Frame(Key key, Position position) {
      this.key = key;
      this.position = position;
    }

    private Step taken() {
      return steps.get(next - 1);
    }
  }

  /** The number of the read that completes first of those that could not be placed. */
  int furthest() {
    return furthest;
  }

  Status run() {
    path.add(new Frame(new Key(-1, 0, 0), Position.START));
    Status status = null;
    while (status == null) {
      status = advance();
    }
    meter.giveBack(BYTES_PER_FRAME * visited.size());
    return status;
  }

  /** Takes the next step of the last frame, or leaves the frame; null if the search goes on. */
  private @Nullable Status advance() {
    if (path.isEmpty()) {
      return complete && !steps.gaveUp() ? Status.IMPOSSIBLE : Status.GAVE_UP;
    }
    Frame frame = path.getLast();
    if (frame.position.read() == calls.reads().size()) {
      return Status.FOUND;
    }
    if (--stepsLeft < 0 || (complete && steps.gaveUp()) || !meter.proceed(16)) {
      return Status.GAVE_UP;
    }
    if (frame.next < frame.steps.size()) {
      take(frame, frame.steps.get(frame.next++));
    } else if (frame.crashed < (complete ? 0 : MOST_CRASHED)) {
      frame.crashed++;
      frame.steps = steps.after(frame.position, complete ? Integer.MAX_VALUE : frame.crashed);
      frame.next = 0;
    } else {
      path.removeLast();
      if (!path.isEmpty()) {
        steps.undo(path.getLast().taken());
      }
    }
    return null;
  }

  private void take(Frame frame, Step step) {
    int read = step.read().call();
    long transfers = frame.key.transfers;
    for (Transfer each : step.transfers()) {
      transfers += mixed(each.call());
    }
    int first = frame.key.first < 0 ? read : frame.key.first;
    Key key = new Key(first, frame.key.reads + mixed(read), transfers);
    if (visited.add(key) && meter.take(BYTES_PER_FRAME)) {
      Position next = steps.take(frame.position, step);
      path.add(new Frame(key, next));
      if (next.read() > furthest) {
        furthest = next.read();
        stepsLeft = patience;
      }
    }
  }

  /** Spreads a number over 64 bits (SplitMix64). */
  private static long mixed(int number) {
    long mixed = (number + 1) * 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }

  /** If found: adds the calls in order. */
  void addTo(Order order) {
    List<Transfer> first = new ArrayList<>();
    List<Transfer> last = new ArrayList<>();
    for (Transfer transfer : steps.unused()) {
      if (!transfer.crashed()) {
        boolean before = transfer.to() < path.getLast().position.latestInvocation();
        (before ? first : last).add(transfer);
      }
    }
    for (Frame frame : path.subList(0, path.size() - 1)) {
      Step step = frame.taken();
      BankSteps.join(step.transfers(), first).forEach(each -> order.add(each.call()));
      first.clear();
      order.add(step.read().call());
    }
    last.forEach(each -> order.add(each.call()));
  }
}
