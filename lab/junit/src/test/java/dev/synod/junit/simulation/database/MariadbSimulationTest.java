package dev.synod.junit.simulation.database;

import static dev.synod.junit.simulation.database.Jdbc.number;
import static dev.synod.junit.simulation.database.Jdbc.script;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fixtures.MysqlServer;
import dev.synod.testing.RequiresTool;
import org.junit.jupiter.api.Test;

@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
class MariadbSimulationTest extends MysqlContract {

  @Override
  Dialect start() {
    return dialect("mariadb", MysqlServer.mariadb(UNFORCED));
  }

  @Test
  void resetsSequences() {
    script(pool, "create sequence numbers start with 7");
    withoutFaults(2)
        .explore(run -> assertThat(number(run.jdbc(pool), "select nextval(numbers)")).isEqualTo(7));
    script(pool, "drop sequence numbers");
  }
}
