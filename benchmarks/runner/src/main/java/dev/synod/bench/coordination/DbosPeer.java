package dev.synod.bench.coordination;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;
import javax.sql.DataSource;

/** Workflows of DBOS Transact, in the same database. */
final class DbosPeer implements AutoCloseable {

  private static final int STEPS = 5;

  private final DBOS dbos;
  private final Orders orders;

  /** DBOS makes workflows of an interface's methods. */
  public interface Orders {
    /** Takes an order through all steps. */
    String order(String item);
  }

  /** A workflow whose steps do nothing, so that its own work is measured. */
  private record Steps(DBOS dbos) implements Orders {
    @Override
    @Workflow(name = "order")
    public String order(String item) {
      String data = item;
      for (int step = 1; step <= STEPS; step++) {
        String before = data;
        data = dbos.runStep(() -> before, "step-" + step);
      }
      return data;
    }
  }

  DbosPeer(DataSource database) {
    dbos = new DBOS(DBOSConfig.defaults("bench").withDataSource(database));
    orders = dbos.registerProxy(Orders.class, new Steps(dbos));
    dbos.launch();
  }

  Contender workflow() {
    return new Contender(
        "DBOS Transact, five steps", (thread, round) -> orders.order("hat of " + thread));
  }

  @Override
  public void close() {
    dbos.shutdown();
  }
}
