package dev.synod.junit.jdbc;

import dev.synod.junit.outcome.Rows;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The tables of a database with their primary and foreign keys. Unlike the {@link Catalog}, it
 * tells the schemas apart, and it is read only if a test compares rows.
 */
final class TableKeys {

  /**
   * A table, or the root of a partitioned one.
   *
   * @param schema empty for the default schema
   * @param source what follows {@code FROM} in a query for its rows
   */
  record Table(String schema, String name, String source) {

    String qualifiedName() {
      return schema.isEmpty() ? name : schema + "." + name;
    }

    String word() {
      return name.toLowerCase(Locale.ROOT);
    }
  }

  /** A column of a primary key if the parent is empty, and otherwise of a foreign key. */
  private record Key(String table, String column, String parent, String parentColumn) {}

  private static final String POSTGRES_TABLES =
      """
      select case when nspname = current_schema() then '' else nspname end, relname,
        format('%%s%%I.%%I', case relkind when 'r' then 'only ' end, nspname, relname)
      from pg_class c join pg_namespace n on n.oid = relnamespace
      where relkind in ('r', 'p') and not relispartition and %s order by 1, 2
      """
          .formatted(PostgresData.own("c", "relnamespace"));

  private static final String POSTGRES_KEYS =
      """
      with names as (select c.oid, concat(nullif(nspname, current_schema()) || '.', relname) as name
        from pg_class c join pg_namespace n on n.oid = relnamespace where not relispartition)
      select t.name, a.attname, p.name, b.attname
      from pg_constraint k cross join unnest(conkey, confkey) u (own, other)
        join names t on t.oid = conrelid left join names p on p.oid = confrelid
        join pg_attribute a on a.attrelid = conrelid and a.attnum = own
        left join pg_attribute b on b.attrelid = confrelid and b.attnum = other
      where contype = 'p' or (contype = 'f' and p.name is not null) order by 1, 2, 3
      """;

  private static final String POSTGRES_DETOURS =
      """
      select 1 from pg_inherits union all
      select 1 from pg_rewrite r join pg_class c on c.oid = ev_class where ev_type <> '1' and %s
      """
          .formatted(PostgresData.own("c", "relnamespace"));

  private static final String MYSQL_TABLES =
      """
      select '', table_name, concat('`', replace(table_name, '`', '``'), '`')
      from information_schema.tables
      where table_schema = database() and table_type in ('BASE TABLE', 'SYSTEM VERSIONED')
        and table_name <> '%s' order by 2
      """
          .formatted(MysqlTriggers.JOURNAL);

  private static final String MYSQL_KEYS =
      """
      select table_name, column_name, referenced_table_name, referenced_column_name
      from information_schema.key_column_usage where table_schema = database()
        and (constraint_name = 'PRIMARY' or referenced_table_name is not null) order by 1, 2, 3
      """;

  private static final String H2_TABLES =
      """
      SELECT CASE WHEN TABLE_SCHEMA = CURRENT_SCHEMA THEN NULL ELSE TABLE_SCHEMA END, TABLE_NAME,
        CONCAT(QUOTE_IDENT(TABLE_SCHEMA), '.', QUOTE_IDENT(TABLE_NAME))
      FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_TYPE IN ('BASE TABLE', 'TABLE')
        AND UPPER(TABLE_SCHEMA) NOT IN ('INFORMATION_SCHEMA', 'PG_CATALOG') ORDER BY 1, 2
      """;

  private static final List<String> NUMBERS =
      List.of("number", "no", "num", "nr", "code", "reference", "ref");

  private final List<Table> tables = new ArrayList<>();
  private final Map<String, List<Key>> keys = new LinkedHashMap<>();
  private final List<List<String>> sequences = new ArrayList<>();

  /** Whether rules or partitions let a statement write a table that it does not name. */
  final boolean hasDetours;

  TableKeys(Control control, Product product) throws SQLException {
    String query =
        switch (product) {
          case POSTGRESQL -> POSTGRES_TABLES;
          case MYSQL -> MYSQL_TABLES;
          case H2 -> H2_TABLES;
        };
    for (List<String> row : control.rows(query)) {
      if (!Disposable.isMigrationHistory(row.get(1))) {
        tables.add(new Table(row.get(0), row.get(1), row.get(2)));
      }
    }
    if (product == Product.H2) {
      readMetadata(control);
    } else {
      for (List<String> row : control.rows(product == Product.MYSQL ? MYSQL_KEYS : POSTGRES_KEYS)) {
        add(new Key(row.get(0), row.get(1), row.get(2), row.get(3)));
      }
    }
    String sequenceNames =
        product == Product.MYSQL
            ? "select table_name from information_schema.tables"
                + " where table_schema = database() and table_type = 'SEQUENCE'"
            : "SELECT SEQUENCE_NAME FROM INFORMATION_SCHEMA.SEQUENCES";
    control.column(sequenceNames).forEach(name -> sequences.add(words(name)));
    hasDetours = product == Product.POSTGRESQL && !control.rows(POSTGRES_DETOURS).isEmpty();
  }

  /** H2 joins the tables of its information schema slowly, but its driver needs no query. */
  private void readMetadata(Control control) throws SQLException {
    DatabaseMetaData metadata = control.connection().getMetaData();
    String current = control.connection().getSchema();
    for (Table table : tables) {
      String schema = table.schema().isEmpty() ? current : table.schema();
      try (ResultSet primary = metadata.getPrimaryKeys(null, schema, table.name());
          ResultSet foreign = metadata.getImportedKeys(null, schema, table.name())) {
        while (primary.next()) {
          add(new Key(table.qualifiedName(), primary.getString("COLUMN_NAME"), "", ""));
        }
        while (foreign.next()) {
          String parentSchema = foreign.getString("PKTABLE_SCHEM");
          String prefix = parentSchema.equals(current) ? "" : parentSchema + ".";
          add(
              new Key(
                  table.qualifiedName(),
                  foreign.getString("FKCOLUMN_NAME"),
                  prefix + foreign.getString("PKTABLE_NAME"),
                  foreign.getString("PKCOLUMN_NAME")));
        }
      }
    }
  }

  private void add(Key key) {
    keys.computeIfAbsent(key.table(), name -> new ArrayList<>()).add(key);
  }

  List<Table> tables() {
    return tables;
  }

  /** Returns the tables with a foreign key to a table of this name, which is in lower case. */
  List<Table> children(String word) {
    return tables.stream()
        .filter(table ->
            keys(table.qualifiedName()).stream()
                .map(key -> "." + key.parent().toLowerCase(Locale.ROOT))
                .anyMatch(parent -> parent.endsWith("." + word)))
        .toList();
  }

  private List<Key> keys(String table) {
    return keys.getOrDefault(table, List.of());
  }

  private List<String> primaryKey(String table) {
    return keys(table).stream().filter(key -> key.parent().isEmpty()).map(Key::column).toList();
  }

  Rows.Column column(Table table, String name, Catalog catalog) {
    String parent =
        keys(table.qualifiedName()).stream()
            .filter(key -> key.column().equals(name))
            .filter(key -> primaryKey(key.parent()).equals(List.of(key.parentColumn())))
            .map(Key::parent)
            .findFirst()
            .orElse(null);
    boolean generated =
        catalog.generated(table.word()).contains(name.toLowerCase(Locale.ROOT))
            || hasSequence(table, name);
    return new Rows.Column(
        name, primaryKey(table.qualifiedName()).contains(name), generated, parent);
  }

  /**
   * Whether a sequence is named after the column, as {@code order_number_seq} is. The application
   * then fills the column from it, with the gaps that every sequence has.
   */
  private boolean hasSequence(Table table, String column) {
    List<String> name = words(column);
    List<String> subjects = List.of(name.getFirst(), table.word());
    return NUMBERS.contains(name.getLast())
        && sequences.stream()
            .filter(sequence -> !Collections.disjoint(sequence, NUMBERS))
            .map(List::getFirst)
            .anyMatch(first -> subjects.contains(first) || subjects.contains(first + "s"));
  }

  private static List<String> words(String name) {
    return List.of(name.toLowerCase(Locale.ROOT).split("_", -1));
  }
}
