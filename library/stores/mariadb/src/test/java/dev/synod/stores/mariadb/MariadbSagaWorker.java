package dev.synod.stores.mariadb;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.synod.patterns.crash.SagaSite;
import dev.synod.patterns.crash.SagaWorker;
import dev.synod.patterns.crash.WorkerDatabase;
import java.util.List;

/** A worker on three databases of MariaDB, at its usual isolation. */
public final class MariadbSagaWorker {

  static final String COORDINATION = "sagas";
  static final String WAREHOUSE = "warehouse";
  static final String BANK = "bank";

  private MariadbSagaWorker() {}

  /** Takes the port of the server, and what {@link SagaWorker} takes. */
  public static void main(String[] arguments) throws Exception {
    SagaWorker.run(arguments, settings -> open(Integer.parseInt(settings.getFirst())));
  }

  static SagaSite.Shop open(int port) {
    HikariDataSource coordination = pool(port, COORDINATION);
    HikariDataSource warehouse = pool(port, WAREHOUSE);
    HikariDataSource bank = pool(port, BANK);
    return new SagaSite.Shop(
        new WorkerDatabase(
            MariadbStore.over(coordination),
            warehouse,
            () -> {
              coordination.close();
              warehouse.close();
              bank.close();
            }),
        bank);
  }

  private static HikariDataSource pool(int port, String database) {
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl("jdbc:mariadb://127.0.0.1:" + port + "/" + database + "?user=root");
    config.setMaximumPoolSize(4);
    config.setMinimumIdle(1);
    return new HikariDataSource(config);
  }

  static List<String> command(int port) {
    return List.of(MariadbSagaWorker.class.getName(), "" + port);
  }
}
