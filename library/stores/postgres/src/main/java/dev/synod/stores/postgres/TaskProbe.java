package dev.synod.stores.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * An insert into the task table that is rolled back at once. It writes to the WAL and draws a
 * sequence number with only the application's privileges, and logical decoding does not see it. It
 * does nothing in a session that cannot write.
 */
final class TaskProbe {

  /** The SQL state with which {@link #checkSequence} fails. */
  static final String BEHIND = "SYNSQ";

  /** No queue has an empty name. */
  private static final String BLOCK =
      """
      do $$
      declare
        highest bigint;
        drawn bigint;
      begin
        %s
        insert into synod_task values (default, 0, now(), now(), now(), null, 0, 3, null, false,
          '', int4send(pg_backend_pid()), null, null, '') returning seq into drawn;
        if drawn <= highest then
          raise sqlstate 'SYNSQ';
        end if;
        raise sqlstate 'SYNRB';
      exception when sqlstate 'SYNRB' or read_only_sql_transaction or insufficient_privilege then
        null;
      end $$
      """;

  /** No index orders all tasks by number, so a large backlog is sampled. */
  private static final String HIGHEST =
      """
      set local enable_seqscan = off; set local enable_sort = off; set local jit = off;
      select max(seq) into highest from (
        (select seq from synod_task where turn is not null
          order by queue, ordering_key, turn, seq limit 100000)
        union all
        select (select seq from synod_task where queue = q and listed
            order by due_at desc, seq desc limit 1)
          from synod_task_queues() q
        union all
        select (select seq from synod_task where queue = q and state > 0 and state = s
            order by seq desc limit 1)
          from synod_task_queues() q, generate_series(1, 3) s) numbers;
      """;

  private static final String WRITE = BLOCK.formatted("");
  private static final String CHECK = BLOCK.formatted(HIGHEST);

  private TaskProbe() {}

  /** Makes the transaction's commit wait for the disk and for a synchronous standby. */
  static boolean write(Connection connection) throws SQLException {
    run(connection, WRITE);
    return true;
  }

  /** Fails if a new task would not get a higher number than the stored ones. */
  static void checkSequence(Connection connection) throws SQLException {
    run(connection, CHECK);
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      Session.checkReplicated(statement.getWarnings());
    }
  }
}
