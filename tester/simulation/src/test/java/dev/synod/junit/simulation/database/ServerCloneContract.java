package dev.synod.junit.simulation.database;

import static dev.synod.junit.simulation.database.Jdbc.column;
import static dev.synod.junit.simulation.database.Jdbc.script;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.junit.jdbc.Sandbox;
import dev.synod.junit.jdbc.SimulatedDataSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** What holds where clones are databases of the server. */
abstract class ServerCloneContract extends CloneContract {

  static final String PASSWORD = "secret";

  /** Creates a database and a user of the same name, and returns a URL without credentials. */
  abstract String createWithUser(String name, boolean mayClone);

  /** Gives a database a table whose rows are stored elsewhere. */
  abstract void addLinkedTable(String name);

  abstract String databasesQuery();

  private static String nameOf(DataSource source) throws SQLException {
    try (Connection connection = source.getConnection()) {
      return connection.getCatalog();
    }
  }

  @Test
  void aDatabaseThatCannotBeClonedIsUsedOnlyWhileItIsEmpty() throws SQLException {
    DataSource source =
        new DriverManagerDataSource(createWithUser("small", false), "small", PASSWORD);
    script(source, ITEM, "create table flyway_schema_history as select 1 as version");
    try (Sandbox sandbox = Sandbox.within(null)) {
      DataSource setUp = SimulatedDataSource.of(source, () -> sandbox);
      script(setUp, ROW);
      assertThat(simulate(setUp, CloneContract::deleteTheRow))
          .singleElement()
          .asString()
          .contains("reset in place");
    }
    assertThat(column(source, "select version from flyway_schema_history")).hasSize(1);
    script(source, ROW);
    assertThatThrownBy(() -> simulate(source, CloneContract::deleteTheRow))
        .hasMessageContainingAll("item", "has rows", "-Dsynod.jdbc.disposable=small");
    assertThat(column(source, ROWS)).containsExactly("1");
  }

  @Test
  void anEmptyDatabaseIsNotUsedIfItHasLinksToOtherData() throws SQLException {
    DataSource source =
        new DriverManagerDataSource(createWithUser("leaky", false), "leaky", PASSWORD);
    script(source, ITEM);
    addLinkedTable("leaky");

    assertThatThrownBy(() -> simulate(source, database -> script(database, ROW)))
        .hasMessageContainingAll("links to other databases: the ", "-Dsynod.jdbc.disposable=leaky");
    assertThat(column(source, ROWS)).isEmpty();
  }

  @Test
  void anEmptyDatabaseIsNotOverwrittenWhileAnotherUserIsConnected() throws SQLException {
    String url = createWithUser("visited", false);
    DataSource source = new DriverManagerDataSource(url, "visited", PASSWORD);
    script(source, ITEM);
    String administrator = create("visitor").replace("visitor", "visited");
    try (Connection other = DriverManager.getConnection(administrator)) {
      assertThatThrownBy(() -> simulate(source, database -> script(database, ROW)))
          .hasMessageContainingAll("is connected", "-Dsynod.jdbc.disposable=visited");
      assertThat(column(other, ROWS)).isEmpty();
    }
  }

  @Test
  void anOrdinaryUserClonesThroughAWrappedPool() {
    try (HikariDataSource pool = Servers.pool(createWithUser("wrapped", true), 2)) {
      pool.setUsername("wrapped");
      pool.setPassword(PASSWORD);
      pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
      script(pool, ITEM, ROW);
      List<String> caveats =
          simulate(
              new DelegatingDataSource(pool),
              database -> {
                deleteTheRow(database);
                assertThat(nameOf(database)).startsWith("synod_clone_");
                assertThat(database.getConnection().getTransactionIsolation())
                    .isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
              });
      assertThat(caveats).anyMatch(caveat -> caveat.contains("wrapper"));
    }
  }

  @Test
  void dropsAnAbandonedCloneButNeitherALiveOneNorADatabaseWithASimilarName() throws SQLException {
    String similar = "synod_clone_" + "0".repeat(24);
    DataSource source = database("swept", ITEM, ROW, "create database " + similar);
    String abandoned;
    try (Sandbox ended = Sandbox.within(null)) {
      abandoned = nameOf(SimulatedDataSource.of(source, () -> ended));
    }
    try (Sandbox parallel = Sandbox.within(null)) {
      String live = nameOf(SimulatedDataSource.of(source, () -> parallel));
      script(source, "create database " + abandoned);
      simulate(source, CloneContract::deleteTheRow);
      assertThat(column(source, databasesQuery()))
          .contains(live, similar)
          .doesNotContain(abandoned);
    }
  }
}
