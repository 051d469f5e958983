package dev.synod.patterns.commit;

import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Nonce;

/** Decisions as this version stores them. */
public final class StoredDecisions {

  /** A transaction that a person has decided. */
  public static final TransactionId BY_HAND = new TransactionId(new Nonce(1, 2), new Nonce(3, 4));

  private StoredDecisions() {}

  /** One of a person, and one that a participant has not carried out. */
  public static void write(CoordinationStore store) {
    Account orders = new Account("orders");
    Account stock = new Account("stock");
    CallHooks process =
        new CallHooks(step -> {
          if (step == TransferContract.ALL_HAVE_VOTED) {
            stock.away = true;
          }
        });
    over(store).recovery().decide(BY_HAND, Decision.ROLLED_BACK, "Ada");
    TwoPhaseCommit.over(process.store(store))
        .run(transaction -> {
          transaction.join(process.participant(orders)).addAndGet(-1);
          transaction.join(process.participant(stock)).addAndGet(1);
        });
  }

  /** Reads them, whatever the store says of its durability. */
  public static TwoPhaseCommit over(CoordinationStore store) {
    return TwoPhaseCommit.over(new CallHooks(step -> {}).store(store));
  }
}
