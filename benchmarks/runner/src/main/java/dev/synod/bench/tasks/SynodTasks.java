package dev.synod.bench.tasks;

import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.stores.postgres.PostgresTaskSchema;
import dev.synod.stores.postgres.PostgresTasks;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.IntStream;

/**
 * Synod with its default options, except for the concurrency. Local workers are woken after each
 * commit, as the starter does.
 */
final class SynodTasks implements Contender {
  private final Database database;
  private final Ledger ledger;
  private final List<PostgresTasks> stores = new ArrayList<>();
  private final TaskQueues workers;
  private final Tasks<Mail> mails;
  private final Use use;
  private final boolean remote;

  /** The features that the tasks use. */
  enum Use {
    PLAIN,
    /** Each of 1,000 ordering keys gets every thousandth task. */
    KEYS,
    /** Each of 100 tenants gets every hundredth task, and ten of them have a higher priority. */
    TENANTS;

    Tasks<Mail> view(Tasks<Mail> mails, int number) {
      return switch (this) {
        case PLAIN -> mails;
        case KEYS -> mails.inOrderOf("customer-" + number % 1_000);
        case TENANTS -> mails.forTenant("tenant-" + number % 100).withPriority(number % 100 / 90);
      };
    }
  }

  /** The payload. */
  public record Mail(int number) {}

  SynodTasks(Database database, Ledger ledger) {
    this(database, ledger, Use.PLAIN);
  }

  SynodTasks(Database database, Ledger ledger, Use use) {
    this(database, ledger, use, false);
  }

  private SynodTasks(Database database, Ledger ledger, Use use, boolean remote) {
    this.use = use;
    this.remote = remote;
    this.database = database;
    this.ledger = ledger;
    PostgresTaskSchema.create(database.pool());
    workers = instance();
    mails = (remote ? instance() : workers).of("mail", Mail.class);
  }

  /** The producer and the workers share nothing but the database and its pool. */
  static SynodTasks remote(Database database, Ledger ledger) {
    return new SynodTasks(database, ledger, Use.PLAIN, true);
  }

  private TaskQueues instance() {
    stores.add(PostgresTasks.over(database.pool()));
    return TaskQueues.over(stores.getLast());
  }

  @Override
  public void store(int first, int count) throws Exception {
    if (use != Use.PLAIN) {
      database.transaction(
          connection -> IntStream.range(first, first + count).forEach(n -> add(connection, n)));
      return;
    }
    SequencedMap<String, Mail> batch = new LinkedHashMap<>();
    IntStream.range(first, first + count).forEach(n -> batch.put(Integer.toString(n), new Mail(n)));
    database.transaction(connection -> mails.in(connection).addAll(batch));
  }

  @Override
  public void start() {
    workers
        .of("mail", Mail.class)
        .handle(
            TaskOptions.DEFAULT.withConcurrency(THREADS),
            (mail, task) -> ledger.ran(mail.number()));
  }

  @Override
  public long order(int number) throws Exception {
    long[] commit = {0};
    database.transaction(connection -> {
      Database.insertOrder(connection, number);
      add(connection, number);
      commit[0] = System.nanoTime();
    });
    if (!remote) {
      workers.wake("mail");
    }
    return commit[0];
  }

  private void add(Connection connection, int number) {
    use.view(mails.in(connection), number).add(Integer.toString(number), new Mail(number));
  }

  @Override
  public String unfinished() {
    return "select backlog + running + dead from synod_task_statistics('mail')";
  }

  @Override
  public void close() {
    workers.close();
    stores.forEach(PostgresTasks::close);
  }
}
