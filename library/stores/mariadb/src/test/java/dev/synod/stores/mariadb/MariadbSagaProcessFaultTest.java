package dev.synod.stores.mariadb;

import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.crash.SagaKillContract;
import dev.synod.patterns.crash.SagaSite;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;

@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
@UsesSharedServer
@Essential
class MariadbSagaProcessFaultTest implements SagaKillContract {

  @BeforeAll
  static void create() throws SQLException {
    MysqlServer server = MysqlServer.shared();
    for (String database :
        List.of(
            MariadbSagaWorker.COORDINATION, MariadbSagaWorker.WAREHOUSE, MariadbSagaWorker.BANK)) {
      server.administer("create database if not exists " + database);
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
    StoreDatabase.empty(MysqlServer.shared(), MariadbSagaWorker.COORDINATION);
    return new Site(MysqlServer.shared().port());
  }
}
