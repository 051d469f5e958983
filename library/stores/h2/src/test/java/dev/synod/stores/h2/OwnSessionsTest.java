package dev.synod.stores.h2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnSessionsTest {

  @TempDir private Path folder;
  private OwnSessions sessions;

  @BeforeEach
  void open() throws SQLException {
    sessions = new OwnSessions("jdbc:h2:async:" + folder.resolve("file") + ";WRITE_DELAY=0", 2);
    sessions.run(H2Schema::create);
  }

  @AfterEach
  void close() {
    sessions.close();
  }

  private static int floors(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("select count(*) from synod_floor")) {
      row.next();
      int floors = row.getInt(1);
      connection.commit();
      return floors;
    }
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Test
  void aFailedActionLeavesNothing() throws SQLException {
    assertThatThrownBy(() ->
            sessions.run(connection -> {
              execute(connection, "delete from synod_floor");
              throw new SQLException("failed");
            }))
        .hasMessage("failed");

    assertThat(sessions.run(OwnSessionsTest::floors)).isEqualTo(1);
  }

  @Test
  void aFileThatH2HasClosedIsOpenedAgain() throws SQLException {
    sessions.run(first -> sessions.run(OwnSessionsTest::floors)); // leaves two idle ones
    sessions.run(connection -> {
      execute(connection, "shutdown immediately");
      return true;
    });

    assertThat(sessions.run(OwnSessionsTest::floors)).isEqualTo(1);
  }
}
