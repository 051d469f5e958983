package dev.synod.bench.tasks;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.IntStream;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * db-scheduler with the lock-and-fetch strategy and the limits of its own benchmark for 20 threads.
 * It joins transactions as in its Spring Boot starter, and is woken after each commit. The optional
 * index for priorities is left out.
 */
final class DbSchedulerPeer implements Contender {
  private static final String TABLE =
      """
      create table scheduled_tasks (
        task_name text, task_instance text, primary key (task_name, task_instance),
        task_data bytea, version bigint not null, priority smallint,
        execution_time timestamptz not null, picked boolean not null, picked_by text,
        last_heartbeat timestamptz, last_success timestamptz, last_failure timestamptz,
        consecutive_failures integer);
      create index on scheduled_tasks (execution_time);
      create index on scheduled_tasks (last_heartbeat)
      """;

  private final Database database;
  private final OneTimeTask<Integer> mail;
  private final Scheduler scheduler;
  private final SchedulerClient client;
  private final TransactionTemplate transactions;

  DbSchedulerPeer(Database database, Ledger ledger) throws SQLException {
    this.database = database;
    database.execute(TABLE);
    mail =
        Tasks.oneTime("mail", Integer.class).execute((task, context) -> ledger.ran(task.getData()));
    scheduler =
        Scheduler.create(database.pool(), mail)
            .threads(THREADS)
            .pollUsingLockAndFetch(4.0, 20.0)
            .pollingInterval(Duration.ofMillis(100))
            .build();
    client =
        SchedulerClient.Builder.create(new TransactionAwareDataSourceProxy(database.pool()), mail)
            .build();
    transactions = new TransactionTemplate(new JdbcTransactionManager(database.pool()));
  }

  private void schedule(int number) {
    client.scheduleIfNotExists(mail.instance(Integer.toString(number), number), Instant.now());
  }

  @Override
  public void store(int first, int count) {
    transactions.executeWithoutResult(
        status -> IntStream.range(first, first + count).forEach(this::schedule));
  }

  @Override
  public void start() {
    scheduler.start();
  }

  @Override
  public long order(int number) {
    Long commit =
        transactions.execute(status -> {
          insertOrder(database, number);
          schedule(number);
          return System.nanoTime();
        });
    scheduler.triggerCheckForDueExecutions();
    return Objects.requireNonNull(commit);
  }

  /** Inserts an order in the current Spring transaction. */
  static void insertOrder(Database database, int number) {
    try {
      Database.insertOrder(DataSourceUtils.getConnection(database.pool()), number);
    } catch (SQLException failure) {
      throw new IllegalStateException("could not insert an order", failure);
    }
  }

  @Override
  public String unfinished() {
    return "select count(*) from scheduled_tasks";
  }

  @Override
  public void close() {
    scheduler.stop();
  }
}
