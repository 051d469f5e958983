package dev.synod.junit.jdbc;

import dev.synod.junit.jdbc.clone.DatabaseLinks;
import dev.synod.junit.jdbc.clone.Disposable;
import dev.synod.junit.jdbc.mysql.MysqlHistory;
import dev.synod.junit.jdbc.mysql.MysqlLinks;
import dev.synod.junit.jdbc.postgres.PostgresClone;
import dev.synod.junit.jdbc.server.Control;
import dev.synod.junit.jdbc.server.Product;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Checks whether a database that cannot be cloned is empty and unused, so that a {@link Sandbox}
 * can run a test in the database itself without destroying data. This class also empties such a
 * database again after the test.
 */
final class ExistingData {

  /**
   * The queries for other clients of a database. A session with the same user and program may
   * belong to the application's own pool.
   */
  private static final Map<Product, String> OTHER_CLIENTS =
      Map.of(
          Product.POSTGRESQL,
          """
          select concat_ws(', ', usename, nullif(application_name, '')) from pg_stat_activity
          where datname = current_database() and usename is not null
            and application_name !~ '^synod_clone_'
            and (usename <> session_user or application_name <> current_setting('application_name'))
          """,
          Product.MYSQL,
          """
          select user from information_schema.processlist
          where db = database() and user <> substring_index(user(), '@', 1)
          """,
          Product.H2,
          "SELECT USER_NAME FROM INFORMATION_SCHEMA.SESSIONS WHERE USER_NAME <> CURRENT_USER");

  private ExistingData() {}

  private static List<String> tables(Control control) throws SQLException {
    return Product.of(control.connection()).tables(control).stream()
        .filter(table -> !Disposable.isMigrationHistory(table))
        .toList();
  }

  /** Returns how a write to the database may change another one, which no reset restores. */
  static DatabaseLinks findLinks(Control control) throws SQLException {
    return switch (Product.of(control.connection())) {
      case POSTGRESQL -> PostgresClone.findLinks(control);
      case MYSQL -> MysqlLinks.find(control);
      // H2Clone refuses a linked table before any other step can fail.
      case H2 -> new DatabaseLinks(List.of(), List.of());
    };
  }

  /** Returns why a reset of the database could lose data, if it could. */
  static Optional<String> findRisk(Control control) throws SQLException {
    Optional<String> data = findData(control);
    if (data.isPresent()) {
      return Optional.of("It may contain data: " + data.get());
    }
    String query = Objects.requireNonNull(OTHER_CLIENTS.get(Product.of(control.connection())));
    return control.column(query).stream()
        .findFirst()
        .map("Another client is connected (%s)"::formatted);
  }

  /** Returns why the database may contain data, or nothing if it is empty. */
  static Optional<String> findData(Control control) throws SQLException {
    boolean postgres = Product.of(control.connection()) == Product.POSTGRESQL;
    Set<String> versioned = MysqlHistory.of(control).keySet();
    for (String table : tables(control)) {
      try {
        String source = versioned.contains(table) ? table + " for system_time all" : table;
        if (!control.rows("select 1 from " + source + " limit 1").isEmpty()) {
          return Optional.of("the table " + table + " has rows");
        }
        if (postgres
            && control.value("select row_security_active(?::text)::int", table).equals("1")) {
          return Optional.of("row-level security may hide rows of the table " + table);
        }
      } catch (SQLException denied) {
        return Optional.of("the table " + table + " cannot be read");
      }
    }
    return Optional.empty();
  }

  /**
   * Removes what a set-up has put into a database that was empty. Returns whether there was any
   * data.
   */
  static boolean empty(Control control) throws SQLException {
    if (findData(control).isEmpty()) {
      return false;
    }
    Product product = Product.of(control.connection());
    if (product == Product.POSTGRESQL) {
      control.execute("truncate " + String.join(", ", tables(control)));
    } else {
      String checks =
          product == Product.H2 ? "SET REFERENTIAL_INTEGRITY " : "set foreign_key_checks = ";
      control.execute(checks + "false");
      try {
        Set<String> versioned = MysqlHistory.of(control).keySet();
        for (String table : tables(control)) {
          if (versioned.contains(table)) {
            MysqlHistory.empty(control, table);
          } else {
            control.execute("truncate table " + table);
          }
        }
      } finally {
        control.execute(checks + "true");
      }
    }
    if (!control.connection().getAutoCommit()) {
      control.connection().commit();
    }
    return true;
  }
}
