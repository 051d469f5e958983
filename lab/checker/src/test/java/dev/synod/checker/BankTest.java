package dev.synod.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.synod.checker.budget.Budget;
import dev.synod.checker.specification.Bank;
import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.guarantee.Witness;
import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import dev.synod.testing.Large;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Histories of Jepsen's bank workload. */
class BankTest {

  private static final Bank BANK = new Bank(false);

  private static Call read(int process, long invoked, long completed, long... balances) {
    Value found = new Value.Sequence(Arrays.stream(balances).mapToObj(Value::of).toList());
    return new Call(process, new Operation.Read(""), new Outcome.Ok(found), invoked, completed);
  }

  private static Operation transfer(long from, long to, long amount) {
    return new Operation.Apply(
        "",
        "transfer",
        new Value.Sequence(List.of(Value.of(from), Value.of(to), Value.of(amount))));
  }

  private static Verdict check(Consistency model, Bank bank, Call... calls) {
    return Checker.of(model, bank).check(new History(List.of(calls)), Budget.STANDARD);
  }

  private static Witness.OfCalls violation(Verdict verdict) {
    assertThat(verdict).isInstanceOf(Verdict.Violated.class);
    return (Witness.OfCalls) ((Verdict.Violated) verdict).witness();
  }

  @Test
  void operationsAndModelsThatABankLacksAreRefused() {
    Operation deposit = new Operation.Apply("", "deposit", Value.of(5));
    Call deposited = new Call(0, deposit, new Outcome.Ok(Value.TRUE), 3, 4);

    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            check(Consistency.LINEARIZABLE, BANK, read(0, 1, 2, 10), deposited, read(0, 5, 6, 15)));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> check(Consistency.STRONG_EVENTUAL, BANK, read(0, 1, 2, 10)));
  }

  @ParameterizedTest
  @EnumSource(
      value = Consistency.class,
      names = {"LINEARIZABLE", "SEQUENTIAL", "CAUSAL", "PRAM", "READ_YOUR_WRITES"})
  void halfOfATransferIsSeen(Consistency model) {
    Call transfer = new Call(1, transfer(0, 1, 3), new Outcome.Ok(Value.TRUE), 3, 6);

    Witness.OfCalls witness =
        violation(
            check(
                model,
                BANK,
                read(0, 1, 2, 10, 0),
                transfer,
                read(0, 4, 5, 7, 0),
                read(0, 7, 8, 7, 3)));

    assertThat(witness.guarantee()).isEqualTo(model);
    assertThat(witness.explanation())
        .isEqualTo(
            "The read returned a total balance of 7, but 2 other reads returned 10. Transfers must"
                + " preserve the total. The read may have observed a partially applied transfer.");
    assertThat(witness.calls()).hasSize(3).contains(transfer);
  }

  @Test
  void negativeBalancesAreReportedUnlessTheyAreAllowed() {
    Call read = read(0, 1, 2, 11, -1);

    assertThat(violation(check(Consistency.LINEARIZABLE, BANK, read)).explanation())
        .isEqualTo("The read returned a negative balance: account 1 has -1.");
    assertThat(check(Consistency.LINEARIZABLE, new Bank(true), read))
        .isInstanceOf(Verdict.Holds.class);
  }

  @Test
  void balanceOfNilIsReported() {
    Value nil = new Value.Sequence(List.of(Value.of(10), Value.NIL));
    Call read = new Call(0, new Operation.Read(""), new Outcome.Ok(nil), 1, 2);

    assertThat(violation(check(Consistency.SEQUENTIAL, BANK, read)).explanation())
        .isEqualTo("The read did not return an integer balance for every account.");
  }

  @Test
  void staleReadIsSequentialButNotLinearizable() {
    Call transfer = new Call(1, transfer(0, 1, 3), new Outcome.Ok(Value.TRUE), 3, 4);
    Call[] calls = {read(0, 1, 2, 10, 0), transfer, read(0, 5, 6, 10, 0)};

    assertThat(violation(check(Consistency.LINEARIZABLE, BANK, calls)).calls())
        .containsExactly(
            new Call(0, new Operation.Read(""), balance(10), 1, 2),
            transfer,
            new Call(0, new Operation.Read(""), balance(10), 5, 6));
    assertThat(check(Consistency.SEQUENTIAL, BANK, calls)).isInstanceOf(Verdict.Holds.class);
  }

  private static Outcome balance(long ofFirst) {
    return new Outcome.Ok(
        new Value.Sequence(List.of(new Value.Sequence(List.of(Value.of(0), Value.of(ofFirst))))));
  }

  /** Ten clients of a bank that is atomic. */
  private static final class Clients {
    private static final int COUNT = 10;
    private static final int CALLS = 5_000;

    private final SplittableRandom random;
    private final long[] balances = {100, 0, 0, 0, 0, 0, 0, 0};
    private final List<Call> calls = new ArrayList<>();
    private int processes = COUNT;

    private record Event(
        long at, int process, Operation operation, Outcome outcome, long invoked) {}

    Clients(long seed) {
      this.random = new SplittableRandom(seed);
    }

    /** What they see; every hundredth transfer crashes, and then half of them take effect. */
    History history() {
      PriorityQueue<Event> events =
          new PriorityQueue<>((one, other) -> Long.compare(one.at, other.at));
      for (int process = 0; process < COUNT; process++) {
        events.add(next(0, process));
      }
      long position = 0;
      while (calls.size() < CALLS) {
        Event event = events.remove();
        long later = event.at + 1 + random.nextInt(1000);
        position++;
        if (event.invoked == 0) {
          events.add(
              new Event(later, event.process, event.operation, new Outcome.Failed(""), position));
        } else if (event.outcome instanceof Outcome.Failed) {
          Outcome outcome = carryOut(event.operation);
          events.add(new Event(later, event.process, event.operation, outcome, event.invoked));
        } else {
          boolean crashed = event.outcome instanceof Outcome.Unknown;
          calls.add(
              new Call(
                  event.process,
                  event.operation,
                  event.outcome,
                  event.invoked,
                  crashed ? Call.NEVER : position));
          events.add(next(later, crashed ? processes++ : event.process));
        }
      }
      for (Event open : events) {
        if (open.invoked > 0) {
          Outcome outcome = new Outcome.Unknown("still open");
          calls.add(new Call(open.process, open.operation, outcome, open.invoked, Call.NEVER));
        }
      }
      return new History(calls);
    }

    private Event next(long at, int process) {
      int from = random.nextInt(balances.length);
      int to = (from + 1 + random.nextInt(balances.length - 1)) % balances.length;
      Operation operation =
          random.nextBoolean() ? new Operation.Read("") : transfer(from, to, 1 + random.nextInt(5));
      return new Event(at, process, operation, new Outcome.Failed(""), 0);
    }

    private Outcome carryOut(Operation operation) {
      Bank.Transfer transfer = Bank.Transfer.of(operation);
      if (transfer == null) {
        return new Outcome.Ok(
            new Value.Sequence(Arrays.stream(balances).mapToObj(Value::of).toList()));
      }
      boolean crashed = random.nextInt(100) == 0;
      if (!crashed || random.nextBoolean()) {
        balances[(int) ((Value.Int) transfer.from()).number()] -= transfer.amount();
        balances[(int) ((Value.Int) transfer.to()).number()] += transfer.amount();
      }
      return crashed ? new Outcome.Unknown("timeout") : new Outcome.Ok(Value.TRUE);
    }
  }

  @Large
  @Test
  void longHistoriesWithCrashedTransfersAreDecided() {
    for (long seed = 0; seed < 10; seed++) {
      History history = new Clients(seed).history();

      assertThat(
              Checker.of(Consistency.LINEARIZABLE, new Bank(true)).check(history, Budget.STANDARD))
          .as("seed " + seed)
          .isInstanceOf(Verdict.Holds.class);
    }
  }
}
