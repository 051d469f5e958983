package dev.synod.junit.simulation.database;

import static dev.synod.junit.simulation.database.CloneContract.simulate;
import static dev.synod.junit.simulation.database.Jdbc.column;
import static dev.synod.junit.simulation.database.Jdbc.script;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.fixtures.MysqlServer;
import dev.synod.testing.RequiresTool;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Tests without a clone, on a server whose options change what a reset may do. */
@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
class MysqlServerOptionsTest {

  private static final DatabaseContract.Use INSERT =
      database -> script(database, "insert into item values (1)");

  private static DataSource connect(MysqlServer server, String user) {
    return new DriverManagerDataSource(
        "jdbc:mariadb://127.0.0.1:%s/MyShop?createDatabaseIfNotExist=true&user=%s"
            .formatted(server.port(), user));
  }

  /** Creates a table and a user who cannot clone the database, and returns the administrator. */
  private static DataSource createShop(MysqlServer server) throws SQLException {
    DataSource root = connect(server, "root");
    script(
        root,
        "create table item (n int primary key)",
        "create user app@'127.0.0.1'",
        "grant all on MyShop.* to app@'127.0.0.1'",
        "grant process on *.* to app@'127.0.0.1'");
    return root;
  }

  @Test
  void aResetKeepsATriggerThatTheBinaryLogWouldNotLetTheUserCreateAgain() throws SQLException {
    try (MysqlServer server = MysqlServer.mariadb("--log-bin=binlog")) {
      DataSource root = createShop(server);
      DataSource app = connect(server, "app");
      script(
          root,
          "create definer = app@'127.0.0.1' trigger own before insert on item for each row do 0");

      assertThatThrownBy(() -> simulate(app, INSERT))
          .hasMessageContainingAll("trigger own", "set log_bin_trust_function_creators");
      assertThat(column(root, "show triggers")).containsExactly("own");

      script(root, "set global log_bin_trust_function_creators = 1");
      simulate(app, INSERT);
      assertThat(column(root, "show triggers")).containsExactly("own");
    }
  }

  @Test
  void aHiddenForeignKeyIsFoundWhereNamesIgnoreCase() throws SQLException {
    try (MysqlServer server = MysqlServer.mariadb("--lower-case-table-names=1")) {
      script(
          createShop(server),
          "create database Below",
          "create table Below.child (n int,"
              + " foreign key (n) references MYSHOP.item (n) on delete cascade)");

      assertThatThrownBy(() -> simulate(connect(server, "app"), INSERT))
          .hasMessageContaining("a cascading foreign key of the table below.child");
    }
  }
}
