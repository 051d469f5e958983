package dev.synod.prover.pattern.saga;

import static dev.synod.prover.coordination.StoreWorld.LEASE_NANOS;

import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.StepKey;
import dev.synod.patterns.saga.StepRefusedException;
import dev.synod.prover.coordination.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** One process's definition of a saga that branches, waits for signals and sleeps. */
record OrderSaga(Member member, OrderChecker checker) {

  static final String NAME = "order";
  static final String PAID = "paid";
  static final String RATED = "rated";
  static final Duration TIMEOUT = Duration.ofNanos(LEASE_NANOS);
  static final Duration SLEEP = TIMEOUT.dividedBy(4);

  static final SagaParticipants.Shape SHAPE =
      new SagaParticipants.Shape(
          NAME, List.of("stock", "credit", "pack", "ship", "mail", "invoice"), 2, 3);

  /**
   * The data of a saga. Parallel branches change different components.
   *
   * @param first the receipts of the first branch of each group, and of the other steps
   * @param second the receipts of the second branch of each group
   * @param paid the payloads that were merged, concatenated
   * @param rated the same for the other signal
   */
  record Order(int number, String first, String second, String paid, String rated) {

    static Order begin(int number) {
      return new Order(number, "", "", "", "");
    }

    String received(String signal) {
      return signal.equals(PAID) ? paid : rated;
    }

    Order withPaid(Note note) {
      return new Order(number, first, second, paid + note.text(), rated);
    }

    Order withRated(Note note) {
      return new Order(number, first, second, paid, rated + note.text());
    }

    Order withReceipt(String step, String receipt) {
      return step.equals("credit") || step.equals("invoice")
          ? new Order(number, first, second + " " + receipt, paid, rated)
          : new Order(number, first + " " + receipt, second, paid, rated);
    }
  }

  /** The payload of a signal, which is unique in a run. */
  record Note(String text) {}

  /** Returns the definition, which can wait twice for the payment before it gives up. */
  Saga<Order> definition(boolean waitsTwice) {
    Saga<Order> saga =
        Saga.of(NAME, Order.class)
            .withStepTimeout(TIMEOUT.multipliedBy(3))
            .parallel(both ->
                both.step("stock", this::act, this::undo).step("credit", this::act, this::undo));
    if (waitsTwice) {
      saga = saga.await(PAID, Note.class, SLEEP, Order::withPaid, order -> order);
    }
    saga =
        saga.await(PAID, Note.class, TIMEOUT, Order::withPaid)
            .step("pack", this::act, this::undo)
            .sleep("cool", SLEEP)
            .pivot("ship", this::act)
            .await(RATED, Note.class, TIMEOUT, Order::withRated, this::unrated)
            .parallel(both -> both.then("mail", this::act).then("invoice", this::act));
    return member.random().chance(700_000) ? saga.withForwardRecovery(4) : saga;
  }

  private Order unrated(Order order) {
    checker.waitEnded(order.number(), "ship", TIMEOUT);
    return order;
  }

  private Order act(Order order, StepKey key)
      throws IOException, InterruptedException, StepRefusedException {
    checker.begins(order.number(), key.step());
    work();
    String receipt = ask("action " + key, () -> checker.act(order.number(), key));
    if (receipt.isEmpty()) {
      throw new StepRefusedException("not for this order");
    }
    work();
    return order.withReceipt(key.step(), receipt);
  }

  private void undo(Order order, StepKey key) throws IOException, InterruptedException {
    work();
    ask("compensation " + key, () -> checker.undo(order.number(), key));
  }

  private <R> R ask(String what, Supplier<R> participant) throws IOException {
    return member
        .call(what, () -> Optional.of(participant.get()))
        .orElseThrow(() -> new IOException("timed out"));
  }

  /** Mostly short. During the faults, it may fail, or ignore the interrupt at its timeout. */
  private void work() throws IOException, InterruptedException {
    member.think(LEASE_NANOS / 50, 10_000);
    if (!member.world().healed() && member.random().chance(20_000)) {
      member.sleep(member.random().chance(200_000) ? 5 * LEASE_NANOS : 0);
      if (member.random().chance(800_000)) {
        throw new IOException("service unavailable");
      }
    }
  }
}
