package dev.synod.junit.jdbc;

import dev.synod.junit.jdbc.Dump.Kind;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The tables of a database, with their stored columns and foreign keys.
 *
 * @param tables each after those that it refers to, unless they form a cycle
 */
record Layout(Product product, List<Table> tables) {

  /**
   * A table.
   *
   * @param sql its quoted name
   * @param source what a query for its own rows selects from
   * @param parents the quoted names of the tables that it refers to
   */
  record Table(String name, String sql, String source, List<Column> columns, Set<String> parents) {}

  /**
   * A stored column.
   *
   * @param type the engine's name for it, in lower case
   * @param identity whether an insert has to override its counter explicitly
   */
  record Column(Dump.Column described, String sql, String type, boolean identity) {}

  /**
   * The table, its quoted name, its source, the column, its quoted name, type, identity and key.
   */
  private static final String POSTGRES_COLUMNS =
      """
      select relname, t, case relkind when 'r' then 'only ' || t else t end, attname,
        quote_ident(attname), typname, (attidentity = 'a')::int, (select count(*)
          from pg_constraint where conrelid = c.oid and contype = 'p' and attnum = any(conkey))
      from pg_class c join pg_attribute on attrelid = c.oid join pg_type y on y.oid = atttypid,
        format('%%s.%%I', c.relnamespace::regnamespace, c.relname) t
      where relkind in ('r', 'p') and not relispartition and %s
        and attnum > 0 and not attisdropped and attgenerated = '' order by 2, attnum
      """
          .formatted(PostgresData.own("c", "relnamespace"));

  private static final String POSTGRES_REFERENCES =
      """
      select distinct format('%s.%I', a.relnamespace::regnamespace, a.relname),
        format('%s.%I', b.relnamespace::regnamespace, b.relname)
      from pg_constraint join pg_class a on a.oid = coalesce(pg_partition_root(conrelid), conrelid)
        join pg_class b on b.oid = coalesce(pg_partition_root(confrelid), confrelid)
      where contype = 'f'
      """;

  private static final String MYSQL_COLUMNS =
      """
      select table_name, concat('`', replace(table_name, '`', '``'), '`'),
        concat('`', replace(table_name, '`', '``'), '` use index ()'), column_name,
        concat('`', replace(column_name, '`', '``'), '`'), data_type, 0, column_key = 'PRI'
      from information_schema.columns
      where table_schema = database() and coalesce(generation_expression, '') = ''
        and table_name <> '%s' order by table_name, ordinal_position
      """
          .formatted(MysqlTriggers.JOURNAL);

  private static final String MYSQL_REFERENCES =
      """
      select concat('`', replace(table_name, '`', '``'), '`'),
        concat('`', replace(referenced_table_name, '`', '``'), '`')
      from information_schema.referential_constraints where constraint_schema = database()
      """;

  private static final String H2_TABLE =
      "CONCAT(QUOTE_IDENT(TABLE_SCHEMA), '.', QUOTE_IDENT(TABLE_NAME))";

  private static final String H2_COLUMNS =
      """
      SELECT TABLE_NAME, %1$s, %1$s, COLUMN_NAME, QUOTE_IDENT(COLUMN_NAME), DATA_TYPE,
        CASE IDENTITY_GENERATION WHEN 'ALWAYS' THEN 1 ELSE 0 END, 0
      FROM INFORMATION_SCHEMA.COLUMNS WHERE IS_GENERATED = 'NEVER'
        AND UPPER(TABLE_SCHEMA) NOT IN ('INFORMATION_SCHEMA', 'PG_CATALOG')
      ORDER BY 2, ORDINAL_POSITION
      """
          .formatted(H2_TABLE);

  private static final String H2_CONSTRAINT = "CONCAT(CONSTRAINT_SCHEMA, '.', CONSTRAINT_NAME)";

  static Layout read(Control control, Product product) throws SQLException {
    List<List<String>> columns;
    List<List<String>> references = new ArrayList<>();
    Set<List<String>> keys = new HashSet<>();
    if (product == Product.POSTGRESQL) {
      columns = control.rows(POSTGRES_COLUMNS);
      references.addAll(control.rows(POSTGRES_REFERENCES));
    } else {
      Set<String> stored = Set.copyOf(product.tables(control));
      columns = control.rows(product == Product.H2 ? H2_COLUMNS : MYSQL_COLUMNS);
      columns.removeIf(row -> !stored.contains(row.get(1)));
      if (product == Product.H2) {
        readH2Constraints(control, keys, references);
      } else {
        references.addAll(control.rows(MYSQL_REFERENCES));
      }
    }
    Map<String, Table> tables = new LinkedHashMap<>();
    for (List<String> row : columns) {
      String type = lower(row.get(5));
      boolean key = row.get(7).equals("1") || keys.contains(List.of(row.get(1), row.get(3)));
      Dump.Column described = new Dump.Column(lower(row.get(3)), kind(type, product), key);
      tables
          .computeIfAbsent(
              row.get(1),
              sql ->
                  new Table(
                      lower(row.get(0)),
                      sql,
                      row.get(2),
                      new ArrayList<>(),
                      parents(sql, references)))
          .columns()
          .add(new Column(described, row.get(4), type, row.get(6).equals("1")));
    }
    List<Table> sorted = new ArrayList<>();
    Set<String> visited = new HashSet<>();
    tables.keySet().forEach(name -> addAfterParents(name, tables, visited, sorted));
    return new Layout(product, sorted);
  }

  /** H2 has no indexes on its information schema, so the joins are made here. */
  private static void readH2Constraints(
      Control control, Set<List<String>> keys, List<List<String>> references) throws SQLException {
    String query = "SELECT " + H2_CONSTRAINT + ", %s FROM INFORMATION_SCHEMA.%s";
    Map<String, String> tables = new HashMap<>();
    Set<String> primary = new HashSet<>();
    for (List<String> row :
        control.rows(query.formatted(H2_TABLE + ", CONSTRAINT_TYPE", "TABLE_CONSTRAINTS"))) {
      tables.put(row.get(0), row.get(1));
      if (row.get(2).equals("PRIMARY KEY")) {
        primary.add(row.get(0));
      }
    }
    for (List<String> row :
        control.rows(query.formatted(H2_TABLE + ", COLUMN_NAME", "KEY_COLUMN_USAGE"))) {
      if (primary.contains(row.get(0))) {
        keys.add(row.subList(1, 3));
      }
    }
    String parent = "CONCAT(UNIQUE_CONSTRAINT_SCHEMA, '.', UNIQUE_CONSTRAINT_NAME)";
    for (List<String> row : control.rows(query.formatted(parent, "REFERENTIAL_CONSTRAINTS"))) {
      references.add(row.stream().map(constraint -> tables.getOrDefault(constraint, "")).toList());
    }
  }

  private static Set<String> parents(String table, List<List<String>> references) {
    return references.stream()
        .filter(reference -> reference.getFirst().equals(table))
        .map(List::getLast)
        .collect(Collectors.toSet());
  }

  private static void addAfterParents(
      String name, Map<String, Table> tables, Set<String> visited, List<Table> sorted) {
    Table table = tables.get(name);
    if (table != null && visited.add(name)) {
      table.parents().stream()
          .sorted()
          .forEach(parent -> addAfterParents(parent, tables, visited, sorted));
      sorted.add(table);
    }
  }

  private static Kind kind(String type, Product product) {
    if (type.matches("(tiny|small|medium|big)?int(eger|[248])?|numeric|dec(imal|float)|real")
        || type.matches("float[48]?|double( precision)?")
        || (product == Product.MYSQL && type.equals("bit"))) {
      return Kind.NUMBER;
    }
    if (type.matches("(var|bp)?char|character.*|varchar_ignorecase|(tiny|medium|long|ci)?text")) {
      return Kind.TEXT;
    }
    if (type.matches("date(time)?|time(stamp)?(tz| with time zone)?")) {
      return Kind.TIME;
    }
    if (type.matches("bool(ean)?")) {
      return Kind.BOOLEAN;
    }
    boolean spatial = type.matches("(multi)?(point|linestring|polygon)|geom.*|vector");
    return type.matches("bytea|oid|lo|(var)?binary.*|(tiny|medium|long)?blob|java_object")
            || (product == Product.MYSQL && spatial)
        ? Kind.BINARY
        : Kind.OTHER;
  }

  private static String lower(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  /** Returns these quoted names and those of the tables that refer to them, also indirectly. */
  Set<String> withChildren(Set<String> names) {
    Set<String> all = new HashSet<>(names);
    for (boolean grown = !all.isEmpty(); grown; ) {
      grown = false;
      for (Table table : tables) {
        grown |= table.parents().stream().anyMatch(all::contains) && all.add(table.sql());
      }
    }
    return all;
  }

  /** Whether some tables refer to each other. A table that only refers to itself is no cycle. */
  boolean hasCycle() {
    Set<String> later = tables.stream().map(Table::sql).collect(Collectors.toSet());
    for (Table table : tables) {
      later.remove(table.sql());
      if (table.parents().stream().anyMatch(later::contains)) {
        return true;
      }
    }
    return false;
  }
}
