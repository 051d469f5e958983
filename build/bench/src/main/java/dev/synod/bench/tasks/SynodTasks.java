package dev.synod.bench.tasks;

import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.stores.postgres.PostgresTaskSchema;
import dev.synod.stores.postgres.PostgresTasks;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.IntStream;

/** Synod with its default options, except for the concurrency. */
final class SynodTasks implements Contender {
  private final Database database;
  private final Ledger ledger;
  private final List<PostgresTasks> stores = new ArrayList<>();
  private final TaskQueues workers;
  private final Tasks<Mail> mails;

  /** The payload. */
  public record Mail(int number) {}

  SynodTasks(Database database, Ledger ledger) {
    this(database, ledger, false);
  }

  private SynodTasks(Database database, Ledger ledger, boolean remote) {
    this.database = database;
    this.ledger = ledger;
    PostgresTaskSchema.create(database.pool());
    workers = instance();
    mails = (remote ? instance() : workers).of("mail", Mail.class);
  }

  /** The producer and the workers share nothing but the database and its pool. */
  static SynodTasks remote(Database database, Ledger ledger) {
    return new SynodTasks(database, ledger, true);
  }

  private TaskQueues instance() {
    stores.add(PostgresTasks.over(database.pool()));
    return TaskQueues.over(stores.getLast());
  }

  @Override
  public void store(int first, int count) throws Exception {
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
      mails.in(connection).add(Integer.toString(number), new Mail(number));
      commit[0] = System.nanoTime();
    });
    return commit[0];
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
