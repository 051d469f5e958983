package dev.synod.patterns.idempotency;

import static dev.synod.patterns.idempotency.Orders.KEY;
import static dev.synod.patterns.idempotency.Orders.SCOPE;
import static dev.synod.patterns.idempotency.Orders.USUAL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.idempotency.IdempotencyOptions.Recovery;
import dev.synod.patterns.idempotency.Reconciliation.Case;
import dev.synod.patterns.store.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What an operator sees of an unresolved request, and what marking it as done does. */
class ReconciliationTest {

  private static final String STORE_KEY = IdempotencyKeyGenerator.storeKey(SCOPE, KEY);
  private static final RequestDescription ALICE =
      new RequestDescription(SCOPE, KEY, "alice", Optional.empty());

  private final Orders orders = new Orders();
  private final Idempotency idempotency = orders.idempotency().forUser("alice");
  private final Reconciliation reconciliation = idempotency.reconciliation();

  private Case unresolved() throws InterruptedException {
    orders.execute(idempotency, context -> new ActionResult.Unknown<>("timeout"));
    return reconciliation.find(STORE_KEY).orElseThrow();
  }

  private Bytes stored() {
    return orders.memory.read(STORE_KEY).orElseThrow().value();
  }

  @Test
  void anUnresolvedRequestIsDescribedWithoutAnotherRoundTrip() {
    orders.host.run(() -> {
      orders.execute(idempotency, context -> new ActionResult.Unknown<>("timeout"));
      assertThat(orders.calls).isEqualTo(2);
      assertThat(reconciliation.summarize("", 10).descriptions()).containsEntry(STORE_KEY, ALICE);
    });
  }

  @Test
  void theClaimHasTheDescriptionInCaseTheProcessDiesAndTheResultDropsIt() {
    orders.host.run(() -> {
      orders.execute(
          idempotency,
          context -> {
            assertThat(RequestRecord.decode(STORE_KEY, stored()).description()).contains(ALICE);
            return new ActionResult.Definite<>("paid");
          });
      assertThat(stored().toUtf8()).endsWith("paid").doesNotContain("alice", "acme");
    });
  }

  @Test
  void aRequestMarkedAsDoneNeverRunsAgain() {
    orders.host.run(() -> {
      Case open = unresolved();
      assertThat(reconciliation.markDone(open)).isTrue();
      assertThat(stored().toUtf8()).doesNotContain("alice", "acme");
      assertThat(reconciliation.neverHappened(open)).isFalse();

      Idempotency eager =
          orders.idempotency(USUAL.withRecovery(Recovery.RUN_AGAIN), FailureClassifier.cautious());
      for (int days : new int[] {0, 2, 1_000}) {
        for (int day = 0; day < days; day++) {
          orders.host.sleep(Duration.ofDays(1));
        }
        idempotency.cleanUp(100);
        assertThat(orders.order(idempotency)).isEqualTo(new Outcome.ResultNotKept<>(0));
        assertThat(orders.order(eager)).isEqualTo(new Outcome.ResultNotKept<>(0));
        assertThat(reconciliation.list("", 10).cases()).isEmpty();
        assertThat(reconciliation.remind()).isZero();
      }
      assertThat(orders.effects).isZero();
    });
  }

  @Test
  void aCaseThatHasChangedIsNotMarkedAsDone() {
    orders.host.run(() -> {
      Case open = unresolved();
      reconciliation.neverHappened(open);
      assertThat(reconciliation.markDone(open)).isFalse();
      assertThat(orders.order(idempotency)).isEqualTo(new Outcome.Completed<>("order 1", false));
    });
  }

  /** Earlier releases read up to the end of the outcome, and ignore the rest. */
  @Test
  void theDescriptionOnlyAppendsToTheReleasedFormatAndItsLossKeepsTheOutcome() {
    String wide = "\uffff".repeat(255);
    RequestDescription longest =
        new RequestDescription(
            new IdempotencyScope(wide, wide),
            new IdempotencyKey("k".repeat(255)),
            wide.repeat(100),
            Optional.of(Instant.parse("2026-03-01T10:15:30.123456Z")));
    for (StoredOutcome outcome : List.of(new StoredOutcome.AtWork(), new StoredOutcome.Open("x"))) {
      RequestRecord released = new RequestRecord(Orders.REQUEST, outcome);
      RequestRecord described =
          new RequestRecord(
              Orders.REQUEST, outcome, Optional.of(longest), RequestRecord.Rerun.WITH_CONTENT_KEYS);
      byte[] bytes = described.encode().toArray();

      assertThat(bytes).startsWith(released.encode().toArray()).hasSizeLessThan(2_700);
      assertThat(RequestRecord.decode("key", Bytes.of(bytes))).isEqualTo(described);
      for (int size = released.encode().size(); size < bytes.length; size++) {
        assertThat(RequestRecord.decode("key", Bytes.of(Arrays.copyOf(bytes, size))))
            .isEqualTo(released);
      }
    }
  }
}
