package dev.synod.deployment.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.deployment.Implementations;
import dev.synod.deployment.Sample;
import dev.synod.deployment.SampleOwners;
import dev.synod.deployment.template.BuildFile;
import dev.synod.deployment.topology.Cluster;
import dev.synod.design.architecture.Design;
import dev.synod.fixtures.PostgresServer;
import dev.synod.fixtures.Program;
import dev.synod.testing.Large;
import dev.synod.testing.RequiresTool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each owner of data gets a database and a user on the servers that it shares with others. */
class OwnersTest {

  private static final Sample POSTGRESQL = Sample.oneServer("postgresql", "PostgreSQL", "17");
  private static final Sample.Files FILES = SampleOwners.files(POSTGRESQL);

  @TempDir private Path directory;

  @Test
  void eachDatabaseHasOnlyTheTablesAndTheOutboxOfItsOwner() {
    assertThat(tables("schema-checkout.sql"))
        .containsExactly("orders", "outbox", "processed_messages");
    assertThat(tables("schema-warehouse.sql"))
        .containsExactly("stock", "costs", "outbox", "processed_messages");
    assertThat(tables("schema.sql")).containsExactly("prices");
    assertThat(FILES.text("kafka/relay-postgresql-service-warehouse/connector.json"))
        .contains("\"shop_warehouse\"", "\"shop_warehouse_outbox\"", "\"relay_warehouse\"");
  }

  private static List<String> tables(String file) {
    return Pattern.compile("CREATE TABLE \"?(\\w+)")
        .matcher(FILES.text("postgresql/" + file))
        .results()
        .map(table -> table.group(1))
        .toList();
  }

  @Test
  @Large
  void aForeignKeyToTheDataOfAnotherOwnerIsLeftToTheApplication() {
    Design traced =
        Implementations.traced(
            SampleOwners.design(POSTGRESQL), SampleOwners.REQUIREMENTS, FILES.all());

    assertThat(FILES.text("postgresql/schema-checkout.sql")).doesNotContain("FOREIGN KEY");
    assertThat(traced.toString())
        .contains(
            "is not the key of a data class in this database", "postgresql/schema-warehouse.sql");
  }

  @Test
  void aServiceGetsItsOwnDatabaseFirstAndOnlyReadsThatOfAnother() {
    Cluster cluster =
        Cluster.of(SampleOwners.design(POSTGRESQL), SampleOwners.REQUIREMENTS).getFirst();

    assertThat(cluster.views())
        .filteredOn(view -> view.login().services().contains("checkout"))
        .map(view -> view.login().user() + "@" + view.database())
        .containsExactly(
            "service_checkout@shop_checkout", "service@shop", "reader_warehouse@shop_warehouse");
    assertThat(cluster.views())
        .filteredOn(view -> view.login().services().contains("warehouse"))
        .hasSize(1);
  }

  @RequiresTool("psql")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOwnerCannotReadTheDatabaseOfAnotherOnPostgresql(boolean development) throws Exception {
    try (PostgresServer server = PostgresServer.start()) {
      for (BuildFile file : FILES.all()) {
        Files.writeString(
            directory.resolve(file.path().replace("postgresql/", "").replace('/', '-')),
            file.text());
      }
      String commands =
          development
              ? """
              psql -c 'CREATE ROLE service LOGIN SUPERUSER' -c 'CREATE DATABASE shop'
              psql -U service -d shop -f development-schema.sql
              """
              : """
              export SERVICE_PASSWORD=a REPLICATION_PASSWORD=b SERVICE_CHECKOUT_PASSWORD=c
              export SERVICE_WAREHOUSE_PASSWORD=d READER_WAREHOUSE_PASSWORD=e
              psql -f roles.sql
              psql -f roles.sql
              psql -U service -d shop -f schema.sql
              for owner in checkout warehouse; do
                psql -U service_$owner -d shop_$owner -f schema-$owner.sql
                psql -d shop_$owner -f kafka-relay-postgresql-service-$owner-prepare.sql
              done
              psql -U relay_checkout -d shop_checkout -c 'TABLE outbox'
              """;
      String psql =
          "psql() { command psql -X -v ON_ERROR_STOP=1 -h 127.0.0.1 -p %d -U postgres \"$@\"; }\n"
              .formatted(server.port());
      Program.run(directory, List.of("sh", "-ec", psql + commands));

      assertSeparate(
          "jdbc:postgresql://127.0.0.1:" + server.port() + "/%s?user=%s", "permission denied");
    }
  }

  private static void assertSeparate(String url, String denied) throws SQLException {
    execute(url, "shop_checkout", "service_checkout", "DELETE FROM orders");
    execute(url, "shop_warehouse", "service_warehouse", "DELETE FROM stock");
    execute(url, "shop_warehouse", "reader_warehouse", "SELECT * FROM stock");
    execute(url, "shop", "service", "SELECT * FROM prices");
    for (List<String> call :
        List.of(
            List.of("shop_warehouse", "service_checkout", "SELECT 1"),
            List.of("shop_checkout", "service_warehouse", "SELECT 1"),
            List.of("shop_checkout", "reader_warehouse", "SELECT 1"),
            List.of("shop_warehouse", "reader_warehouse", "SELECT * FROM costs"),
            List.of("shop_warehouse", "reader_warehouse", "DELETE FROM stock"))) {
      assertThatThrownBy(() -> execute(url, call.get(0), call.get(1), call.get(2)), "%s", call)
          .hasMessageContaining(denied);
    }
  }

  private static void execute(String url, String database, String user, String sql)
      throws SQLException {
    try (Connection connection = DriverManager.getConnection(url.formatted(database, user));
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
