package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.idempotency.ActionResult;
import dev.synod.patterns.idempotency.FailureClassifier;
import dev.synod.patterns.idempotency.Fingerprint;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyOptions;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.IdempotentAction;
import dev.synod.patterns.idempotency.Outcome;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.StepAction;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TaskRejectedException;
import dev.synod.patterns.task.Tasks;
import dev.synod.patterns.work.StrictMode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Unfinished work of strict mode, as this version writes it: a task, a saga and a request. Each has
 * failed with its idempotency key as the reason, so that a later version can compare its own.
 */
public final class StoredRuns {

  static final String QUEUE = "charges";
  static final String ID = "17";

  private StoredRuns() {}

  /** The payload of the task, and the data of the saga. */
  record Charge(int cents) {}

  /** Writes into stores that have no such work yet. */
  public static void write(CoordinationStore store, TaskStore tasks) throws Exception {
    CountDownLatch ran = new CountDownLatch(1);
    Scope strict = StrictMode.enable();
    try (strict;
        TaskQueues queues = TaskQueues.over(tasks)) {
      Tasks<Charge> charges =
          queues.of(
              QUEUE,
              Charge.class,
              (charge, task) -> {
                ran.countDown();
                throw new TaskRejectedException(task.uniqueKey());
              });
      tasks.transaction(connection -> charges.in(connection).add(ID, new Charge(5)));
      assertThat(ran.await(1, TimeUnit.MINUTES)).isTrue();
      queues.stop(Duration.ofMinutes(1));
      assertThat(tasks.find(QUEUE, ID).orElseThrow().state()).isEqualTo(TaskState.DEAD);
      sagas(
              store,
              (charge, key) -> {
                throw new IOException(key.toString());
              })
          .run(ID, new Charge(5));
      request(store, "unknown", it -> new ActionResult.Unknown<>(it.downstreamKey("a").value()));
    }
  }

  static Sagas<Charge> sagas(CoordinationStore store, StepAction<Charge> pay) {
    SagaOptions options = SagaOptions.DEFAULT.onAnyStore().withAttempts(1);
    Saga<Charge> saga = Saga.of("sale", Charge.class).pivot("pay", pay);
    return new Sagas<>(Leases.over(store), options, saga, List.of());
  }

  static Outcome<String> request(CoordinationStore store, String key, IdempotentAction<String> run)
      throws InterruptedException {
    IdempotencyOptions options =
        IdempotencyOptions.DEFAULT.withRecovery(IdempotencyOptions.Recovery.RUN_AGAIN);
    return new Idempotency(Leases.over(store), options, FailureClassifier.cautious())
        .execute(
            new IdempotencyScope("tenant", "charge"),
            new IdempotencyKey(key),
            Fingerprint.of(Bytes.utf8(key)),
            ResultCodec.text(),
            run);
  }
}
