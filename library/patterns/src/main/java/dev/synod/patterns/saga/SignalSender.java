package dev.synod.patterns.saga;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.saga.SagaMessage.Signal;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.Tasks;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Sends the signals of the application. The task that has decided a wait can be deleted long before
 * the saga is, so the sender first reads the saga's entry. The entry also names the wait's timer.
 *
 * <p>The caller holds a connection, and the read may need a second one from the same pool. If all
 * callers waited for that, none would get one. The read therefore runs in another thread and has a
 * time limit, and after a miss, reads are suspended for a while. Without the entry, the queue alone
 * decides. That is safe, because a signal that no saga receives becomes a dead letter.
 */
final class SignalSender {

  private static final Duration PATIENCE = Duration.ofSeconds(1);
  private static final Duration SUSPENSION = Duration.ofSeconds(30);

  private final SagaRunner<?> runner;
  private final Host host;
  private volatile long readsResumeAt;

  SignalSender(SagaRunner<?> runner) {
    this.runner = runner;
    this.host = runner.leases().host();
    this.readsResumeAt = host.nanoTime();
  }

  SignalResult send(Tasks<SagaMessage> transaction, Signal signal) {
    SagaQueue queue = runner.queue().orElseThrow();
    return look(signal.id())
        .map(waits -> SagaQueue.signal(transaction, signal, waits, queue.timeOfDay(host)))
        .orElseGet(() -> SagaQueue.signal(transaction, signal));
  }

  /** Returns the waits of a saga, or empty if it is not retained or cannot be read in time. */
  private Optional<WaitProgress> look(String id) {
    if (host.nanoTime() - readsResumeAt < 0) {
      return Optional.empty();
    }
    AtomicReference<WaitProgress> found = new AtomicReference<>();
    try {
      Host.Task read = host.start("read " + runner.key(id), () -> read(id).ifPresent(found::set));
      if (!read.joinUntil(runner.leases().deadlineIn(PATIENCE))) {
        suspend(id, new StoreException("no response within a second", true, null));
      }
    } catch (InterruptedException interrupt) {
      host.current().interrupt();
    } catch (OutOfMemoryError noThread) {
      suspend(id, noThread);
    }
    return Optional.ofNullable(found.get());
  }

  private Optional<WaitProgress> read(String id) {
    try {
      return runner
          .leases()
          .store()
          .read(runner.key(id))
          .filter(entry -> !Progress.isForgotten(entry))
          .map(entry -> Progress.decode(entry.key(), entry.value()).waits());
    } catch (StoreException failure) {
      if (!failure.isClosed()) {
        suspend(id, failure);
      }
      return Optional.empty();
    } catch (IllegalStateException unreadable) {
      return Optional.empty(); // The handler of the signal reports this.
    }
  }

  private void suspend(String id, Throwable failure) {
    long now = host.nanoTime();
    if (now - readsResumeAt >= 0) {
      readsResumeAt = now + SUSPENSION.toNanos();
      host.report(
          "could not read saga '%s' before a signal; a late signal can be accepted"
              .formatted(runner.key(id)),
          failure);
    }
  }
}
