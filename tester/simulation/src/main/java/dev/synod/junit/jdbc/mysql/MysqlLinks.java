package dev.synod.junit.jdbc.mysql;

import dev.synod.junit.jdbc.clone.DatabaseLinks;
import dev.synod.junit.jdbc.server.Control;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the ways in which a write to a MySQL or MariaDB database can change another database. */
public final class MysqlLinks {

  /**
   * A view, trigger, routine or default value.
   *
   * @param text empty if the user may not read the definition
   * @param updatable whether this is a view through which a statement can write
   */
  private record Definition(String title, MysqlText text, boolean updatable) {}

  private static final String VIEWS =
      """
      select table_name, view_definition, is_updatable from information_schema.views
      where table_schema = database()
      """;

  private static final String SEQUENCE_DEFAULTS =
      """
      select concat(table_name, '.', column_name), column_default from information_schema.columns
      where table_schema = database() and column_default regexp '(next|set)val[(]'
      """;

  /** The errors of a user who may not read a definition. */
  private static final Set<Integer> UNREADABLE = Set.of(1142, 1227, 1305);

  /** Lists the tables of other databases that a write cascades to, if the user can see them. */
  private static final String VISIBLE_CASCADES =
      """
      select concat(constraint_schema, '.', table_name)
      from information_schema.referential_constraints
      where unique_constraint_schema = database() and constraint_schema <> database()
        and concat(update_rule, delete_rule) regexp 'CASCADE|SET NULL'
      """;

  /** Matches a grant on whole databases, whose names are a pattern, or null for all databases. */
  private static final Pattern GRANT =
      Pattern.compile(
          "GRANT (?<privileges>[A-Z ,]+) ON (?:\\*|[`\"](?<names>.*)[`\"])\\.\\* TO .*");

  private final Control database;
  private final Set<String> found = new LinkedHashSet<>();
  private final List<String> hidden = new ArrayList<>();

  private MysqlLinks(Control database) {
    this.database = database;
  }

  /**
   * Returns the tables whose rows may be stored elsewhere, and the foreign keys, views, triggers
   * and routines that may write to another database.
   */
  public static DatabaseLinks find(Control database) throws SQLException {
    MysqlLinks links = new MysqlLinks(database);
    MysqlCatalog.tables(database).stream()
        .filter(MysqlCatalog.Table::isLinked)
        .forEach(table -> links.found.add(table.title()));
    links.checkForeignKeys();
    links.checkDefinitions();
    links.checkPrivileges();
    return new DatabaseLinks(
        List.copyOf(links.found),
        links.hidden.stream().map("whether %s wrote to another database"::formatted).toList());
  }

  private void checkForeignKeys() throws SQLException {
    List<String> children = new ArrayList<>(database.column(VISIBLE_CASCADES));
    InnodbDictionary.findCascades(database)
        .ifPresentOrElse(
            children::addAll,
            () ->
                hidden.add(
                    "a foreign key, which the user cannot see without the PROCESS privilege,"));
    children.forEach(child -> found.add("a cascading foreign key of the table " + child));
  }

  /**
   * Finds the definitions that write to another database. A definition has the privileges of its
   * definer, so it also reaches databases that the user cannot list.
   */
  private void checkDefinitions() throws SQLException {
    String own = database.value("select database()");
    MysqlNames names = new MysqlNames(database, Map.of(own.toLowerCase(Locale.ROOT), own));
    for (Definition each : definitions()) {
      Consumer<String> link = other -> found.add(each.title() + ", which refers to " + other);
      names
          .withDatabasesOf(each.text())
          .rename(each.text(), link, each.updatable() ? link : read -> {});
      if (each.text().sql().isEmpty()) {
        hidden.add(each.title() + ", which the user may not read,");
      } else if (MysqlNames.isDynamic(each.text().tokens())) {
        hidden.add("the dynamic SQL of " + each.title());
      }
    }
  }

  private List<Definition> definitions() throws SQLException {
    List<Definition> all = new ArrayList<>();
    for (MysqlCatalog.Program program : MysqlCatalog.programs(database)) {
      all.add(new Definition(program.title(), readProgram(program), false));
    }
    for (List<String> view : database.rows(VIEWS)) {
      MysqlText text = MysqlText.generated(view.get(1));
      all.add(new Definition("the view " + view.get(0), text, view.get(2).equals("YES")));
    }
    for (List<String> column : database.rows(SEQUENCE_DEFAULTS)) {
      MysqlText text = MysqlText.generated(column.get(1));
      all.add(new Definition("the default of the column " + column.get(0), text, false));
    }
    return all;
  }

  private MysqlText readProgram(MysqlCatalog.Program program) throws SQLException {
    try {
      return ProgramSource.read(database, program.kind(), program.name()).withoutDefiner();
    } catch (SQLException failure) {
      if (!UNREADABLE.contains(failure.getErrorCode())) {
        throw failure;
      }
      return MysqlText.generated("");
    }
  }

  /** Notes the kinds of definition that the server does not list for this user. */
  private void checkPrivileges() throws SQLException {
    Set<String> granted = privilegesOnDatabase();
    if (!granted.contains("ALL PRIVILEGES") && !granted.contains("TRIGGER")) {
      hidden.add("a trigger, which the user cannot see without the TRIGGER privilege,");
    }
    if (!granted.contains("ALL PRIVILEGES") && !granted.contains("EXECUTE")) {
      hidden.add("a routine, which the user cannot see without the EXECUTE privilege,");
    }
  }

  /** Returns the privileges that the user, or an active role, has on the whole database. */
  private Set<String> privilegesOnDatabase() throws SQLException {
    Set<String> granted = new HashSet<>();
    for (String line : database.column("show grants")) {
      Matcher grant = GRANT.matcher(line);
      if (grant.matches()) {
        String names = Objects.requireNonNullElse(grant.group("names"), "%");
        if (!database.rows("select 1 from dual where database() like ?", names).isEmpty()) {
          granted.addAll(List.of(grant.group("privileges").split(", ?")));
        }
      }
    }
    return granted;
  }
}
