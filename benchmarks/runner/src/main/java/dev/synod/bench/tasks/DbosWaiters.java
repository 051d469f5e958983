package dev.synod.bench.tasks;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.StartWorkflowOptions;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;
import java.time.Duration;

/** DBOS Transact workflows with LISTEN and NOTIFY, and without the admin server or Conductor. */
final class DbosWaiters implements LatencyBenchmark.Waiters {
  private final DBOS dbos;
  private final Orders orders;

  /** DBOS makes workflows of an interface's methods. */
  public interface Orders {
    /** Waits for the payment, and ships. */
    void order();
  }

  private record Steps(DBOS dbos, Ledger ledger) implements Orders {
    @Override
    @Workflow(name = "order")
    public void order() {
      int number = dbos.<Integer>recv("paid", Duration.ofDays(7)).orElseThrow();
      dbos.runStep(() -> ledger.ran(number), "ship");
    }
  }

  DbosWaiters(Database database, Ledger ledger) {
    dbos =
        new DBOS(
            DBOSConfig.defaults("bench").withDataSource(database.pool()).withUseListenNotify(true));
    orders = dbos.registerProxy(Orders.class, new Steps(dbos, ledger));
    dbos.launch();
  }

  @Override
  public void start(int number) {
    dbos.startWorkflow(orders::order, new StartWorkflowOptions("order-" + number));
  }

  @Override
  public void signal(int number) {
    dbos.send("order-" + number, number, "paid");
  }

  @Override
  public void close() {
    dbos.shutdown();
  }
}
