package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.SignalResult;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TaskRuntime;
import dev.synod.patterns.task.TaskTransactions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Sagas whose signals and timeouts race for a task ID in a real database. */
public interface TaskSagaContract extends TaskStoreUnderTest {

  /** The data of a saga, and the payload of its signal. */
  record Offer(Instant deadline, boolean accepted) {}

  @Test
  default void aSagaDoesWhatTheSenderOfItsSignalWasTold() throws Exception {
    Saga<Offer> saga =
        Saga.of("offer", Offer.class)
            .await("accepted", Offer.class, Offer::deadline, (offer, signal) -> signal)
            .then("confirm", (offer, key) -> offer);
    InstantSource clock = InstantSource.system();
    Leases leases = Leases.over(new MemoryStore(clock));
    SagaOptions options = SagaOptions.DEFAULT.onAnyStore();
    List<Integer> levels = new ArrayList<>(higherIsolationLevels());
    levels.add(Connection.TRANSACTION_READ_COMMITTED);
    try (TaskQueues first = TaskQueues.over(store());
        TaskQueues second = TaskQueues.over(store());
        Connection sender = connection()) {
      Sagas<Offer> one = new Sagas<>(leases, options, first, saga, List.of());
      Sagas<Offer> other = new Sagas<>(leases, options, second, saga, List.of());
      List<SignalResult> results = new ArrayList<>();
      for (int id = 0; id < 30; id++) {
        if (levels.size() > 1) {
          sender.setTransactionIsolation(levels.get(id % levels.size()));
        }
        // The first saga cannot time out, and the second does so before its signal is sent.
        Duration timeout = id == 0 ? LONG : Duration.ofMillis(id == 1 ? -1 : id % 8);
        Offer offer = new Offer(clock.instant().plus(timeout), false);
        if (id % 5 == 0) {
          one.start(sender, "" + id, offer);
          sender.commit();
        } else {
          one.run("" + id, offer);
        }
        results.add(accept(other, sender, "" + id));
      }
      assertThat(results).startsWith(SignalResult.ACCEPTED, SignalResult.TOO_LATE);
      for (int id = 0; id < results.size(); id++) {
        boolean late = results.get(id) == SignalResult.TOO_LATE;
        assertThat(one.await("" + id, Duration.ofMinutes(1)).orElseThrow())
            .as("saga %d, whose signal was %s", id, results.get(id))
            .isInstanceOf(late ? SagaOutcome.Compensated.class : SagaOutcome.Completed.class);
        assertThat(accept(one, sender, "" + id))
            .isEqualTo(late ? SignalResult.TOO_LATE : SignalResult.DUPLICATE);
      }
    }
  }

  @Test
  default void aSignalIsTooLateOnceItsTimerIsDueAlthoughNoWorkerRuns() throws Exception {
    Saga<Offer> saga =
        Saga.of("offer", Offer.class)
            .await("accepted", Offer.class, Duration.ofMinutes(4), (offer, signal) -> signal);
    Leases leases = Leases.over(new MemoryStore(InstantSource.system()));
    TaskRuntime runtime =
        new TaskRuntime(
            store(),
            TaskTransactions.explicit(store()),
            leases.host(),
            leases.observer(),
            TaskRuntime.Settings.NONE);
    try (TaskQueues stopped = new TaskQueues(runtime);
        Connection sender = connection()) {
      Sagas<Offer> sagas =
          new Sagas<>(leases, SagaOptions.DEFAULT.onAnyStore(), stopped, saga, List.of());
      sagas.run("late", new Offer(Instant.EPOCH, false));
      StoredTask timer = store().list("saga/offer", TaskState.WAITING, 0, 1).getFirst();
      assertThat(store().resolve(timer, TaskStore.Resolution.RETRY, "due now")).isTrue();
      sagas.run("early", new Offer(Instant.EPOCH, false));
      assertThat(accept(sagas, sender, "late")).isEqualTo(SignalResult.TOO_LATE);
      assertThat(accept(sagas, sender, "early")).isEqualTo(SignalResult.ACCEPTED);
    }
  }

  /** Sends the signal as an application does, which retries after a serialization failure. */
  private SignalResult accept(Sagas<Offer> sagas, Connection sender, String id)
      throws SQLException {
    while (true) {
      try {
        if (!higherIsolationLevels().isEmpty()) {
          takeSnapshot(sender);
        }
        SignalResult result = sagas.signal(sender, id, "accepted", new Offer(Instant.EPOCH, true));
        sender.commit();
        return result;
      } catch (StoreException failure) {
        sender.rollback();
        if (!failure.isTransient()) {
          throw failure;
        }
      }
    }
  }
}
