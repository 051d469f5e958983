package dev.synod.patterns.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.patterns.task.TestTasks;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ManualSagasTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DAY = Duration.ofDays(1);
  private static final Saga<Order> ORDER = Saga.of("order", Order.class);

  record Order(Instant deadline) {}

  private final MemoryTaskStore store = new MemoryTaskStore(new JvmHost());
  private final Connection connection = store.connect();
  private final TestTasks tasks = TestTasks.over(store);
  private final Leases leases =
      Leases.over(new MemoryStore(InstantSource.system())).withObserver(Observer.none());
  private final Order order = new Order(tasks.clock().instant().plus(DAY.multipliedBy(3)));
  private final List<StepKey> calls = new CopyOnWriteArrayList<>();

  /** The first two pauses are spent in the saga's thread, and the later ones release the saga. */
  private final SagaOptions options =
      new SagaOptions(HOUR.multipliedBy(2), DAY, 100, new Backoff(HOUR, DAY), true);

  @BeforeEach
  void commitAtOnce() throws SQLException {
    connection.setAutoCommit(true);
  }

  @AfterEach
  void close() {
    tasks.close();
  }

  private Sagas<Order> sagas(Saga<Order> saga) {
    return new Sagas<>(leases, options, tasks.queues(), saga, List.of());
  }

  private Sagas<Order> failing(int times) {
    return sagas(
        ORDER.then(
            "mail",
            (data, key) -> {
              calls.add(key);
              if (calls.size() <= times) {
                throw new IOException("no connection");
              }
              return data;
            }));
  }

  @Test
  void theBackoffOfAStepFollowsTheSkippedTime() throws Exception {
    Sagas<Order> sagas = failing(5);
    sagas.start(connection, "1", order);

    tasks.allowingFailures().advance(Duration.ofMinutes(25));
    assertThat(calls).hasSize(1);

    assertThat(tasks.allowingFailures().advance(DAY.multipliedBy(2)))
        .extracting(attempt -> attempt.step().orElseThrow() + attempt.number())
        .containsExactly("mail2", "mail3", "mail4", "mail5");
    assertThat(sagas.find("1")).containsInstanceOf(SagaOutcome.Completed.class);
  }

  @Test
  void aFailedStepFailsTheTest() {
    failing(1).start(connection, "1", order);

    assertThatThrownBy(tasks::runDue)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("step 'mail' of 'saga/order/1'")
        .hasCauseInstanceOf(IOException.class);
  }

  @Test
  void aRefusalIsAnOrdinaryOutcome() throws Exception {
    Sagas<Order> sagas =
        sagas(
            ORDER.pivot(
                "charge",
                (data, key) -> {
                  throw new StepRefusedException("declined");
                }));
    sagas.start(connection, "1", order);

    tasks.runDue();

    assertThat(sagas.find("1")).containsInstanceOf(SagaOutcome.Compensated.class);
  }

  @Test
  void aDeadlineInTheDataFollowsTheSkippedTime() throws Exception {
    Sagas<Order> sagas =
        sagas(ORDER.await("paid", Order.class, Order::deadline, (data, signal) -> data));
    tasks.advance(DAY);
    sagas.start(connection, "early", order);
    sagas.start(connection, "late", order);

    tasks.advance(DAY.multipliedBy(2).minus(HOUR));
    assertThat(sagas.signal(connection, "early", "paid", order)).isEqualTo(SignalResult.ACCEPTED);
    tasks.advance(HOUR.multipliedBy(2));

    assertThat(sagas.find("early")).containsInstanceOf(SagaOutcome.Completed.class);
    assertThat(sagas.find("late")).containsInstanceOf(SagaOutcome.Compensated.class);
  }

  @Test
  void aResetStopsASagaAndFreesItsId() throws Exception {
    Sagas<Order> sagas = failing(1);
    sagas.start(connection, "1", order);
    tasks.allowingFailures().runDue();

    tasks.reset();

    assertThat(sagas.running()).isZero();
    assertThat(sagas.find("1")).isEmpty();
    assertThat(tasks.advance(DAY)).isEmpty();
    assertThat(sagas.start(connection, "1", order)).isTrue();
    tasks.runDue();
    assertThat(calls).hasSize(2).extracting(StepKey::toString).doesNotHaveDuplicates();
  }

  @Test
  void aResetKeepsTheSagasOfOtherProcesses() throws Exception {
    Saga<Order> saga = ORDER.then("mail", (data, key) -> data);
    new Sagas<>(leases, options, saga, List.of()).run("real", order);
    Sagas<Order> sagas = sagas(saga);
    sagas.start(connection, "real", order);
    tasks.runDue();

    tasks.reset();

    assertThat(sagas.find("real")).containsInstanceOf(SagaOutcome.Completed.class);
  }
}
