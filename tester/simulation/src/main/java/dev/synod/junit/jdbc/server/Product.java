package dev.synod.junit.jdbc.server;

import dev.synod.junit.jdbc.driver.UncontrolledException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * The database products that a simulation supports. Each has the read-only queries that identify a
 * database, list its tables, and read the settings of a session.
 */
public enum Product {
  POSTGRESQL(
      "select extract(epoch from pg_postmaster_start_time())::text, current_database()",
      """
      select format('%%s.%%I', c.relnamespace::regnamespace, c.relname) from pg_class c
      where c.relkind = 'r' and %s order by 1
      """
          .formatted(ownInPostgres("c", "relnamespace")),
      """
      select format('select set_config(%L, %L, false)', name, setting) from (
        select name, setting from pg_settings where name !~ 'transaction_'
          and (source = 'session' or (source = 'database user' and context = 'user'))
        union all select 'role', current_setting('role')) s
      """),

  /** MySQL or MariaDB. */
  MYSQL(
      "select concat_ws(' ', @@hostname, @@port, @@datadir), database()",
      """
      select concat('`', replace(table_name, '`', '``'), '`') from information_schema.tables
      where table_schema = database() and table_type in ('BASE TABLE', 'SYSTEM VERSIONED')
      order by 1
      """,
      """
      select concat('set sql_mode = ', quote(@@sql_mode), ', time_zone = ', quote(@@time_zone),
        ', innodb_lock_wait_timeout = ', @@innodb_lock_wait_timeout)
      """),

  H2(
      "SELECT DATABASE_PATH(), DATABASE()",
      """
      SELECT CONCAT(QUOTE_IDENT(TABLE_SCHEMA), '.', QUOTE_IDENT(TABLE_NAME))
      FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_TYPE IN ('BASE TABLE', 'TABLE')
        AND UPPER(TABLE_SCHEMA) NOT IN ('INFORMATION_SCHEMA', 'PG_CATALOG') ORDER BY 1
      """,
      """
      SELECT CONCAT('SET LOCK_TIMEOUT ', LOCK_TIMEOUT())
      UNION ALL SELECT CONCAT('SET ', SETTING_NAME, ' ', SETTING_VALUE)
      FROM INFORMATION_SCHEMA.SETTINGS WHERE SETTING_NAME IN
        ('NON_KEYWORDS', 'QUERY_TIMEOUT', 'TRUNCATE_LARGE_LENGTH', 'VARIABLE_BINARY')
      UNION ALL SELECT STATE_COMMAND FROM INFORMATION_SCHEMA.SESSION_STATE
      WHERE STATE_COMMAND LIKE 'SET %'
      """);

  /** Identifies a database, whichever URL leads to it. */
  public record Identity(String server, String name) {}

  private final String identity;
  private final String tables;
  private final String session;

  Product(String identity, String tables, String session) {
    this.identity = identity;
    this.tables = tables;
    this.session = session;
  }

  /** Returns the product of a connection's database, and throws if it is not supported. */
  public static Product of(Connection connection) throws SQLException {
    String name = connection.getMetaData().getDatabaseProductName();
    return switch (name) {
      case "PostgreSQL" -> POSTGRESQL;
      case "MySQL", "MariaDB" -> MYSQL;
      case "H2" -> H2;
      default ->
          throw new UncontrolledException(
              "The database is " + name + ". Use PostgreSQL, MySQL, MariaDB or H2.");
    };
  }

  /** Returns whether a server of the product {@link #MYSQL} is MariaDB. */
  public static boolean isMariadb(Control control) throws SQLException {
    return control.value("select version()").contains("MariaDB");
  }

  /** Returns the server and the name of a connection's database. */
  Identity identify(Control control) throws SQLException {
    List<String> row = control.rows(identity).getFirst();
    if (row.get(1).isEmpty()) {
      throw new UncontrolledException("The JDBC URL must name the database to simulate.");
    }
    String url = control.connection().getMetaData().getURL();
    return new Identity(row.get(0).isEmpty() ? url : row.get(0), row.get(1));
  }

  /** Returns the quoted names of the application's tables. */
  public List<String> tables(Control control) throws SQLException {
    return control.column(tables);
  }

  /** Returns statements that give another session the settings of this one. */
  List<String> sessionSettings(Control control) throws SQLException {
    return control.column(session);
  }

  /**
   * Returns a SQL condition on a row of PostgreSQL's catalog, given the alias of its table and the
   * column with its schema. It excludes the objects of the server, of extensions and of the
   * simulation.
   */
  public static String ownInPostgres(String alias, String namespace) {
    // The objects that initdb creates have lower IDs, and their names are slow to compare.
    return ("%1$s.oid >= 16384 and"
            + " %1$s.%2$s::regnamespace::text !~ '^(pg_|information_schema$|synod_simulation$)' and"
            + " not exists (select from pg_depend where objid = %1$s.oid and deptype = 'e')")
        .formatted(alias, namespace);
  }
}
