package dev.synod.checker.linearizability.polynomial;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.linearizability.polynomial.BankCalls.Read;
import dev.synod.checker.linearizability.polynomial.BankCalls.Transfer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The steps from one read of a bank to the next, over transfers that add up to the difference of
 * their balances. Transfers that completed before the next read was invoked have to be among them;
 * those that run at the same time, or crashed, may be. Transfers commute, so their order does not
 * matter.
 *
 * <p>The balances at first are not known. So a transfer that is concurrent with the first read may
 * have been part of what that read found, and need not take effect later. If it has completed
 * before some later read or transfer was invoked, one of the two must be the case by then.
 */
final class BankSteps {

  /** How many transfers are tried both as part of the first read and not. */
  private static final int MOST_UNDECIDED = 10;

  /** How many sets of transfers are tried before a read. */
  private static final int MOST_SETS = 1 << 10;

  private final BankCalls calls;
  private final boolean complete;
  private final BudgetMeter meter;
  private final List<Read> byInvocation;
  private final int firstCompletion;
  private final boolean[] placed;
  private boolean gaveUp;

  BankSteps(BankCalls calls, boolean complete, BudgetMeter meter) {
    this.calls = calls;
    this.complete = complete;
    this.meter = meter;
    this.byInvocation = calls.reads().stream().sorted(Comparator.comparingInt(Read::from)).toList();
    this.firstCompletion = calls.reads().isEmpty() ? 0 : calls.reads().getFirst().to();
    this.placed = new boolean[calls.intervals().calls.length];
  }

  /** The next read, with the transfers before it. */
  record Step(Read read, List<Transfer> transfers) {

    private int crashed() {
      return (int) transfers.stream().filter(Transfer::crashed).count();
    }
  }

  /**
   * What is known after some steps.
   *
   * @param last the last read; null before the first
   * @param read the number by completion of the first read that is not placed
   * @param invoked the same by invocation
   * @param transfer the number of the first transfer that is not placed
   * @param latestInvocation of the reads, and of the transfers after the first read
   * @param earliestCompletion of the transfers after the first read
   */
  record Position(
      @Nullable Read last,
      int read,
      int invoked,
      int transfer,
      int latestInvocation,
      int earliestCompletion) {

    static final Position START = new Position(null, 0, 0, 0, 0, Integer.MAX_VALUE);

    private Position after(Step step) {
      int latest = Math.max(latestInvocation, step.read.from());
      int earliest = earliestCompletion;
      for (Transfer each : last == null ? List.<Transfer>of() : step.transfers) {
        latest = Math.max(latest, each.from());
        earliest = Math.min(earliest, each.to());
      }
      return new Position(step.read, read, invoked, transfer, latest, earliest);
    }
  }

  /** Whether steps may have been left out. */
  boolean gaveUp() {
    return gaveUp;
  }

  /** Places the calls of a step. */
  Position take(Position position, Step step) {
    place(step, true);
    Position after = position.after(step);
    int read = after.read;
    while (read < calls.reads().size() && placed[calls.reads().get(read).call()]) {
      read++;
    }
    int invoked = after.invoked;
    while (invoked < byInvocation.size() && placed[byInvocation.get(invoked).call()]) {
      invoked++;
    }
    int transfer = after.transfer;
    while (transfer < calls.transfers().size() && placed[calls.transfers().get(transfer).call()]) {
      transfer++;
    }
    return new Position(
        after.last, read, invoked, transfer, after.latestInvocation, after.earliestCompletion);
  }

  void undo(Step step) {
    place(step, false);
  }

  private void place(Step step, boolean to) {
    placed[step.read.call()] = to;
    step.transfers.forEach(each -> placed[each.call()] = to);
  }

  /** The transfers that are not placed. */
  List<Transfer> unused() {
    return calls.transfers().stream().filter(each -> !placed[each.call()]).toList();
  }

  /**
   * The next steps, those with the fewest transfers first.
   *
   * @param mostCrashed how many crashed transfers each may have
   */
  List<Step> after(Position position, int mostCrashed) {
    int end = calls.reads().get(position.read).to();
    List<Transfer> available = available(position, end);
    List<Step> steps = new ArrayList<>();
    for (Read read : candidates(position, end)) {
      if (position.last == null) {
        steps.add(new Step(read, available.stream().filter(each -> isBefore(each, read)).toList()));
      } else {
        boolean free = new Sums(position, position.last, read, available, mostCrashed).addTo(steps);
        if (free) {
          return List.of(steps.getLast());
        }
        if (steps.isEmpty()) {
          // The read that completes first cannot be reached, neither now nor later.
          return steps;
        }
      }
    }
    steps.sort(
        Comparator.comparingInt(Step::crashed).thenComparingInt(step -> step.transfers.size()));
    return steps;
  }

  private static boolean isBefore(Transfer transfer, Read read) {
    return transfer.to() < read.from();
  }

  /** The reads that may come next, first the one that completes first. */
  private List<Read> candidates(Position position, int end) {
    List<Read> candidates = new ArrayList<>();
    for (int i = position.invoked; i < byInvocation.size(); i++) {
      Read read = byInvocation.get(i);
      if (read.from() > end) {
        break;
      }
      if (!placed[read.call()]) {
        candidates.add(read.to() == end ? 0 : candidates.size(), read);
      }
    }
    return candidates;
  }

  /** The transfers that may take effect now, by completion. */
  private List<Transfer> available(Position position, int end) {
    List<Transfer> available = new ArrayList<>();
    for (int i = position.transfer; i < calls.transfers().size(); i++) {
      Transfer transfer = calls.transfers().get(i);
      if (transfer.from() > end) {
        break;
      }
      // What had to take effect before and did not was part of what the first read found.
      if (!placed[transfer.call()] && transfer.to() > position.latestInvocation) {
        available.add(transfer);
      }
    }
    available.sort(Comparator.comparingInt(Transfer::to));
    return available;
  }

  /** The transfers of both, by invocation. */
  static List<Transfer> join(List<Transfer> some, List<Transfer> others) {
    List<Transfer> all = new ArrayList<>(some);
    all.addAll(others);
    all.sort(Comparator.comparingInt(Transfer::from));
    return all;
  }

  /** The sets of transfers that lead from one read to another. */
  private final class Sums {
    private final Position position;
    private final Read read;
    private final List<Transfer> available;
    private final int mostCrashed;
    private final long[] missing;
    private final List<Transfer> due = new ArrayList<>();

    /** Those that either were part of the first read, or take effect now. */
    private final List<Transfer> undecided = new ArrayList<>();

    private final List<Transfer> others = new ArrayList<>();

    Sums(Position position, Read last, Read read, List<Transfer> available, int mostCrashed) {
      this.position = position;
      this.read = read;
      this.available = available;
      this.mostCrashed = mostCrashed;
      this.missing = read.minus(last);
      for (Transfer each : available) {
        (!isBefore(each, read) ? others : mayBeFirst(each) ? undecided : due).add(each);
      }
    }

    private boolean mayBeFirst(Transfer transfer) {
      return !transfer.crashed()
          && transfer.from() < firstCompletion
          && transfer.from() < position.earliestCompletion;
    }

    /** Adds the steps; true if one needs no transfer at all, which is as good as any. */
    boolean addTo(List<Step> steps) {
      if (due.isEmpty()
          && undecided.isEmpty()
          && Arrays.stream(missing).allMatch(each -> each == 0)) {
        steps.add(new Step(read, List.of()));
        return true;
      }
      gaveUp |= undecided.size() > MOST_UNDECIDED;
      int choices = 1 << Math.min(undecided.size(), MOST_UNDECIDED);
      for (int choice = 0; choice < choices; choice++) {
        List<Transfer> taken = new ArrayList<>(due);
        for (int i = 0; i < undecided.size(); i++) {
          if ((choice >>> i & 1) != 0) {
            taken.add(undecided.get(i));
          }
        }
        addTo(steps, taken);
      }
      return false;
    }

    private void addTo(List<Step> steps, List<Transfer> taken) {
      long[] rest = missing.clone();
      taken.forEach(each -> each.apply(rest, -1));
      boolean all =
          new TransferSums(
                  others,
                  rest,
                  this::mayBeFirst,
                  mostCrashed,
                  complete ? 4 * MOST_SETS : MOST_SETS,
                  meter,
                  found -> add(steps, new Step(read, join(taken, found))))
              .find();
      gaveUp |= !all;
    }

    /** Adds a step unless a transfer of the first read would come after one that follows it. */
    private void add(List<Step> steps, Step step) {
      Position after = position.after(step);
      for (Transfer each : available) {
        if (each.to() < after.latestInvocation && !step.transfers.contains(each)) {
          // Steps in which it takes effect now are not tried.
          gaveUp |= !isBefore(each, read);
          if (each.from() > after.earliestCompletion) {
            return;
          }
        }
      }
      steps.add(step);
    }
  }
}
