package dev.synod.bench.tasks;

import static dev.synod.bench.tasks.TaskBenchmarks.print;

import java.time.Duration;

/** The database load of an idle instance, with and without waiting sagas. */
final class WaitingBenchmark {
  private static final String TRANSACTIONS = "xact_commit + xact_rollback";
  private static final String BLOCKS = "blks_hit + blks_read";
  private static final String ROWS = "tup_returned";

  private WaitingBenchmark() {}

  static void run(Server server, Scale scale) throws Exception {
    int sagas = scale.count(100_000);
    Duration window = scale.seconds(10);
    print("Database load of an instance that starts and then idles for %d ms", window.toMillis());
    print(
        "%-14s %13s %13s %13s %9s",
        "waiting sagas", "transactions", "blocks read", "rows read", "CPU ms");
    Ledger ledger = new Ledger(sagas);
    try (Database database = server.newDatabase()) {
      new SynodSagas(database, ledger).close();
      measure(database, ledger, 0, window);
      try (SynodSagas starter = new SynodSagas(database, ledger)) {
        starter.startAll(sagas);
      }
      measure(database, ledger, sagas, window);
      try (SynodSagas sender = new SynodSagas(database, ledger)) {
        sender.signal(ledger.issue(1));
        ledger.awaitAll(); // The sagas were indeed waiting.
      }
    }
    print("Goal: the same load.");
  }

  private static void measure(Database database, Ledger ledger, int sagas, Duration window)
      throws Exception {
    database.execute("vacuum analyze"); // Autovacuum would do this once, during the measurement.
    database.reconnect();
    long transactions = database.statistic(TRANSACTIONS);
    long blocks = database.statistic(BLOCKS);
    long rows = database.statistic(ROWS);
    SynodSagas idle = new SynodSagas(database, ledger);
    try (idle) {
      Pause.millis(window.toMillis());
    }
    Duration cpu = database.cpuTime();
    database.reconnect();
    print(
        "%,-14d %,13d %,13d %,13d %,9d",
        sagas,
        database.statistic(TRANSACTIONS) - transactions,
        database.statistic(BLOCKS) - blocks,
        database.statistic(ROWS) - rows,
        cpu.toMillis());
  }
}
