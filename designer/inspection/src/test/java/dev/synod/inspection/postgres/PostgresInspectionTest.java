package dev.synod.inspection.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.fixtures.PostgresServer;
import dev.synod.inspection.server.Inspection;
import dev.synod.inspection.server.InspectionException;
import dev.synod.inspection.server.Schema;
import dev.synod.inspection.server.Schema.Bound;
import dev.synod.inspection.server.Schema.Reference;
import dev.synod.inspection.server.Schema.Table;
import dev.synod.inspection.server.Schema.Unique;
import dev.synod.inspection.server.Snapshot;
import dev.synod.inspection.workload.LikelyRule;
import dev.synod.inspection.workload.Meaning;
import dev.synod.inspection.workload.Observation;
import dev.synod.inspection.workload.Rates;
import dev.synod.inspection.workload.RequirementsText;
import dev.synod.inspection.workload.RequirementsText.Promises;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

@RequiresTool("pg_ctlcluster")
@Essential
class PostgresInspectionTest {

  private static PostgresServer server;

  @BeforeAll
  static void start() {
    server = PostgresServer.startInstalled();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static Inspection open(String database) {
    return PostgresInspection.open(server.url(database), "postgres", null);
  }

  private static void createShop(String database) {
    server.create(
        database,
        "create domain year as int check (value >= 1900)",
        "create table customers (id serial primary key, email text not null, since year)",
        "create unique index one_account on customers (email)",
        "create table articles (code text primary key, stock int check (stock >= 0))",
        """
        create table orders (id uuid, day date, customer int references customers,
                             primary key (id, day)) partition by range (day)
        """,
        "create table orders_2026 partition of orders for values from ('2026-01-01') to"
            + " ('2027-01-01')",
        "create table orders_2027 partition of orders for values from ('2027-01-01') to"
            + " ('2028-01-01')",
        """
        create table lines (id int, day date, number int, article text references articles,
                            primary key (id, day, number))
        """,
        "create schema old",
        "create table old.customers (id int)",
        "insert into customers (email) select 'c' || n from generate_series(1, 100) n",
        "insert into articles select 'a' || n, 10 from generate_series(1, 100) n",
        "analyze");
  }

  @Test
  void tablesAndRules() {
    createShop("shop");
    try (Inspection inspection = open("shop")) {
      Schema schema = inspection.schema();

      assertThat(schema.tables())
          .extracting(Table::name)
          .containsExactlyInAnyOrder(
              "public.customers", "old.customers", "articles", "orders", "lines");
      assertThat(schema.rules())
          .containsExactlyInAnyOrder(
              new Unique("public.customers", List.of("email"), "one_account"),
              new Unique("articles", List.of("code"), "articles_pkey"),
              new Unique("lines", List.of("id", "day", "number"), "lines_pkey"),
              new Bound("articles", "stock", ">=", 0, "articles_stock_check"));
      assertThat(schema.references())
          .containsExactlyInAnyOrder(
              new Reference(
                  "orders",
                  List.of("customer"),
                  "public.customers",
                  List.of("id"),
                  false,
                  "orders_customer_fkey"),
              new Reference(
                  "lines",
                  List.of("article"),
                  "articles",
                  List.of("code"),
                  false,
                  "lines_article_fkey"));
    }
  }

  @Test
  void sizesDoNotWaitForAnalyze() {
    server.create(
        "fresh",
        "create table t (id int primary key) with (autovacuum_enabled = off)",
        "insert into t select generate_series(1, 5000)");
    try (Inspection inspection = open("fresh")) {
      assertThat(inspection.schema().tables().getFirst().bytes()).isGreaterThan(250_000);
    }
  }

  @Test
  void rulesWithinATenantCountAndLikelyOnesAreNamed() {
    server.create(
        "tenants",
        "create table tenants (id uuid primary key, email text, balance int check (balance > -9))",
        """
        create table users (id uuid primary key, tenant uuid references tenants, username text,
                            email text, constraint one_name unique (tenant, username))
        """,
        "create unique index on users (lower(email))",
        "create table rooms (booked daterange, constraint free exclude using gist (booked with"
            + " &&))");
    try (Inspection inspection = open("tenants")) {
      Schema schema = inspection.schema();

      assertThat(schema.rules())
          .filteredOn(Unique.class::isInstance)
          .containsExactlyInAnyOrder(
              new Unique("users", List.of("tenant", "username"), "one_name"),
              new Unique("rooms", List.of("booked"), "free"));
      assertThat(LikelyRule.of(schema))
          .extracting(LikelyRule::statement)
          .containsExactly("tenants.email is unique");
    }
  }

  @Test
  void ratesAreThoseOfTheApplication() throws SQLException {
    createShop("busy");
    try (Inspection inspection = open("busy");
        Connection connection = server.connect("busy");
        Statement statement = connection.createStatement()) {
      Schema schema = inspection.schema();
      server.await(() -> inspection.counters().tables().get("articles").inserts() == 100);
      Snapshot first = inspection.counters();
      for (int number = 1; number <= 20; number++) {
        statement.execute("insert into lines values (1, '2026-01-01', %d, 'a1')".formatted(number));
        statement.execute("select stock from articles where code = 'a%d'".formatted(number));
        statement.execute("update articles set stock = 9 where code = 'a%d'".formatted(number));
      }
      // The server publishes the counters of a session once it ends.
      connection.close();
      server.await(() -> inspection.counters().tables().get("articles").updates() == 20);
      server.await(() -> inspection.counters().tables().get("lines").inserts() == 20);
      Snapshot second = inspection.counters();

      Rates articles = Rates.between(schema, first, second).get("articles");

      double rate = 20 / (second.seconds() - first.seconds());
      assertThat(articles).isEqualTo(new Rates(rate, 0, rate, 0));
    }
  }

  @Test
  void requirementsMentionTheConstraintsOfTablesWithoutWrites() {
    createShop("quiet");
    try (Inspection inspection = open("quiet")) {
      Map<String, Rates> rates = Map.of("articles", new Rates(5, 0, 0, 0));
      Observation reads =
          new Observation(
              "quiet",
              "PostgreSQL",
              "15",
              inspection.schema(),
              Instant.EPOCH,
              5,
              rates,
              Map.of(),
              List.of());
      Promises none = new Promises(List.of(), 0, Set.of(), Meaning.UNASKED);

      assertThat(RequirementsText.of("synod design", "shop", List.of(reads), none))
          .contains("No writes were observed", "one_account", "lines_article_fkey", "stock >= 0");
    }
  }

  @Test
  void bulkUpdatesHideNoReadsAndForeignKeyChecksInventNone() {
    server.create(
        "bulk",
        "create table t (id int primary key, n int)",
        "create table parent (id int primary key)",
        "create table child (parent int)",
        "alter table child add foreign key (parent) references parent not valid",
        "insert into parent select generate_series(1, 20)",
        "insert into t select generate_series(1, 10000), 0");
    try (Inspection inspection = open("bulk")) {
      Schema schema = inspection.schema();
      server.await(() -> inspection.counters().tables().get("t").inserts() > 0);
      Snapshot first = inspection.counters();
      server.execute(
          "bulk",
          "select n from t where id = 5000;".repeat(100)
              + "update t set n = 1 where id <= 200; insert into child select 1 from"
              + " generate_series(1, 41); delete from parent where id = 2");
      server.await(() ->
          inspection.counters().tables().values().stream()
              .allMatch(each -> each.inserts() == 41 || each.updates() + each.deletes() > 0));
      Snapshot second = inspection.counters();

      Map<String, Rates> rates = Rates.between(schema, first, second);

      assertThat(rates.get("t").reads() * (second.seconds() - first.seconds()))
          .isBetween(99.0, 102.0);
      assertThat(rates.get("parent").reads()).isZero();
      assertThat(rates.get("child").reads()).isZero();
    }
  }

  @Test
  void tablesThatATransactionWrites() throws SQLException {
    createShop("transfer");
    try (Inspection inspection = open("transfer");
        Connection connection = server.connect("transfer");
        Statement statement = connection.createStatement()) {
      inspection.schema();
      connection.setAutoCommit(false);
      statement.execute("insert into orders values (gen_random_uuid(), '2026-05-05', 1)");
      assertThat(inspection.openTransactions()).isEmpty();

      statement.execute("update articles set stock = 9");

      assertThat(inspection.openTransactions()).containsExactly(Set.of("orders", "articles"));
    }
  }

  /** A query that needed any lock on a table would wait here until its time is up. */
  @Test
  void noTableIsLocked() throws SQLException {
    createShop("locked");
    try (Inspection inspection = open("locked");
        Connection connection = server.connect("locked");
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.execute(
          "lock table customers, articles, orders, lines, old.customers in access exclusive mode");

      Schema schema = inspection.schema();
      assertThat(schema.tables()).hasSize(5);
      assertThat(schema.unknown())
          .anyMatch(line -> line.startsWith("the current size of articles"));
      assertThat(inspection.counters().tables()).hasSize(5);
      assertThat(inspection.findings())
          .allSatisfy(finding -> assertThat(finding.measured()).doesNotContain("timeout"));
    }
  }

  @Test
  void serversThatRefuseSayWhy() {
    server.execute("postgres", "create role locked login password 'right'");
    String url = server.url("postgres");

    assertThatThrownBy(() -> PostgresInspection.open(url, "locked", null))
        .isInstanceOfSatisfying(
            InspectionException.class, failure -> assertThat(failure.isPasswordMissing()).isTrue());
    assertThatThrownBy(() -> PostgresInspection.open(url, "locked", "wrong"))
        .hasMessage("password authentication failed for user \"locked\"");
    assertThatThrownBy(() -> PostgresInspection.open(server.url("none"), "postgres", null))
        .hasMessage("database \"none\" does not exist");
    PostgresInspection.open(url, "locked", "right").close();
  }
}
