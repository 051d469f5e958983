package dev.synod.patterns.commit;

import dev.synod.patterns.store.Capabilities;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.Capabilities.Replication;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/** Runs hooks before and after each call of a process to its store and participants. */
final class CallHooks {

  private final IntConsumer event;
  private final AtomicInteger passed = new AtomicInteger(); // by several threads at a time

  /** The process has ended. */
  static final class SimulatedCrashError extends Error {
    private static final long serialVersionUID = 1;
  }

  /**
   * A process.
   *
   * @param event told how many steps have passed, from 0
   */
  CallHooks(IntConsumer event) {
    this.event = event;
  }

  /** A process that dies at a step. */
  static CallHooks diesAt(int last) {
    return new CallHooks(step -> {
      if (step >= last) {
        throw new SimulatedCrashError();
      }
    });
  }

  private <T> T call(Supplier<T> call) {
    event.accept(passed.getAndIncrement());
    T answer = call.get();
    event.accept(passed.getAndIncrement());
    return answer;
  }

  /** The store, which says that it is durable. */
  CoordinationStore store(CoordinationStore store) {
    return new CoordinationStore() {
      @Override
      public Capabilities capabilities() {
        Capabilities its = store.capabilities();
        return new Capabilities(
            Replication.SINGLE_NODE, its.revisions(), Durability.POWER_LOSS, its.limits());
      }

      @Override
      public Result apply(Operation operation) {
        return call(() -> store.apply(operation));
      }

      @Override
      public Optional<Entry> read(String key) {
        return call(() -> store.read(key));
      }

      @Override
      public int cleanUp(int limit) {
        return store.cleanUp(limit);
      }

      @Override
      public void close() {
        store.close();
      }
    };
  }

  <R> Participant<R> participant(Participant<R> participant) {
    return new Participant<>() {
      @Override
      public String name() {
        return participant.name();
      }

      @Override
      public Branch<R> begin(TransactionId transaction) {
        return branch(call(() -> participant.begin(transaction)));
      }

      @Override
      public List<InDoubt> inDoubt() {
        return call(participant::inDoubt);
      }

      @Override
      public boolean end(TransactionId transaction, Decision decision) {
        return call(() -> participant.end(transaction, decision));
      }

      @Override
      public Optional<Decision> outcome(String receipt) {
        return call(() -> participant.outcome(receipt));
      }
    };
  }

  private <R> Branch<R> branch(Branch<R> branch) {
    return new Branch<>() {
      @Override
      public R resource() {
        return branch.resource();
      }

      @Override
      public Vote prepare() {
        return call(branch::prepare);
      }

      @Override
      public boolean end(Decision decision) {
        return call(() -> branch.end(decision));
      }

      @Override
      public void close() {
        branch.close();
      }
    };
  }
}
