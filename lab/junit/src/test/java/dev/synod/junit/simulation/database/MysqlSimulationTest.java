package dev.synod.junit.simulation.database;

import dev.synod.stores.mariadb.MariadbServer;
import org.junit.jupiter.api.Assumptions;

class MysqlSimulationTest extends MysqlContract {

  @Override
  Dialect start() {
    return dialect(
        "mysql",
        MariadbServer.startMysql(UNFORCED)
            .orElseGet(() -> Assumptions.abort("MySQL is not installed")));
  }
}
