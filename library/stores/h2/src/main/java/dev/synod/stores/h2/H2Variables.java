package dev.synod.stores.h2;

import dev.synod.stores.jdbc.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * The session variables of a connection with auto-commit, and the commands that use them.
 *
 * <p>H2 has no stored procedures in SQL, but its server runs a list of statements as one command.
 * Every transaction of the task store is one command, so a client that pauses holds no lock. The
 * statements pass values to each other in variables whose names begin with {@code @synod_}.
 */
record H2Variables(Connection connection) {

  void set(String variable, @Nullable Object value) throws SQLException {
    Sql.update(connection, "set @synod_" + variable + " = ?", new Object[] {value});
  }

  boolean isTrue(String variable) throws SQLException {
    return Sql.query(connection, "select @synod_" + variable, row -> row.getBoolean(1)).getFirst();
  }

  long number(String expression) throws SQLException {
    return Sql.numbers(connection, "select " + expression).getFirst();
  }

  /** Runs statements, of which the last is a commit. */
  void command(String statements) throws SQLException {
    connection.setAutoCommit(false);
    Sessions.orRollBack(
        connection,
        session -> {
          try (Statement statement = session.createStatement()) {
            return statement.execute(statements);
          }
        });
    connection.setAutoCommit(true);
  }
}
