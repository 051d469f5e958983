package dev.synod.bench.tasks;

import static dev.synod.bench.tasks.TaskBenchmarks.print;

import dev.synod.patterns.task.TaskQueues;
import dev.synod.stores.postgres.PostgresTaskSchema;
import dev.synod.stores.postgres.PostgresTasks;
import java.time.Duration;

/** The load that the idle queues of one process cause, by the server's own statistics. */
final class IdleBenchmark {
  private static final int MANY = 59;
  private static final int SECONDS = 60;

  /** Sessions report their statistics up to ten seconds late. */
  private static final int SETTLING_MILLIS = 15_000;

  private IdleBenchmark() {}

  static void run(Server server, Scale scale) throws Exception {
    try (Database one = server.newDatabase();
        Database many = server.newDatabase();
        PostgresTasks oneStore = open(one);
        PostgresTasks manyStore = open(many);
        TaskQueues oneQueue = TaskQueues.over(oneStore);
        TaskQueues manyQueues = TaskQueues.over(manyStore)) {
      handle(oneQueue, 1);
      handle(manyQueues, MANY);
      Pause.millis(SETTLING_MILLIS);
      long oneBefore = transactions(one);
      long manyBefore = transactions(many);
      Duration span = scale.seconds(SECONDS);
      Pause.millis(span.toMillis());
      double oneRate = (transactions(one) - oneBefore) * 1e3 / span.toMillis();
      double manyRate = (transactions(many) - manyBefore) * 1e3 / span.toMillis();
      print("Idle queues of one process, in transactions per second");
      print("1 queue: %.1f; %d queues: %.1f (%.2fx)", oneRate, MANY, manyRate, manyRate / oneRate);
    }
  }

  private static PostgresTasks open(Database database) {
    PostgresTaskSchema.create(database.pool());
    return PostgresTasks.over(database.pool());
  }

  private static void handle(TaskQueues queues, int count) {
    for (int queue = 0; queue < count; queue++) {
      queues.of("queue" + queue, SynodTasks.Mail.class, (mail, task) -> {});
    }
  }

  private static long transactions(Database database) throws Exception {
    return database.statistic("xact_commit + xact_rollback");
  }
}
