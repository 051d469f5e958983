package dev.synod.checker.linearizability.polynomial;

import dev.synod.checker.specification.Bank;
import dev.synod.checker.specification.ValueOrder;
import dev.synod.core.history.Call;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads and transfers of a bank, in numbers.
 *
 * @param intervals the calls and their positions
 * @param accounts the accounts that reads list, or some of them
 * @param reads the completed reads, by completion
 * @param transfers the transfers, by invocation
 */
record BankCalls(
    Intervals intervals, List<Value> accounts, List<Read> reads, List<Transfer> transfers) {

  /**
   * A read.
   *
   * @param balances the balance of each account; 0 if the read does not list it
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared, and never changed
  record Read(int call, int from, int to, long[] balances) {

    /** What would have to be added to the balances of another read to make them these. */
    long[] minus(Read other) {
      long[] difference = new long[balances.length];
      for (int i = 0; i < difference.length; i++) {
        difference[i] = balances[i] - other.balances[i];
      }
      return difference;
    }
  }

  /**
   * A transfer.
   *
   * @param payer the number of the account, or -1 if it is none of the accounts
   * @param payee the same
   * @param crashed whether it may have taken effect, at any time
   */
  record Transfer(int call, int from, int to, int payer, int payee, long amount, boolean crashed) {

    /** Changes balances by this transfer, once or, with -1, back. */
    void apply(long[] balances, int times) {
      if (payer >= 0) {
        balances[payer] -= times * amount;
      }
      if (payee >= 0) {
        balances[payee] += times * amount;
      }
    }

    /** Whether both change the same accounts by the same amount. */
    boolean isLike(Transfer other) {
      return payer == other.payer && payee == other.payee && amount == other.amount;
    }
  }

  /** The calls in numbers; null if some read did not return balances. */
  static @Nullable BankCalls of(Intervals intervals) {
    TreeSet<Value> accounts = new TreeSet<>(ValueOrder.NATURAL);
    for (int call = 0; call < intervals.calls.length; call++) {
      Value result = isRead(intervals, call) ? intervals.result(call) : null;
      Map<Value, Long> balances = result == null ? null : Bank.balances(result);
      if (result != null && balances == null) {
        return null;
      }
      accounts.addAll(balances == null ? List.of() : balances.keySet());
    }
    return of(intervals, List.copyOf(accounts));
  }

  private static boolean isRead(Intervals intervals, int call) {
    return Bank.Transfer.of(intervals.calls[call].operation()) == null;
  }

  private static BankCalls of(Intervals intervals, List<Value> accounts) {
    List<Read> reads = new ArrayList<>();
    List<Transfer> transfers = new ArrayList<>();
    for (int call = 0; call < intervals.calls.length; call++) {
      int from = intervals.from[call];
      int to = intervals.to[call];
      Bank.Transfer transfer = Bank.Transfer.of(intervals.calls[call].operation());
      Value result = intervals.result(call);
      if (transfer != null) {
        int payer = accounts.indexOf(transfer.from());
        int payee = accounts.indexOf(transfer.to());
        boolean crashed = intervals.crashed(call);
        transfers.add(new Transfer(call, from, to, payer, payee, transfer.amount(), crashed));
      } else if (result != null) {
        Map<Value, Long> found = Bank.balances(result);
        long[] balances = new long[accounts.size()];
        for (int i = 0; i < balances.length && found != null; i++) {
          balances[i] = found.getOrDefault(accounts.get(i), 0L);
        }
        reads.add(new Read(call, from, to, balances));
      }
    }
    reads.sort(Comparator.comparingInt(Read::to));
    transfers.sort(Comparator.comparingInt(Transfer::from));
    return new BankCalls(intervals, accounts, reads, transfers);
  }

  /** Some reads of some accounts, and the transfers that may lie between these reads. */
  BankCalls only(List<Read> some, List<Value> ofAccounts) {
    int begin = some.stream().mapToInt(Read::from).min().orElse(0);
    int end = some.stream().mapToInt(Read::to).max().orElse(0);
    int[] kept = ofAccounts.stream().mapToInt(accounts::indexOf).toArray();
    List<Read> reads = new ArrayList<>();
    for (Read read : some) {
      long[] balances = new long[kept.length];
      for (int i = 0; i < kept.length; i++) {
        balances[i] = read.balances[kept[i]];
      }
      reads.add(new Read(read.call, read.from, read.to, balances));
    }
    List<Transfer> between = new ArrayList<>();
    for (Transfer each : transfers) {
      int payer = each.payer < 0 ? -1 : ofAccounts.indexOf(accounts.get(each.payer));
      int payee = each.payee < 0 ? -1 : ofAccounts.indexOf(accounts.get(each.payee));
      if (each.from < end && each.to > begin && payer != payee) {
        between.add(
            new Transfer(each.call, each.from, each.to, payer, payee, each.amount, each.crashed));
      }
    }
    return new BankCalls(intervals, ofAccounts, reads, between);
  }

  /** The calls, whose reads return the balances of these accounts only. */
  List<Call> calls() {
    Call[] calls = new Call[intervals.calls.length];
    transfers.forEach(each -> calls[each.call] = intervals.calls[each.call]);
    for (Read read : reads) {
      List<Value> pairs = new ArrayList<>();
      for (int i = 0; i < accounts.size(); i++) {
        pairs.add(new Value.Sequence(List.of(accounts.get(i), Value.of(read.balances[i]))));
      }
      Call call = intervals.calls[read.call];
      calls[read.call] =
          new Call(
              call.process(),
              call.operation(),
              new Outcome.Ok(new Value.Sequence(pairs)),
              call.invoked(),
              call.completed());
    }
    return Arrays.stream(calls).filter(Objects::nonNull).toList();
  }
}
