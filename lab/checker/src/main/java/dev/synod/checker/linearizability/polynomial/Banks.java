package dev.synod.checker.linearizability.polynomial;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.linearizability.polynomial.BankCalls.Read;
import dev.synod.checker.specification.Bank;
import dev.synod.core.history.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Banks: the difference of the balances of two reads nearly always shows which transfers lie
 * between them.
 *
 * <p>{@link BankSearch} looks for an order. Where it gets stuck, this class checks the few reads
 * before that point alone, first for single accounts, so a contradiction among them is small. It
 * also contradicts the whole history, because what is left out changes nothing about these reads,
 * or took effect before all of them, when the balances were not known.
 */
record Banks(BankCalls calls, BudgetMeter meter) {

  private static final long[] PATIENCE = {1_000, 20_000};
  private static final int[] WINDOWS = {2, 3, 5, 8, 13};
  private static final long STEPS_OF_WINDOW = 2_000;

  static Finding decide(Bank bank, Intervals intervals, BudgetMeter meter) {
    BankCalls calls = BankCalls.of(intervals);
    return calls == null ? Finding.UNDECIDED : new Banks(calls, meter).decide(bank);
  }

  private Finding decide(Bank bank) {
    for (long patience : PATIENCE) {
      BankSearch search = new BankSearch(calls, false, patience, meter);
      if (search.run() == BankSearch.Status.FOUND) {
        Order order = new Order(calls.intervals());
        search.addTo(order);
        return order.finding(bank, meter);
      }
      BankCalls core = core(search.furthest());
      if (core != null) {
        return new Finding.Impossible(core.calls());
      }
    }
    return Finding.UNDECIDED;
  }

  /** A few reads, the last of them at this place, that no order explains; null if none is found. */
  private @Nullable BankCalls core(int last) {
    for (int size : WINDOWS) {
      List<Read> reads = calls.reads().subList(Math.max(0, last + 1 - size), last + 1);
      for (Value account : calls.accounts()) {
        BankCalls one = calls.only(reads, List.of(account));
        if (isImpossible(one)) {
          return fewest(one);
        }
      }
      BankCalls all = calls.only(reads, calls.accounts());
      if (isImpossible(all)) {
        return fewest(all);
      }
    }
    return null;
  }

  private boolean isImpossible(BankCalls some) {
    return new BankSearch(some, true, STEPS_OF_WINDOW, meter).run() == BankSearch.Status.IMPOSSIBLE;
  }

  /** Without the reads and accounts that are not needed. */
  private BankCalls fewest(BankCalls impossible) {
    BankCalls fewest = impossible;
    for (Read read : impossible.reads()) {
      List<Read> others = new ArrayList<>(fewest.reads());
      others.removeIf(each -> each.call() == read.call());
      BankCalls fewer = calls.only(originals(others), fewest.accounts());
      fewest = isImpossible(fewer) ? fewer : fewest;
    }
    for (Value account : impossible.accounts()) {
      List<Value> others = new ArrayList<>(fewest.accounts());
      others.remove(account);
      BankCalls fewer = calls.only(originals(fewest.reads()), others);
      fewest = !others.isEmpty() && isImpossible(fewer) ? fewer : fewest;
    }
    return fewest;
  }

  /** The reads with the balances of all accounts. */
  private List<Read> originals(List<Read> reads) {
    return calls.reads().stream()
        .filter(read -> reads.stream().anyMatch(each -> each.call() == read.call()))
        .toList();
  }
}
