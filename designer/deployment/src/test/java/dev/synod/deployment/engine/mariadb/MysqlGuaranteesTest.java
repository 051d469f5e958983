package dev.synod.deployment.engine.mariadb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.synod.deployment.Sample;
import dev.synod.fixtures.MysqlDistribution;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * On MariaDB and MySQL, the generated statements let one of two concurrent callers win, and reject
 * a retry after a lost response.
 */
@RequiresTool({"mariadbd", "mariadb-install-db", "mariadb"})
@Essential
class MysqlGuaranteesTest {

  private static final String REQUIREMENTS =
      """
      system: shop
      regions: [eu-west-1]
      dataClasses:
        - id: notes
          ops: [{id: add, kind: insert, rate: 1}, {id: save, kind: write, rate: 1}]
          never: [lost]
        - id: bookings
          ops: [{id: book, kind: insert, rate: 1}]
          invariants: [{id: room, type: unique, expr: "unique(room, night)", ops: [book]}]
      """;

  @TempDir private Path directory;

  @Test
  void oneCallerWinsOnMariadb() throws Exception {
    Sample.Files files = Sample.oneServer("mariadb", "MariaDB", "11.8").files(REQUIREMENTS);
    try (MariadbServer server = new MariadbServer(directory, files, "mariadb")) {
      assertThatOneCallerWins(server);
    }
  }

  @Test
  void oneCallerWinsOnMysql() throws Exception {
    assumeTrue(MysqlDistribution.MYSQL.program().isPresent(), "needs MySQL");
    Sample.Files files = Sample.oneServer("mysql", "MySQL", "8.4").files(REQUIREMENTS);
    try (MariadbServer server = MariadbServer.mysql(directory, files, "mysql")) {
      assertThatOneCallerWins(server);
    }
  }

  private static void assertThatOneCallerWins(MariadbServer server) throws Exception {
    call(server, "add", Map.of("id", "n", "value", "{}"));

    assertThat(race(server, "save", note("1"), note("2"))).containsExactly(1, 0);
    assertThat(call(server, "save", note("1"))).as("the retry").isZero();
    assertThat(server.values("select concat(value, ' ', version) from notes"))
        .containsExactly("1 1");

    assertThat(race(server, "book", booking("1"), booking("2"))).containsExactly(1, 0);
    assertThat(call(server, "book", booking("1"))).as("the retry").isZero();
    assertThat(server.values("select id from bookings")).containsExactly("1");
  }

  private static Map<String, ?> note(String value) {
    return Map.of("id", "n", "value", value, "version", 0);
  }

  private static Map<String, ?> booking(String id) {
    return Map.of("id", id, "room", "7", "night", "mon", "value", "{}");
  }

  /** Returns the number of changed rows, which is 0 for a duplicate key. */
  private static int call(MariadbServer server, String operation, Map<String, ?> values)
      throws SQLException {
    try (Connection connection = server.connect()) {
      return server.run(connection, operation, values);
    } catch (SQLIntegrityConstraintViolationException duplicate) {
      return 0;
    }
  }

  /** Starts the second call while the first is uncommitted, and returns the rows of both. */
  private static List<Integer> race(
      MariadbServer server, String operation, Map<String, ?> first, Map<String, ?> second)
      throws Exception {
    try (Connection connection = server.connect()) {
      connection.setAutoCommit(false);
      int rows = server.run(connection, operation, first);
      FutureTask<Integer> rival = new FutureTask<>(() -> call(server, operation, second));
      new Thread(rival).start();
      while (!rival.isDone() && !isWaiting(connection)) {
        Thread.onSpinWait();
      }
      connection.commit();
      return List.of(rows, rival.get());
    }
  }

  private static boolean isWaiting(Connection connection) throws SQLException {
    try (var statement = connection.createStatement();
        var row = statement.executeQuery("show status like 'Innodb_row_lock_current_waits'")) {
      return row.next() && row.getLong(2) > 0;
    }
  }
}
