package dev.synod.junit.simulation.database;

import dev.synod.fixtures.MysqlServer;
import dev.synod.testing.Integration;
import org.junit.jupiter.api.Assumptions;

@Integration
class MysqlSimulationTest extends MysqlContract {

  @Override
  Dialect start() {
    return dialect(
        "mysql",
        MysqlServer.mysql(UNFORCED).orElseGet(() -> Assumptions.abort("MySQL is not installed")));
  }
}
