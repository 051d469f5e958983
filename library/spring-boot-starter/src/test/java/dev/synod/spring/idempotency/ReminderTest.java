package dev.synod.spring.idempotency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.idempotency.FailureClassifier;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyOptions;
import dev.synod.patterns.idempotency.IdempotencyOptions.Recovery;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.Event;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.observation.UnresolvedRequests;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Large
class ReminderTest {

  private static final Duration MOMENT = Duration.ofMillis(1);

  /** A store with a payment whose outcome has been unknown for longer than its retention. */
  private static CoordinationStore withOldCase() throws InterruptedException {
    MemoryStore store = new MemoryStore(InstantSource.system());
    IdempotencyOptions brief =
        new IdempotencyOptions(
            Duration.ofSeconds(30), MOMENT, Duration.ZERO, Recovery.KEEP_UNRESOLVED, 100);
    new Idempotency(Leases.over(store), brief, FailureClassifier.cautious())
        .run(
            new IdempotencyScope("acme", "pay"),
            new IdempotencyKey("4711"),
            "12 EUR",
            () -> {
              throw new IllegalStateException("the bank did not answer");
            });
    while (store.byKey("idempotency/", "", 1).stream().anyMatch(Entry::held)) {
      Thread.onSpinWait();
    }
    return store;
  }

  @Test
  void aStartedApplicationTellsOfOldRequestsWithAnUnknownOutcome() throws InterruptedException {
    CoordinationStore store = withOldCase();
    CompletableFuture<UnresolvedRequests> told = new CompletableFuture<>();
    Observer observer =
        new Observer() {
          @Override
          public void happened(Event event) {
            // Only the reminder matters.
          }

          @Override
          public void happened(UnresolvedRequests event) {
            told.complete(event);
          }
        };
    Applications.bare()
        .withBean(CoordinationStore.class, () -> store)
        .withBean(Observer.class, () -> observer)
        .withPropertyValues("synod.store.clean-up-every=1ms")
        .run(application -> {
          assertThat(told.get().number()).isOne();
          assertThat(told.get().reason()).contains("the bank did not answer");
        });
  }
}
