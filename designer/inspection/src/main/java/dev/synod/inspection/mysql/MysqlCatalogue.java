package dev.synod.inspection.mysql;

import dev.synod.inspection.server.InspectionException;
import dev.synod.inspection.server.Schema;
import dev.synod.inspection.server.Schema.Reference;
import dev.synod.inspection.server.Schema.Rule;
import dev.synod.inspection.server.Schema.Table;
import dev.synod.inspection.server.Schema.Unique;
import dev.synod.inspection.sql.CheckConstraint;
import dev.synod.inspection.sql.NotableColumns;
import dev.synod.inspection.sql.ReadingSession;
import dev.synod.inspection.sql.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the tables and constraints of a database. The right {@code REFERENCES} shows them. */
final class MysqlCatalogue {

  static final String HIDDEN_TABLES =
      "tables on which the user has no privilege (grant REFERENCES on the whole database)";

  private static final int NO_SUCH_TABLE = 1146;

  private static final String TABLES =
      """
      select table_name as name, coalesce(table_rows, 0) as number_of_rows,
             coalesce(data_length + index_length, 0) as bytes, engine
      from information_schema.tables
      where table_schema = database() and table_type = 'BASE TABLE'
      """;

  private static final String KEYS =
      """
      select table_name as tab, index_name as name, column_name as col
      from information_schema.statistics
      where table_schema = database() and non_unique = 0 and column_name is not null
      order by table_name, index_name, seq_in_index
      """;

  private static final String GENERATED =
      """
      select table_name as tab, column_name as col from information_schema.columns
      where table_schema = database() and extra like '%auto_increment%'
      """;

  private static final String NOTABLE =
      """
      select table_name as tab, column_name as col from information_schema.columns
      where table_schema = database() and lower(column_name) regexp '%s' order by 1, 2
      """
          .formatted(NotableColumns.regex());

  private static final String REFERENCES =
      """
      select table_name as tab, constraint_name as name, column_name as col,
             referenced_table_name as parent, referenced_column_name as parent_col
      from information_schema.key_column_usage
      where table_schema = database() and referenced_table_name is not null
      order by table_name, constraint_name, ordinal_position
      """;

  private static final String CONDITIONS =
      """
      select t.table_name as tab, c.constraint_name as name, c.check_clause as definition
      from information_schema.check_constraints c
      join information_schema.table_constraints t on t.constraint_schema = c.constraint_schema
        and t.constraint_name = c.constraint_name and t.constraint_type = 'CHECK'
      where c.constraint_schema = database()
      """;

  /** MariaDB names constraints by table, and so can several have the same name. */
  private static final String CONDITIONS_OF_MARIADB =
      """
      select table_name as tab, constraint_name as name, check_clause as definition
      from information_schema.check_constraints where constraint_schema = database()
      """;

  private static final String LOCKS_RECORDED =
      """
      select name from performance_schema.setup_instruments
      where name = 'wait/lock/metadata/sql/mdl' and enabled = 'YES'
      """;

  private final ReadingSession session;
  private final boolean mariadb;
  private final List<String> unknown = new ArrayList<>();

  MysqlCatalogue(ReadingSession session, boolean mariadb, boolean counts) {
    this.session = session;
    this.mariadb = mariadb;
    if (!counts) {
      unknown.add(
          "per-table rates, because performance_schema is off; all tables form one data class");
    } else if (session.askIfPossible(LOCKS_RECORDED).isEmpty()) {
      unknown.add(
          "which tables a transaction writes together, because the performance_schema instrument"
              + " wait/lock/metadata/sql/mdl is off. Enable it and sample again, or merge those"
              + " data classes");
    }
  }

  /**
   * The information schema silently omits tables on which the user has no privilege. The server
   * admits that a table does not exist only to a user with a privilege on the whole database, so
   * asking for one takes roles, wildcards and partial revokes into account.
   */
  static boolean showsAllTables(ReadingSession session) {
    return session.failsWith(NO_SUCH_TABLE, "show create table synod_no_such_table");
  }

  Schema schema() {
    if (!showsAllTables(session)) {
      unknown.add(HIDDEN_TABLES);
    }
    Map<String, Map<String, List<String>>> keys = new HashMap<>();
    for (Row row : session.ask(KEYS)) {
      keys.computeIfAbsent(row.text("tab"), table -> new LinkedHashMap<>())
          .computeIfAbsent(row.text("name"), name -> new ArrayList<>())
          .add(row.text("col"));
    }
    List<Table> tables =
        session.ask(TABLES).stream()
            .map(row ->
                new Table(
                    row.text("name"),
                    row.count("number_of_rows"),
                    row.count("bytes"),
                    primary(keys, row.text("name")),
                    null,
                    !row.text("engine").equals("MEMORY")))
            .toList();
    List<Rule> rules = rules(keys);
    return new Schema(tables, rules, references(keys), unknown, columns(tables, rules));
  }

  private List<Schema.Column> columns(List<Table> tables, List<Rule> rules) {
    Set<String> names = tables.stream().map(Table::name).collect(Collectors.toSet());
    Set<String> ruled = new HashSet<>();
    for (Rule rule : rules) {
      List<String> columns =
          switch (rule) {
            case Unique unique -> unique.columns();
            case Schema.Bound bound -> List.of(bound.column());
          };
      columns.forEach(column -> ruled.add(rule.table() + "." + column));
    }
    return session.askIfPossible(NOTABLE).stream()
        .filter(row -> names.contains(row.text("tab")))
        .map(
            row -> new Schema.Column(row.text("tab"), row.text("col"), ruled.contains(column(row))))
        .toList();
  }

  private static List<String> primary(Map<String, Map<String, List<String>>> keys, String table) {
    return keys.getOrDefault(table, Map.of()).getOrDefault("PRIMARY", List.of());
  }

  private List<Rule> rules(Map<String, Map<String, List<String>>> keys) {
    Set<String> generated = new HashSet<>();
    session.ask(GENERATED).forEach(row -> generated.add(column(row)));
    List<Rule> rules = new ArrayList<>();
    keys.forEach((table, indexes) ->
        indexes.forEach((name, columns) -> {
          if (columns.stream().noneMatch(column -> generated.contains(table + "." + column))) {
            rules.add(new Unique(table, columns, name.equals("PRIMARY") ? table + "_key" : name));
          }
        }));
    try {
      for (Row row : session.ask(mariadb ? CONDITIONS_OF_MARIADB : CONDITIONS)) {
        rules.addAll(
            CheckConstraint.bounds(row.text("tab"), row.text("name"), row.text("definition")));
      }
    } catch (InspectionException refused) {
      unknown.add("numeric CHECK constraints: " + refused.getMessage());
    }
    return rules;
  }

  private static String column(Row row) {
    return row.text("tab") + "." + row.text("col");
  }

  private List<Reference> references(Map<String, Map<String, List<String>>> keys) {
    Map<String, List<Row>> constraints = new LinkedHashMap<>();
    for (Row row : session.ask(REFERENCES)) {
      constraints
          .computeIfAbsent(row.text("tab") + "." + row.text("name"), name -> new ArrayList<>())
          .add(row);
    }
    return constraints.values().stream()
        .map(rows -> {
          Row first = rows.getFirst();
          List<String> columns = rows.stream().map(row -> row.text("col")).toList();
          return new Reference(
              first.text("tab"),
              columns,
              first.text("parent"),
              rows.stream().map(row -> row.text("parent_col")).toList(),
              primary(keys, first.text("tab")).containsAll(columns),
              first.text("name"));
        })
        .toList();
  }
}
