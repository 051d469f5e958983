package dev.synod.deployment.engine.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.synod.deployment.Sample;
import dev.synod.fixtures.PostgresDatabase;
import dev.synod.fixtures.PostgresServer;
import dev.synod.testing.Large;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.util.PGobject;

/** One server with the schema of a design keeps the invariants of its classes. */
class PostgresqlTest {

  private static final Pattern PARAMETER = Pattern.compile("(?<!:):[\\p{L}_][\\p{L}\\p{N}_]*");

  private static Sample.Files files;
  private static PostgresDatabase server;

  @BeforeAll
  static void start() {
    files = Sample.oneServer("postgresql", "PostgreSQL", "17").files();
    server = PostgresServer.unforced().newDatabase();
    server.execute(files.text("postgresql/schema.sql"));
  }

  @BeforeEach
  void fill() {
    server.execute(
        """
        truncate inventory, orders, invoices, customers;
        update invoices_number set last = 0;
        insert into inventory (article, stock, value) values ('hat', 1, '{}');
        insert into orders (id, article, value) values ('1', 'hat', '{}');
        """);
  }

  /** Runs an operation with values in the order in which its statement names them. */
  private static int run(String operation, Object... values) throws SQLException {
    try (Connection connection = server.connect()) {
      return run(connection, operation, values);
    }
  }

  private static int run(Connection connection, String operation, Object... values)
      throws SQLException {
    String sql = PARAMETER.matcher(files.statement("postgresql", operation)).replaceAll("?");
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      boolean rows = statement.execute();
      return rows ? -1 : statement.getUpdateCount();
    }
  }

  @Test
  void theSchemaRefusesWhatBreaksAnInvariant() {
    assertRefused("update inventory set stock = -1", "inventory_no-overselling");
    assertRefused("update inventory set stock = 101", "inventory_fits-the-shelf");
    assertRefused(
        "insert into orders (id, article, value) values ('1', 'hat', '{}')", "orders_pkey");
    assertRefused(
        "insert into orders (id, article, value) values ('2', 'cap', '{}')",
        "orders_of-an-article");
    assertRefused("update orders set state = 'shipped'", "transition to shipped from placed");
    assertRefused("update orders set state = 'lost'", "transition to lost from placed");
    server.execute("update orders set state = 'paid'; update orders set state = 'shipped'");
  }

  private static void assertRefused(String sql, String reason) {
    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(() -> {
          try (Connection connection = server.connect()) {
            connection.createStatement().execute(sql);
          }
        })
        .withMessageContaining(reason);
  }

  @Test
  @Large
  void everyStatementSaysWhetherItWasDone() throws SQLException {
    assertThat(run("stock-up", "cap", 5, json())).isEqualTo(1);
    assertThat(run("stock-up", "cap", 5, json())).as("there already").isZero();
    assertThat(run("reserve", 5, "cap", 5)).isEqualTo(1);
    assertThat(run("reserve", 1, "cap", 1)).as("nothing is left").isZero();
    assertThat(run("release", 101, "cap", 101)).as("more than fits").isZero();
    assertThat(run("place", "2", "cap", json())).isEqualTo(1);
    // The condition names the next state once for each permitted transition.
    Object[] pay = {"paid", "2", "placed", "paid", "paid", "paid"};
    assertThat(run("advance", pay)).isEqualTo(1);
    assertThat(run("advance", pay)).as("in another state").isZero();
    assertThat(run("forget", "2")).isEqualTo(1);
    assertThat(run("sign-up", "ada", "ada@example.org", 0, json())).isEqualTo(1);
    assertThat(run("sign-up", "bob", "ada@example.org", 0, json())).as("one address").isZero();
    assertThat(run("describe", "ada", "a@example.org", 0, json(), "a@example.org", 0, json()))
        .isEqualTo(1);
    assertThat(run("book", 7, "ada")).isEqualTo(1);
    assertThat(server.value("select balance from customers")).isEqualTo("7");
    assertThat(run("look", "cap")).as("rows").isEqualTo(-1);
    assertThat(run("track", "1")).as("rows").isEqualTo(-1);
  }

  private static PGobject json() throws SQLException {
    PGobject json = new PGobject();
    json.setType("jsonb");
    json.setValue("{}");
    return json;
  }

  /** Both have begun before either commits. */
  @Test
  void oneOfTwoClientsGetsTheLastPiece() throws Exception {
    try (Connection one = server.connect();
        Connection other = server.connect()) {
      one.setAutoCommit(false);
      assertThat(run(one, "reserve", 1, "hat", 1)).isEqualTo(1);
      CompletableFuture<Integer> second = async(() -> run(other, "reserve", 1, "hat", 1));
      awaitOneThatWaits();
      one.commit();

      assertThat(second.get()).isZero();
    }
  }

  @Test
  void numbersOfTwoClientsHaveNoGapsThoughOneRollsBack() throws Exception {
    String sql =
        files.statement("postgresql", "issue").replace("BEGIN;", "").replace("COMMIT;", "");
    try (Connection one = server.connect();
        Connection other = server.connect()) {
      one.setAutoCommit(false);
      one.createStatement().execute(bound(sql, "a"));
      CompletableFuture<Integer> second =
          async(() -> {
            other.setAutoCommit(false);
            other.createStatement().execute(bound(sql, "b"));
            other.commit();
            return 0;
          });
      awaitOneThatWaits();
      one.rollback();
      second.get();
    }
    server.execute(bound(sql, "c"));
    assertThat(server.value("select string_agg(id || number, ' ' order by number) from invoices"))
        .isEqualTo("b1 c2");
  }

  private static String bound(String sql, String id) {
    return sql.replace(":id", "'" + id + "'").replace(":value", "'{}'");
  }

  private static CompletableFuture<Integer> async(Callable<Integer> call) {
    return CompletableFuture.supplyAsync(() -> {
      try {
        return call.call();
      } catch (Exception failure) {
        throw new CompletionException(failure);
      }
    });
  }

  private static void awaitOneThatWaits() {
    server
        .server()
        .program()
        .await(
            "one waits for the other",
            () ->
                server
                    .value("select count(*) from pg_stat_activity where wait_event_type = 'Lock'")
                    .equals("1"));
  }
}
