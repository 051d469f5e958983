package dev.synod.checker.linearizability.polynomial;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.linearizability.polynomial.BankCalls.Transfer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the sets of transfers that together change the balances by given amounts.
 *
 * <p>As long as the balance of some account is not reached, one of the transfers of this account
 * has to be in the set; the account with the fewest is tried first. A set is left out if it
 * contains another one and the rest changes nothing: the rest may as well take effect later. So is
 * a set with a transfer in place of a like one that completes earlier.
 */
final class TransferSums {

  private static final byte FREE = 0;
  private static final byte CHOSEN = 1;
  private static final byte EXCLUDED = 2;

  private final List<Transfer> available;
  private final long[] missing;
  private final int mostCrashed;
  private final BudgetMeter meter;
  private final Consumer<List<Transfer>> found;
  private final byte[] state;
  private final Predicate<Transfer> mayBeFirst;
  private final int firstCompletion;
  private int crashed;
  private long stepsLeft;

  /**
   * Prepares a search.
   *
   * @param available the transfers that may be in the set, by completion
   * @param missing what the set has to add to each balance
   * @param mayBeFirst whether a transfer may have been part of what the first read found; if not,
   *     it has to be in the set if a later one is
   * @param mostCrashed how many crashed transfers it may have
   * @param steps how many sets are tried
   */
  TransferSums(
      List<Transfer> available,
      long[] missing,
      Predicate<Transfer> mayBeFirst,
      int mostCrashed,
      long steps,
      BudgetMeter meter,
      Consumer<List<Transfer>> found) {
    this.available = available;
    this.missing = missing;
    this.mayBeFirst = mayBeFirst;
    this.mostCrashed = mostCrashed;
    this.stepsLeft = steps;
    this.meter = meter;
    this.found = found;
    this.state = new byte[available.size()];
    this.firstCompletion =
        available.stream().mapToInt(Transfer::to).min().orElse(Integer.MAX_VALUE);
  }

  /** Finds them; false if there may be others, because the steps were used up. */
  boolean find() {
    search();
    return stepsLeft >= 0 && meter.exhausted() == null;
  }

  private void search() {
    if (--stepsLeft < 0 || !meter.proceed(2 * available.size() + 4)) {
      return;
    }
    int account = hardest();
    if (account < 0) {
      found.accept(chosen());
      return;
    }
    byte[] before = state.clone();
    int crashedBefore = crashed;
    for (int i = 0; i < state.length; i++) {
      if (isCandidate(i, account) && !hasFreeTwin(i)) {
        byte[] now = state.clone();
        if (choose(i)) {
          search();
        }
        undo(now);
        crashed = crashedBefore;
        state[i] = EXCLUDED;
      }
    }
    System.arraycopy(before, 0, state, 0, state.length);
  }

  private boolean isCandidate(int i, int account) {
    Transfer transfer = available.get(i);
    return state[i] == FREE
        && (transfer.payer() == account || transfer.payee() == account)
        && (!transfer.crashed() || crashed < mostCrashed);
  }

  /**
   * The account whose balance is missed and that the fewest transfers change; -1 if no balance is
   * missed.
   */
  private int hardest() {
    int hardest = -1;
    int fewest = Integer.MAX_VALUE;
    for (int account = 0; account < missing.length; account++) {
      if (missing[account] != 0) {
        int candidates = 0;
        for (int i = 0; i < state.length && candidates < fewest; i++) {
          candidates += isCandidate(i, account) ? 1 : 0;
        }
        if (candidates < fewest) {
          hardest = account;
          fewest = candidates;
        }
      }
    }
    return hardest;
  }

  /** Whether a like transfer that completes earlier is not chosen, and has to be at some time. */
  private boolean hasFreeTwin(int i) {
    for (int other = 0; other < i; other++) {
      Transfer earlier = available.get(other);
      if (state[other] != CHOSEN
          && earlier.isLike(available.get(i))
          && earlier.from() < firstCompletion
          && !mayBeFirst.test(earlier)) {
        return true;
      }
    }
    return false;
  }

  /** Chooses a transfer and all that completed before it was invoked; false if some must not be. */
  private boolean choose(int chosen) {
    boolean possible = true;
    for (int i = 0; i < state.length && possible; i++) {
      Transfer transfer = available.get(i);
      boolean earlier = transfer.to() < available.get(chosen).from() && !mayBeFirst.test(transfer);
      if (i == chosen || (earlier && state[i] != CHOSEN)) {
        possible = state[i] == FREE;
        if (possible) {
          state[i] = CHOSEN;
          crashed += transfer.crashed() ? 1 : 0;
          transfer.apply(missing, -1);
        }
      }
    }
    return possible;
  }

  private void undo(byte[] before) {
    for (int i = 0; i < state.length; i++) {
      if (state[i] == CHOSEN && before[i] != CHOSEN) {
        available.get(i).apply(missing, 1);
      }
      state[i] = before[i];
    }
  }

  private List<Transfer> chosen() {
    return IntStream.range(0, state.length)
        .filter(i -> state[i] == CHOSEN)
        .mapToObj(available::get)
        .toList();
  }
}
