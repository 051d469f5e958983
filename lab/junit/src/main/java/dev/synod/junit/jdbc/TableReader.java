package dev.synod.junit.jdbc;

import dev.synod.junit.outcome.Rows;
import dev.synod.junit.outcome.Value;
import java.math.BigDecimal;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the tables of a database for all runs of a test. A table that a run cannot have written has
 * its starting data, which is read once.
 */
final class TableReader {

  private final Catalog catalog;
  private final Source source;
  private final Source.@Nullable Opened own;
  private final Control control;
  private final Map<TableKeys.Table, Rows.Table> unwritten = new HashMap<>();
  private final Map<Set<String>, Set<String>> reachable = new HashMap<>();
  private @Nullable TableKeys keys;
  private @Nullable PostgresPolicies policies;

  TableReader(Catalog catalog, Source source, Connection control) throws SQLException {
    this.catalog = catalog;
    this.source = source;
    // MySQL's control connection keeps a snapshot from before the run.
    this.own = catalog.product == Product.MYSQL ? open(source) : null;
    this.control = new Control(own == null ? control : own.connection());
  }

  private static Source.Opened open(Source source) throws SQLException {
    Worker opener = new Worker();
    try {
      return source.open(opener);
    } finally {
      opener.stop();
    }
  }

  /**
   * Returns all tables.
   *
   * @param written the names in the statements of this run that may have written
   */
  List<Rows.Table> read(Set<String> written) throws SQLException {
    if (keys == null) {
      if (own != null) {
        own.connection().setAutoCommit(true);
        // Reads of the application's level could take locks or see uncommitted rows.
        own.connection().setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      }
      policies = catalog.product == Product.POSTGRESQL ? PostgresPolicies.of(control) : null;
      keys = new TableKeys(control, catalog.product);
    }
    TableKeys known = keys;
    Set<String> changed =
        reachable.computeIfAbsent(Set.copyOf(written), names -> reach(names, known));
    List<Rows.Table> tables = new ArrayList<>();
    Session.Action work =
        () -> {
          for (TableKeys.Table table : known.tables()) {
            if (!changed.contains(table.word()) && !unwritten.containsKey(table)) {
              unwritten.put(table, read(table, known));
            }
            tables.add(changed.contains(table.word()) ? read(table, known) : unwritten.get(table));
          }
        };
    if (policies == null) {
      work.run();
    } else {
      policies.withAllRows(work);
    }
    return tables;
  }

  /** Adds the names that views, routines, triggers and cascades lead to. */
  private Set<String> reach(Set<String> written, TableKeys known) {
    Set<String> names = new HashSet<>();
    Deque<String> open = new ArrayDeque<>(written);
    while (!open.isEmpty()) {
      String name = open.pop();
      if (!names.add(name)) {
        continue;
      }
      if (name.equals("execute") || known.hasDetours) {
        return new HashSet<>(catalog.tables());
      }
      List<Tokens> code = new ArrayList<>(catalog.views(name));
      code.addAll(catalog.routines(name));
      for (String event : List.of("insert", "update", "delete")) {
        code.addAll(catalog.triggers(event, name));
      }
      for (Tokens tokens : code) {
        for (int at = 0; at < tokens.size(); at++) {
          open.push(tokens.name(at));
        }
      }
      if (catalog.isTable(name)) {
        known.children(name).forEach(child -> open.push(child.word()));
      }
    }
    return names;
  }

  private Rows.Table read(TableKeys.Table table, TableKeys known) throws SQLException {
    try (Statement statement = control.connection().createStatement();
        ResultSet result = statement.executeQuery("select * from " + table.source())) {
      ResultSetMetaData metadata = result.getMetaData();
      List<Rows.Column> columns = new ArrayList<>();
      int[] types = new int[metadata.getColumnCount() + 1];
      for (int column = 1; column < types.length; column++) {
        columns.add(known.column(table, metadata.getColumnName(column), catalog));
        types[column] = type(metadata, column);
      }
      List<List<Value>> rows = new ArrayList<>();
      while (result.next()) {
        List<Value> row = new ArrayList<>();
        for (int column = 1; column < types.length; column++) {
          row.add(value(result, column, types[column]));
        }
        rows.add(List.copyOf(row));
      }
      return new Rows.Table(table.schema(), table.name(), columns, rows);
    }
  }

  private int type(ResultSetMetaData metadata, int column) throws SQLException {
    int type = metadata.getColumnType(column);
    boolean postgres = catalog.product == Product.POSTGRESQL;
    if (postgres && type == Types.BIGINT && metadata.getColumnTypeName(column).equals("oid")) {
      return Types.REF;
    }
    if (postgres && type == Types.BIT) {
      return metadata.getColumnTypeName(column).equals("bool") ? Types.BOOLEAN : Types.VARCHAR;
    }
    return catalog.product == Product.MYSQL && type == Types.BOOLEAN ? Types.BIT : type;
  }

  private Value value(ResultSet row, int column, int type) throws SQLException {
    Object value =
        switch (type) {
          case Types.BOOLEAN -> row.getBoolean(column);
          // MySQL's drivers would turn each nonzero TINYINT(1) into true.
          case Types.BIT -> row.getLong(column);
          case Types.TINYINT,
              Types.SMALLINT,
              Types.INTEGER,
              Types.BIGINT,
              Types.NUMERIC,
              Types.DECIMAL,
              Types.REAL,
              Types.FLOAT,
              Types.DOUBLE ->
              number(row.getString(column));
          case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB, Types.JAVA_OBJECT ->
              row.getBytes(column);
          case Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE -> time(row, column);
          case Types.ARRAY -> elements(row.getArray(column));
          case Types.REF -> largeObject(row.getLong(column));
          default -> row.getString(column);
        };
    return row.wasNull() ? Value.NULL : Value.of(value);
  }

  private static @Nullable Object number(@Nullable String text) {
    try {
      return text == null ? null : new BigDecimal(text);
    } catch (NumberFormatException notFiniteOrMoney) {
      return text;
    }
  }

  private static @Nullable Object time(ResultSet row, int column) throws SQLException {
    try {
      return row.getTimestamp(column);
    } catch (SQLException zeroDate) {
      return row.getString(column);
    }
  }

  /** Drivers return elements of types that they have no class for as objects of their own. */
  private static @Nullable Object elements(@Nullable Object value) throws SQLException {
    if (value instanceof Array array) {
      return elements(array.getArray());
    }
    if (value instanceof Object[] array) {
      List<@Nullable Object> elements = new ArrayList<>();
      for (Object element : array) {
        elements.add(elements(element));
      }
      return elements;
    }
    boolean foreign = value != null && value.getClass().getName().startsWith("org.");
    return foreign ? String.valueOf(value) : value;
  }

  /**
   * Hibernate stores a {@code @Lob} like this, and the number of the object differs in each run.
   */
  private Object largeObject(long oid) throws SQLException {
    String query = "select lo_get(oid) from pg_largeobject_metadata where oid = ?::oid";
    try (PreparedStatement statement = control.connection().prepareStatement(query)) {
      statement.setLong(1, oid);
      try (ResultSet result = statement.executeQuery()) {
        return result.next() ? result.getBytes(1) : oid;
      }
    }
  }

  void close() throws SQLException {
    if (own != null) {
      source.close(own, false);
    }
  }
}
