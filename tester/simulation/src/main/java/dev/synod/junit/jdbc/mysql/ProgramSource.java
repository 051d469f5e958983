package dev.synod.junit.jdbc.mysql;

import dev.synod.core.sql.Tokens;
import dev.synod.junit.jdbc.clone.CloneNames;
import dev.synod.junit.jdbc.server.Control;
import dev.synod.junit.jdbc.server.Session;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The statement that created a trigger or routine, and the settings at that time. MySQL's
 * information schema has the body too, but without the escapes of its strings.
 *
 * @param statement empty if the user may not read the statement
 */
record ProgramSource(
    String modes,
    String statement,
    String clientCharacterSet,
    String connectionCollation,
    String databaseCollation) {

  static ProgramSource read(Control database, String kind, String name) throws SQLException {
    List<String> row = MysqlCatalog.showCreate(database, kind, name);
    return new ProgramSource(row.get(1), row.get(2), row.get(3), row.get(4), row.get(5));
  }

  MysqlText withoutDefiner() {
    return new MysqlText(MysqlCatalog.withoutDefiner(statement), modes);
  }

  /**
   * Does work while a clone has the collation that the program's variables and parameters took from
   * their database. Another database is not altered, because a kill would leave the wrong collation
   * behind.
   */
  void withDatabaseCollation(Control database, Session.Action work) throws SQLException {
    String current = database.value("select @@collation_database");
    if (current.equals(databaseCollation) || !isClone(database)) {
      work.run();
      return;
    }
    database.execute("alter database collate " + MysqlData.quote(databaseCollation));
    try {
      work.run();
    } finally {
      database.execute("alter database collate " + MysqlData.quote(current));
    }
  }

  /**
   * Returns whether a recreated trigger would have another database collation. Too many constructs
   * take that collation to tell from the trigger's text that the change is harmless.
   */
  boolean losesDatabaseCollation(Control database) throws SQLException {
    return !database.value("select @@collation_database").equals(databaseCollation)
        && !isClone(database);
  }

  private static boolean isClone(Control database) throws SQLException {
    return CloneNames.isOurs(database.value("select database()"));
  }

  /**
   * Returns whether a string such as {@code N'...'} would get other bytes from a JDBC connection.
   * The server does not convert such a string from the client's character set, and JDBC uses UTF-8.
   */
  boolean dependsOnClientCharacterSet() {
    Tokens tokens = withoutDefiner().tokens();
    return !clientCharacterSet.startsWith("utf8")
        && IntStream.range(0, tokens.size())
            .filter(at -> tokens.isString(at) && tokens.at(at - 1).matches("n|_\\w+"))
            .anyMatch(at -> !tokens.at(at).matches("\\p{ASCII}*"));
  }
}
