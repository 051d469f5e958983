package dev.synod.patterns.conformance;

import static dev.synod.patterns.conformance.StoredRuns.ID;
import static dev.synod.patterns.conformance.StoredRuns.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.conformance.StoredRuns.Charge;
import dev.synod.patterns.idempotency.ActionResult;
import dev.synod.patterns.idempotency.Outcome;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.SagaOperator;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.task.TaskOperator;
import dev.synod.patterns.task.TaskQueues;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The recorded work of {@link StoredRuns} continues with the keys that its release has used. */
public interface StoredRunsContract extends StoreUnderTest {

  /** The time of a database passes by itself. */
  @Override
  default void tick() {}

  TaskStore tasks();

  @Test
  default void aTaskWithARunIdKeepsItsKey() throws Exception {
    String note = tasks().find(QUEUE, ID).orElseThrow().note();
    TaskOperator operator = TaskOperator.over(tasks());
    assertThat(operator.retry(operator.find(QUEUE, ID).orElseThrow(), "ann")).isTrue();
    CompletableFuture<String> key = new CompletableFuture<>();

    try (TaskQueues queues = TaskQueues.over(tasks())) {
      queues.of(QUEUE, Charge.class, (charge, task) -> key.complete(task.uniqueKey()));

      assertThat(key.get(1, TimeUnit.MINUTES)).hasSize(36).isSubstringOf(note);
    }
  }

  @Test
  default void aSagaWithARunIdKeepsItsKey() throws Exception {
    SagaOperator operator = SagaOperator.over(store());
    SagaOperator.Case parked = operator.find("saga/sale/" + ID).orElseThrow();
    assertThat(operator.retry(parked, "ann")).isTrue();
    CompletableFuture<String> key = new CompletableFuture<>();
    Sagas<Charge> sales =
        StoredRuns.sagas(
            store(),
            (charge, step) -> {
              key.complete(step.toString());
              return charge;
            });

    awaitEndOfLease(parked.key());

    assertThat(sales.recover()).isOne();
    assertThat(key.get(1, TimeUnit.MINUTES)).startsWith("sale~").isSubstringOf(parked.reason());
  }

  @Test
  default void aRequestWithRunKeysKeepsItsKey() throws Exception {
    String released =
        StoredData.idempotency(Leases.over(store()))
            .reconciliation()
            .list("", 10)
            .cases()
            .getFirst()
            .reason();

    Outcome<String> outcome =
        StoredRuns.request(
            store(), "unknown", it -> new ActionResult.Definite<>(it.downstreamKey("a").value()));

    assertThat(outcome).isEqualTo(new Outcome.Completed<>(released, false));
  }
}
