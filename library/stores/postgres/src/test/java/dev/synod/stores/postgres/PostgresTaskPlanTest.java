package dev.synod.stores.postgres;

import static dev.synod.stores.postgres.TaskDatabase.exercise;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.queue.Lane;
import dev.synod.stores.jdbc.Schema;
import dev.synod.testing.Integration;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cost of calls must not depend on the statistics that their plans were made with. */
@UsesSharedServer
@Integration
class PostgresTaskPlanTest {
  private static final String QUEUE = "planned";
  private static final Schema SCHEMA = Schema.named("task_plans");

  @Test
  void plansForAnEmptyTableReadFewRowsOfAFullOne() throws Exception {
    assertFewRowsAreRead(20_000);
  }

  @Test
  @Tag("soak")
  void plansForAnEmptyTableReadFewRowsOfAMillion() throws Exception {
    assertFewRowsAreRead(1_000_000);
  }

  private static void assertFewRowsAreRead(int rows) throws Exception {
    try (HikariDataSource pool = SharedEngine.pool(SharedEngine.engine().dataSource(), 1)) {
      DataSource owner = SCHEMA.qualifying(pool);
      PostgresTaskSchema.create(pool, SCHEMA);
      StoreDatabase.execute(
          owner,
          "truncate synod_task; alter table synod_task set (autovacuum_enabled = off);"
              + " analyze synod_task");
      try (PostgresTasks store = PostgresTasks.over(pool, PostgresOptions.DEFAULT, SCHEMA)) {
        // The session switches to cached plans after five executions.
        for (int round = 0; round < 12; round++) {
          exercise(store, pool, QUEUE);
          TaskDatabase.exerciseUpgrade(store, pool, QUEUE);
        }
        fill(owner, rows);
        long before = rowsRead(pool);

        exercise(store, pool, QUEUE);

        assertThat(rowsRead(pool) - before).isBetween(20L, 1_000L);
        assertFewRowsAreReadInLanes(store, pool, rows);
      }
    }
  }

  /** One tenant has a backlog, as have the tasks without one, and many have only delayed tasks. */
  private static void assertFewRowsAreReadInLanes(PostgresTasks store, DataSource pool, int rows)
      throws Exception {
    StoreDatabase.execute(
        SCHEMA.qualifying(pool),
        """
        insert into synod_task (added_at, admitted_at, ready_at, due_at, attempts, state, listed,
            queue, id, payload, lane)
          select now(), now(), due, due, 0, 0, true, '%s', int8send(n), '',
              ('500' || case n %% 3 when 0 then 'large' when 1 then '' else 'idle' || n end)::bytea
            from generate_series(1, %d) n,
              lateral (values (now() + n %% 3 / 2 * interval '1 day')) v(due)
        """
            .formatted(QUEUE, rows));
    Lane small = new Lane(0, "small");
    store.transaction(c -> store.add(c, List.of(TaskDatabase.task(QUEUE, "small")), small));
    long before = rowsRead(pool);

    assertThat(TaskDatabase.poll(store, QUEUE, 9).claimed())
        .hasSize(9)
        .anyMatch(task -> task.lease().id().equals("small"));
    assertThat(store.outlook(List.of(QUEUE)).get(QUEUE).nextDue()).contains(Duration.ZERO);

    assertThat(rowsRead(pool) - before).isBetween(9L, 300L);
  }

  /** Adds delayed tasks with keys, and tasks that finished too recently for the cleanup. */
  private static void fill(DataSource owner, int rows) {
    StoreDatabase.execute(
        owner,
        """
        insert into synod_task (added_at, ready_at, due_at, attempts, state, turn, listed, queue, id,
            ordering_key, payload)
          select now(), later, later, 0, n %% 2 * 2, nullif(1 - n %% 2, 0), n %% 2 = 0, '%s',
              int4send(n), int4send(n / 10), ''
            from generate_series(1, %d) n, (values (now() + interval '1 day')) v(later)
        """
            .formatted(QUEUE, rows));
  }

  /** Counts the rows of sequential scans and the entries of index scans. */
  private static long rowsRead(DataSource pool) throws SQLException {
    String sql =
        """
        select sum(pg_stat_get_tuples_returned(oid) + pg_stat_get_xact_tuples_returned(oid))
          from pg_class where relnamespace = 'task_plans'::regnamespace
        """;
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      row.next();
      return row.getLong(1);
    }
  }
}
