package dev.synod.stores.postgres;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.crash.SagaSite;
import dev.synod.patterns.crash.SagaWorker;
import dev.synod.patterns.crash.WorkerDatabase;
import java.util.List;
import java.util.function.Function;
import org.postgresql.ds.PGSimpleDataSource;

/** A worker on three databases of PostgreSQL. */
public final class PostgresSagaWorker {

  static final String WAREHOUSE = "warehouse";
  static final String BANK = "bank";

  private PostgresSagaWorker() {}

  /** Takes the port of the server, and what {@link SagaWorker} takes. */
  public static void main(String[] arguments) throws Exception {
    SagaWorker.run(arguments, settings -> open(Integer.parseInt(settings.getFirst())));
  }

  static SagaSite.Shop open(int port) {
    return open(database -> pool(port, database));
  }

  /** Opens the three databases, each by a pool of its own. */
  static SagaSite.Shop open(Function<String, HikariDataSource> pool) {
    HikariDataSource coordination = pool.apply("postgres");
    HikariDataSource warehouse = pool.apply(WAREHOUSE);
    HikariDataSource bank = pool.apply(BANK);
    return new SagaSite.Shop(
        new WorkerDatabase(
            PostgresStore.over(coordination, PostgresOptions.DEFAULT),
            warehouse,
            () -> {
              coordination.close();
              warehouse.close();
              bank.close();
            }),
        bank);
  }

  private static HikariDataSource pool(int port, String database) {
    PGSimpleDataSource connections = PostgresServer.dataSource(port);
    connections.setDatabaseName(database);
    HikariConfig config = new HikariConfig();
    config.setDataSource(connections);
    config.setMaximumPoolSize(4);
    config.setMinimumIdle(1);
    return new HikariDataSource(config);
  }

  static List<String> command(int port) {
    return List.of(PostgresSagaWorker.class.getName(), "" + port);
  }
}
