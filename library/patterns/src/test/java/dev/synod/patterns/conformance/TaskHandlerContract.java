package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore.TransactionWork;
import dev.synod.patterns.store.StoreException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** Transactional handlers in a database that begins a new transaction after a deadlock. */
public interface TaskHandlerContract extends TaskStoreUnderTest {

  private boolean handle(TaskLease lease, TransactionWork<?> handler) throws Exception {
    return store()
        .transaction(connection -> {
          store().runHandler(connection, lease, handler);
          return store().complete(connection, QUEUE, lease);
        });
  }

  @Test
  default void aHandlerThatCatchesADeadlockDoesNotCompleteItsTask() throws Exception {
    add(task("handled"));
    TaskLease lease = claimOnly("handled");
    add(task("a"), task("b"));
    try (Connection other = connection()) {
      // InnoDB rolls back the smaller transaction, and H2 the younger one.
      for (int row = 0; row < 20; row++) {
        store().add(other, List.of(task("weight " + row)));
      }
      store().cancel(other, QUEUE, "b");
      FutureTask<Boolean> crossing = new FutureTask<>(() -> store().cancel(other, QUEUE, "a"));
      TransactionWork<Object> handler =
          connection -> {
            store().cancel(connection, QUEUE, "a");
            Thread.ofPlatform().start(crossing);
            return assertThatThrownBy(() -> store().cancel(connection, QUEUE, "b"))
                .isInstanceOf(StoreException.class);
          };

      assertThatThrownBy(() -> handle(lease, handler)).hasMessageContaining("had already ended");
      assertThat(crossing.get()).isTrue();
      other.rollback();
    }
    assertThat(stored("handled").state()).isEqualTo(TaskState.RUNNING);
  }

  @Test
  default void aHandlerCanUseSavepointsButCannotEndItsTransaction() throws Exception {
    add(task("handled"));
    TaskLease lease = claimOnly("handled");
    List<TransactionWork<?>> endings =
        List.of(
            connection -> assertThatThrownBy(connection::commit),
            connection -> assertThatThrownBy(connection::rollback),
            connection -> assertThatThrownBy(() -> connection.setAutoCommit(true)));
    for (TransactionWork<?> ending : endings) {
      TransactionWork<?> handler =
          connection -> {
            store().add(connection, List.of(task("undone")));
            return ending.run(connection);
          };
      assertThatThrownBy(() -> handle(lease, handler))
          .isInstanceOf(SQLException.class)
          .hasMessageContaining("a task handler must not call");
    }

    TransactionWork<?> handler =
        connection -> {
          Savepoint before = connection.setSavepoint();
          store().add(connection, List.of(task("undone")));
          connection.rollback(before);
          return store().add(connection, List.of(task("kept")));
        };
    assertThat(handle(lease, handler)).isTrue();
    claimOnly("kept");
  }
}
