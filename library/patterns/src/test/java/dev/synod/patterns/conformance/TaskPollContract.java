package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.Bytes;
import dev.synod.testing.Integration;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** What a store that locks a queue during a poll must do for large polls and paused workers. */
public interface TaskPollContract extends TaskStoreUnderTest {

  /** Opens another store on the same tables, through a wrapper of the data source. */
  TaskStore storeOver(UnaryOperator<DataSource> wrapper);

  @Test
  default void aWorkerThatPausesBetweenAnyTwoJdbcCallsDelaysNoOtherWorker() {
    List<Runnable> duringPause = new ArrayList<>();
    TaskStore pausing =
        storeOver(source ->
            (DataSource)
                pausing(DataSource.class, source, () -> duringPause.forEach(Runnable::run)));
    add(task("first", "key"), task("second", "key"));
    Settlement done = new Settlement.Completed(claimOnly("first"));
    List<String> others = new ArrayList<>();
    duringPause.add(() -> {
      String id = "other " + others.size();
      others.add(id);
      add(task(id, id));
      assertThat(ids(claimAll())).contains(id);
      add(task("left by " + id));
    });

    Poll.Response response = pausing.poll(new Poll(QUEUE, List.of(done), List.of(), LONG, 1, 0));

    assertThat(response.claimed()).hasSize(1);
    assertThat(others).hasSizeGreaterThan(3);
    claimAll();
    assertThat(stored("second").state()).isEqualTo(TaskState.RUNNING);
  }

  /** Runs the pause after each call that can reach the server. */
  private static Object pausing(Class<?> type, Object target, Runnable pause) {
    return Proxy.newProxyInstance(
        TaskPollContract.class.getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, arguments) -> {
          Object result;
          try {
            result = method.invoke(target, arguments);
          } catch (InvocationTargetException failure) {
            throw failure.getCause();
          }
          if (method.getName().matches("execute.*|commit|setAutoCommit|close")) {
            pause.run();
          }
          return result instanceof Connection || result instanceof Statement
              ? pausing(method.getReturnType(), result, pause)
              : result;
        });
  }

  @Test
  default void aSettlementOfALockedTaskIsReturnedAndCanBeSentAgain() throws SQLException {
    add(task("a"));
    TaskLease lease = claimOnly("a");
    Settlement retry = new Settlement.Retry(lease, Duration.ZERO, "connection lost");
    try (Connection open = connection()) {
      store().complete(open, QUEUE, lease);

      Poll.Response response = store().poll(new Poll(QUEUE, List.of(retry), List.of(), LONG, 1, 0));
      assertThat(response.skipped()).containsExactly(retry);
      assertThat(response.lost()).isEmpty();
      open.rollback();
    }
    assertThat(settle(retry)).isEmpty();
    claimOnly("a");
  }

  @Test
  default void aDeadLetterThatIsRetriedAtOnceWakesAnEarlierTaskOfItsKey() throws SQLException {
    TaskLease head;
    try (Connection late = connection()) {
      store().add(late, List.of(task("earlier", "key")));
      add(task("head", "key"));
      head = claimOnly("head");
      late.commit();
    }
    assertThat(claimAll()).isEmpty();
    try (Connection open = connection()) {
      store().cancel(open, QUEUE, "earlier"); // The lock delays the handover.
      settle(new Settlement.Dead(head, false, "broken"));
      assertThat(store().resolve(stored("head"), TaskStore.Resolution.RETRY, "again")).isTrue();
      assertThat(claimAll()).isEmpty();
      open.rollback();
    }
    finish(awaitOnly("earlier").lease());
    claimOnly("head");
  }

  @Test
  @Integration
  default void aPollStopsClaimingAtSixteenMebibytes() {
    Bytes largest = Bytes.of(new byte[NewTask.MAX_PAYLOAD_BYTES]);
    IntStream.range(0, 17)
        .forEach(n -> add(new NewTask(QUEUE, "" + n, null, largest, Duration.ZERO)));

    Poll.Response response = poll(Poll.MAX_TASKS, LONG);

    assertThat(ids(response.claimed())).hasSize(16);
    assertThat(response.nextDue()).contains(Duration.ZERO);
    claimOnly("16");
  }

  @Test
  @Integration
  default void aPollCarriesHundredsOfTheLongestReasons() {
    add(IntStream.range(0, 400).mapToObj(n -> task("" + n)).toArray(NewTask[]::new));
    List<ClaimedTask> claimed = claimAll();
    finish(claimed.getLast().lease());
    String reason = "€".repeat(1_000);

    List<TaskLease> lost =
        settle(
            claimed.stream()
                .map(task -> new Settlement.Dead(task.lease(), false, reason))
                .toArray(Settlement[]::new));

    assertThat(lost).containsExactly(claimed.getLast().lease());
    assertThat(store().statistics(QUEUE).dead()).isEqualTo(399);
    assertThat(stored("398").note()).isEqualTo(reason);
  }
}
