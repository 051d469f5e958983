package dev.synod.deployment.engine.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.QueueAndRanking;
import dev.synod.deployment.Sample;
import dev.synod.fixtures.PostgresDatabase;
import dev.synod.fixtures.PostgresServer;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A queue, a ranking and expiry on PostgreSQL, by the statements of the page. */
@Essential
@Large
class PostgresqlOrdersTest {

  private static final Sample SAMPLE = Sample.oneServer("postgresql", "PostgreSQL", "17");

  private static final Sample.Files FILES = SAMPLE.files(QueueAndRanking.DATA);
  private static final Sample.Files EXPIRING = SAMPLE.files(QueueAndRanking.EXPIRING);
  private static PostgresDatabase server;

  @BeforeAll
  static void start() {
    server = PostgresServer.unforced().newDatabase();
    server.execute(FILES.text("postgresql/schema.sql"));
    server.execute(EXPIRING.text("postgresql/schema.sql"));
  }

  @Test
  void eachJobIsTakenOnceByWhoeverComesFirst() throws Exception {
    server.execute(
        "insert into jobs (id, value) select i, '{}' from generate_series(1, 400) i;"
            + "insert into jobs (id, value, due) values ('later', '{}', now() + interval '1 day')");
    String next = FILES.statement("postgresql", "next");

    List<String> taken =
        QueueAndRanking.takeAll(() -> {
          Connection connection = server.connect();
          return () -> first(connection, next);
        });

    QueueAndRanking.assertTakenOnce(taken, 400);
    server.execute(FILES.statement("postgresql", "(finish)").replace(":id", "'1'"));
    server.execute("update jobs set due = due - interval '5 minutes' where id <> 'later'");
    assertThat(server.value(next)).as("due again, since nobody has finished it").isNotEmpty();
    assertThat(server.value("select count(*) from jobs")).isEqualTo("400");
  }

  @Test
  void aTakenJobIsFoundByTheIndexHoweverManyAreNotDue() throws SQLException {
    server.execute(
        "insert into jobs (id, value, due)"
            + " select 'x' || i, '{}', now() + interval '1 day' from generate_series(1, 20000) i;"
            + "analyze jobs");
    StringBuilder plan = new StringBuilder();
    try (Connection connection = server.connect();
        ResultSet lines =
            connection
                .createStatement()
                .executeQuery("explain " + FILES.statement("postgresql", "next"))) {
      while (lines.next()) {
        plan.append(lines.getString(1)).append('\n');
      }
    }
    assertThat(plan.toString()).contains("jobs_due_idx").doesNotContain("Seq Scan");
    server.execute("delete from jobs where id like 'x%'");
  }

  private static String first(Connection connection, String sql) throws SQLException {
    try (ResultSet rows = connection.createStatement().executeQuery(sql)) {
      return rows.next() ? rows.getString("id") : "";
    }
  }

  @Test
  void theGeneratedJavaCallsTheStatements(@TempDir Path classes) throws Exception {
    server.execute(
        "insert into jobs (id, value, due) values ('first', '{}', now() - interval '1 day');"
            + "insert into sessions (id, value, written)"
            + " values ('o', '{}', now() - interval '1 day')");
    try (Connection connection = server.connect()) {
      assertThat(QueueAndRanking.call(classes, FILES, "shop.JobsQueries.next", connection))
          .asString()
          .contains("id=first");
      assertThat(QueueAndRanking.call(classes, FILES, "shop.ScoresQueries.best", connection))
          .asString()
          .startsWith("[");
      assertThat(QueueAndRanking.call(classes, EXPIRING, "shop.SessionsQueries.expire", connection))
          .isEqualTo(1);
    }
    server.execute("delete from jobs where id = 'first'");
  }

  @Test
  void theBestComeFirst() throws SQLException {
    String join = FILES.statement("postgresql", "join").replace(":value", "'{}'");
    for (String player : List.of("ada", "bob", "eve")) {
      server.execute(
          join.replace(":player", "'%s'".formatted(player))
              .replace(":score", player.equals("bob") ? "5" : "3"));
    }
    server.execute(
        FILES.statement("postgresql", "win").replace(":amount", "7").replace(":player", "'eve'"));

    assertThat(
            server.value(
                "select string_agg(player || score, ' ') from (%s) best"
                    .formatted(FILES.statement("postgresql", "best").replace(";", ""))))
        .isEqualTo("eve10 bob5");
  }

  @Test
  void valuesExpireAnHourAfterTheirLastWrite() throws SQLException {
    String save = EXPIRING.statement("postgresql", "save").replace(":value", "'{}'");
    server.execute(save.replace(":id", "'old'") + save.replace(":id", "'used'"));
    server.execute("update sessions set written = now() - interval '61 minutes'");
    server.execute(save.replace(":id", "'used'"));
    String page = EXPIRING.text("postgresql/operations.md");
    int begin = page.indexOf("```sql\n") + 7;

    server.execute(page.substring(begin, page.indexOf("```", begin)));

    assertThat(server.value("select string_agg(id, ' ') from sessions")).isEqualTo("used");
  }
}
