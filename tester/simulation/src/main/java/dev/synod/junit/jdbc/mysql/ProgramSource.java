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

  /** The words after {@code DECLARE name} that start neither a string type nor an alias of one. */
  private static final String WITHOUT_COLLATION =
      "handler|condition|(tiny|small|medium|big)?int|integer|bool(ean)?|bit|dec(imal)?"
          + "|numeric|fixed|float|double|real|date|time|datetime|timestamp|year|json|uuid"
          + "|(var)?binary|(tiny|medium|long)?blob";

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

  /** Returns whether the variables of a recreated trigger would have another collation. */
  boolean losesDatabaseCollation(Control database) throws SQLException {
    return mayUseDatabaseCollation()
        && !database.value("select @@collation_database").equals(databaseCollation)
        && !isClone(database);
  }

  /**
   * Returns whether the program may read the database's collation, or declare a string with it. In
   * MariaDB's Oracle mode, one {@code DECLARE} starts many declarations, so each section counts.
   */
  private boolean mayUseDatabaseCollation() {
    Tokens tokens = withoutDefiner().tokens();
    return tokens.hasName("collation_database")
        || tokens.hasName("character_set_database")
        || IntStream.range(0, tokens.size())
            .filter(at -> tokens.is(at, "declare"))
            .anyMatch(at -> modes.contains("ORACLE") || mayDeclareDefaultString(tokens, at));
  }

  /** An unknown type counts as a string, and so does a parameter of a cursor. */
  private static boolean mayDeclareDefaultString(Tokens tokens, int declare) {
    int type = declare + 2;
    while (tokens.is(type, ",")) {
      type += 2;
    }
    if (tokens.is(type, "cursor")) {
      return tokens.is(type + 1, "(");
    }
    int end = Math.min(tokens.indexOf(";", type), tokens.indexOf("default", type));
    boolean hasCharacterSet =
        !tokens.at(type).matches("type|row")
            && IntStream.range(type + 1, end).anyMatch(at -> tokens.at(at).matches("set|charset"));
    return !hasCharacterSet && !tokens.at(type).matches(WITHOUT_COLLATION);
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
