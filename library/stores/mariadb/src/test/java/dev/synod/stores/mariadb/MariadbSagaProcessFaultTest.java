package dev.synod.stores.mariadb;

import dev.synod.patterns.crash.SagaKillContract;
import dev.synod.patterns.crash.SagaSite;
import dev.synod.testing.RequiresTool;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;

@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
class MariadbSagaProcessFaultTest implements SagaKillContract {

  @BeforeAll
  static void create() throws SQLException {
    MariadbServer server = MariadbServer.shared();
    for (String database :
        List.of(
            MariadbSagaWorker.COORDINATION, MariadbSagaWorker.WAREHOUSE, MariadbSagaWorker.BANK)) {
      server.execute("create database if not exists " + database);
    }
    MariadbStore.createSchema(server.source(MariadbSagaWorker.COORDINATION));
  }

  private record Site(int port) implements SagaSite {

    @Override
    public List<String> workerCommand() {
      return MariadbSagaWorker.command(port);
    }

    @Override
    public Shop openShop() {
      return MariadbSagaWorker.open(port);
    }
  }

  @Override
  public SagaSite site() {
    MariadbServer.shared().empty(MariadbSagaWorker.COORDINATION);
    return new Site(MariadbServer.shared().port());
  }
}
