package dev.synod.patterns.saga;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.ManualTime;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The sagas of one definition in a test that advances time. Their waits are tasks, but the backoff
 * of a step is not, so it uses the test's timers.
 */
final class ManualSagas implements ManualTime.Participant {
  private static final Duration LOOK = Duration.ofDays(1);

  private final SagaRunner<?> runner;
  private final Leases leases;
  private final ManualTime time;
  private final AtomicInteger sleeping = new AtomicInteger();
  private final Set<String> begun = ConcurrentHashMap.newKeySet();

  ManualSagas(SagaRunner<?> runner, ManualTime time) {
    this.runner = runner;
    this.leases = runner.leases();
    this.time = time;
  }

  /** Records a saga that the test has begun. A reset leaves all others alone. */
  void begun(String id) {
    begun.add(id);
  }

  void failed(String id, int attempt, StepFailure failure) {
    String queue = SagaOperator.PREFIX + runner.name();
    time.stepFailed(queue, id, failure.step(), attempt, failure.thrown());
  }

  /** Blocks a saga's background thread until the test has advanced by the given time. */
  void sleep(long nanos) throws RunStoppedException {
    Host.Signal over = leases.host().signal();
    AtomicBoolean discarded = new AtomicBoolean();
    // The test's thread ends the count, so that it sees the saga as busy before it looks again.
    Runnable wake =
        () -> {
          sleeping.decrementAndGet();
          over.raise();
        };
    time.after(
        Duration.ofNanos(nanos),
        wake::run,
        () -> {
          discarded.set(true);
          wake.run();
        });
    sleeping.incrementAndGet();
    for (boolean raised = false; !raised; ) {
      try {
        raised = over.awaitUntil(leases.deadlineIn(LOOK));
      } catch (InterruptedException leftByStep) {
        // Only the step can have interrupted this thread, and it has already failed.
      }
    }
    if (discarded.get()) {
      throw new RunStoppedException("the test has ended");
    }
  }

  /** Continues a saga that has released its entry for the given time. */
  void resumeIn(long nanos, Entry released) {
    time.after(Duration.ofNanos(nanos), () -> resume(released), () -> {});
  }

  /** The store's clock cannot be moved, but the revision shows that nobody else has the saga. */
  private void resume(Entry released) throws InterruptedException {
    Optional<Entry> found = leases.read(released.key(), leases.deadline());
    if (found.isPresent() && found.get().revision() == released.revision()) {
      Entry entry = found.get();
      Entry expired =
          new Entry(
              entry.key(), entry.value(), entry.revision(), entry.nonce(), false, Duration.ZERO);
      runner.takeOver(expired).ifPresent(SagaRun::start);
    }
  }

  @Override
  public boolean isBusy() {
    return runner.running.get() > sleeping.get();
  }

  /** A released entry keeps its revision, so a later saga with its ID gets new step keys. */
  @Override
  public void reset() throws InterruptedException {
    for (String id : new TreeSet<>(begun)) {
      for (Optional<Entry> entry = runner.read(id); entry.isPresent(); entry = runner.read(id)) {
        Guard guard = new Guard.Revision(entry.get().revision());
        Operation release =
            new Operation(runner.key(id), leases.nonce(), guard, new Mutation.Release());
        if (leases.settle(release, leases.deadline()) instanceof Result.Unknown(String reason)) {
          throw new StoreException(
              "cannot delete saga '%s': %s".formatted(runner.key(id), reason), true, null);
        }
      }
      begun.remove(id);
    }
  }
}
