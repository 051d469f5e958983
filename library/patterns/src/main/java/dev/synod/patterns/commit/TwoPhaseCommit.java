package dev.synod.patterns.commit;

import dev.synod.patterns.framework.FrameworkTransactions;
import dev.synod.patterns.framework.FrameworkTransactions.Enlistment;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.TransactionEvent.CommitEnded;
import dev.synod.patterns.observation.TransactionEvent.Ending;
import dev.synod.patterns.store.Capabilities;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.DataLoss;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.work.UnitOfWork;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs atomic transactions across multiple databases, using two-phase commit with presumed abort.
 * Decisions are recorded in a coordination store. See the package documentation for guarantees and
 * costs. This class is thread-safe.
 *
 * <p>A process that crashes can leave in-doubt transactions that hold locks, so at least one
 * process must run {@linkplain #recovery recovery}.
 */
public final class TwoPhaseCommit {

  private final Decisions decisions;

  /**
   * Creates an instance with the default options. The caller is responsible for closing the store;
   * this instance does not need to be closed.
   *
   * @throws IllegalArgumentException if the store can lose acknowledged writes
   */
  public static TwoPhaseCommit over(CoordinationStore store) {
    return new TwoPhaseCommit(Leases.over(store), CommitOptions.DEFAULT);
  }

  /**
   * Creates an instance with the given options.
   *
   * @throws IllegalArgumentException if the store can lose acknowledged writes, or the retention
   *     periods exceed its limits
   */
  public TwoPhaseCommit(Leases leases, CommitOptions options) {
    Capabilities store = leases.store().capabilities();
    if (DataLoss.COMMIT_DECISION.forbids(leases.store())) {
      throw new IllegalArgumentException(
          ("two-phase commit cannot use a store with %s replication and %s durability, because it"
                  + " can lose a commit decision. Use a store with POWER_LOSS durability and"
                  + " SINGLE_NODE or LINEARIZABLE replication.")
              .formatted(store.replication(), store.durability()));
    }
    this.decisions = new Decisions(leases, options);
  }

  /**
   * Runs a callback in a distributed transaction and commits. The callback runs in the calling
   * thread. When this method returns, every participant has either committed or will commit once it
   * is reachable and recovery runs. Interrupting the thread does not abort the commit.
   *
   * @throws X if the callback throws it; the transaction is rolled back
   * @throws CommitException if the transaction is rolled back or its outcome is unknown
   * @throws StoreException if the store does not respond at the start; the callback is not invoked
   * @throws IllegalStateException if called inside a read-write Spring transaction, whose rollback
   *     could not undo this transaction; the callback is not invoked
   */
  public <X extends Exception> void run(Work<X> work) throws X {
    call(transaction -> {
      work.run(transaction);
      return true;
    });
  }

  /**
   * Runs a callback in a distributed transaction, commits, and returns the callback's result.
   *
   * @see #run
   */
  public <T extends @Nullable Object, X extends Exception> T call(Action<T, X> action) throws X {
    Scope outside = FrameworkTransactions.INSTALLED.leave("TwoPhaseCommit.run");
    try (outside) {
      return coordinate(action);
    }
  }

  private <T extends @Nullable Object, X extends Exception> T coordinate(Action<T, X> action)
      throws X {
    Leases leases = decisions.leases();
    long began = leases.host().nanoTime();
    Transaction transaction = new Transaction(decisions.next(), leases.host());
    Ending ending = Ending.ROLLED_BACK;
    try {
      T result;
      boolean done = false;
      try (Enlistment framework = FrameworkTransactions.INSTALLED.enlist("TwoPhaseCommit.run")) {
        transaction.enlistIn(framework);
        result = action.run(transaction);
        done = true;
      } finally {
        if (!done) {
          transaction.rollBack();
        }
      }
      ending = Ending.UNDECIDED;
      UnitOfWork.current().recordWrite();
      Scope promised = UnitOfWork.current().promised().enter();
      try (promised) {
        transaction.commit(decisions);
      } catch (CommitException failed) {
        ending = Ending.valueOf(failed.outcome().name());
        throw failed;
      }
      ending = Ending.COMMITTED;
      return result;
    } finally {
      transaction.close();
      leases.observer().happened(new CommitEnded(ending, leases.host().nanoTime() - began));
    }
  }

  /**
   * Looks up the decision for a transaction, in one round trip. By default, a decision is retained
   * for one hour after all participants have committed, and otherwise for 30 days.
   *
   * @return the decision, or empty if none has been made, it has expired, or the coordinator itself
   *     rolled back (which records no decision)
   * @throws StoreException if the store does not respond
   */
  public Optional<Decision> decision(TransactionId transaction) {
    return decisions.read(transaction).map(entry -> DecisionRecord.of(entry).decision());
  }

  /**
   * Returns a {@link Recovery} for the given participants. It covers the transactions of all
   * processes.
   */
  public Recovery recovery(Participant<?>... participants) {
    return new Recovery(decisions, List.of(participants));
  }
}
