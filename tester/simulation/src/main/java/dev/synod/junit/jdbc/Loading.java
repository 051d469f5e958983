package dev.synod.junit.jdbc;

import dev.synod.junit.jdbc.driver.DriverCalls;
import dev.synod.junit.jdbc.h2.H2Data;
import dev.synod.junit.jdbc.h2.H2Engine;
import dev.synod.junit.jdbc.mysql.MysqlData;
import dev.synod.junit.jdbc.mysql.MysqlHistory;
import dev.synod.junit.jdbc.mysql.MysqlTriggers;
import dev.synod.junit.jdbc.postgres.PostgresData;
import dev.synod.junit.jdbc.server.Control;
import dev.synod.junit.jdbc.server.Markers;
import dev.synod.junit.jdbc.server.Product;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Loads the rows and ID counters of a {@link Dump} into a database, as a hunt does to restore the
 * starting state of a trial. No trigger fires, so that the database gets exactly the dumped rows,
 * and the order of the rows need not satisfy the foreign keys.
 */
final class Loading {

  private Loading() {}

  /**
   * Loads the tables and counters that differ between the two dumps.
   *
   * @param control is in auto-commit mode, and is closed afterwards except on PostgreSQL
   * @param present what the database contains
   * @throws SQLException also if the database lacks a table of the dump, or has other columns
   */
  static void load(Control control, Dump present, Dump wanted) throws SQLException {
    Product product = present.layout().product();
    Map<String, List<String>> inserts = inserts(present, wanted);
    if (!inserts.isEmpty()) {
      Markers none = new Markers(control, true);
      switch (product) {
        case POSTGRESQL -> new PostgresData(control, none).load(inserts);
        case MYSQL -> loadMysql(control, inserts);
        case H2 -> {
          Object session = H2Engine.local(control);
          new H2Data(control, none, DriverCalls.get(session, "getDatabase"), session).load(inserts);
        }
      }
    }
    // An insert may have advanced a counter.
    List<Counter> now = Counter.read(control, product);
    for (Counter counter : wanted.counters()) {
      if (!now.contains(counter)
          && now.stream().anyMatch(each -> each.restart().equals(counter.restart()))) {
        control.execute(counter.statement());
      }
    }
  }

  private static Map<String, List<String>> inserts(Dump present, Dump wanted) throws SQLException {
    Layout layout = present.layout();
    Map<String, Dump.Table> contents = new HashMap<>();
    for (int at = 0; at < layout.tables().size(); at++) {
      contents.put(layout.tables().get(at).sql(), present.tables().get(at));
    }
    Set<String> changed = new HashSet<>();
    for (int at = 0; at < wanted.tables().size(); at++) {
      Dump.Table table = wanted.tables().get(at);
      String name = wanted.layout().tables().get(at).sql();
      Dump.Table before = contents.put(name, table);
      if (before == null || !before.columns().equals(table.columns())) {
        throw new SQLException("the tests have dropped or altered the table " + table.name());
      }
      if (!before.rows().equals(table.rows())) {
        changed.add(name);
      }
    }
    // PostgreSQL truncates a table only together with those that refer to it.
    Set<String> emptied =
        layout.product() == Product.POSTGRESQL ? layout.withChildren(changed) : changed;
    Map<String, List<String>> inserts = new LinkedHashMap<>();
    for (Layout.Table table : layout.tables()) {
      Dump.Table rows = contents.get(table.sql());
      if (rows != null && emptied.contains(table.sql())) {
        inserts.put(table.sql(), RowText.inserts(layout.product(), table, rows.rows()));
      }
    }
    return inserts;
  }

  private static void loadMysql(Control control, Map<String, List<String>> inserts)
      throws SQLException {
    MysqlData.acceptStoredRows(control, Product.isMariadb(control));
    Set<String> versioned = MysqlHistory.of(control).keySet();
    MysqlTriggers triggers = new MysqlTriggers(control);
    triggers.repair(table -> true);
    try {
      triggers.open();
      for (Map.Entry<String, List<String>> table : inserts.entrySet()) {
        String name = table.getKey();
        triggers.without(
            name.substring(1, name.length() - 1).replace("``", "`"),
            () -> {
              if (versioned.contains(name)) {
                MysqlHistory.empty(control, name);
              } else {
                // TRUNCATE creates a new file, which takes far longer than deleting a few rows.
                control.execute("delete from " + name);
              }
              for (String insert : table.getValue()) {
                control.execute(insert);
              }
            });
      }
    } finally {
      triggers.close();
    }
  }
}
