package dev.synod.junit.simulation.database;

import dev.synod.fixtures.MysqlServer;
import org.junit.jupiter.api.Assumptions;

class MysqlSimulationTest extends MysqlContract {

  @Override
  Dialect start() {
    return dialect(
        "mysql",
        MysqlServer.mysql(UNFORCED).orElseGet(() -> Assumptions.abort("MySQL is not installed")));
  }
}
