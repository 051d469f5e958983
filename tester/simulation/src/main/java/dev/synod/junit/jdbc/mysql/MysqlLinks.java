package dev.synod.junit.jdbc.mysql;

import dev.synod.core.sql.Tokens;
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
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the ways in which a write to a MySQL or MariaDB database can change another database. */
public final class MysqlLinks {

  /**
   * A view, trigger or routine.
   *
   * @param text empty if the user may not read the definition
   * @param updatable whether this is a view through which a statement can write
   */
  private record Definition(String title, String text, boolean updatable) {}

  private static final String DEFINITIONS =
      """
      select concat('the trigger ', trigger_name), action_statement, 'NO'
      from information_schema.triggers where trigger_schema = database()
      union all
      select concat('the ', lower(routine_type), ' ', routine_name), routine_definition, 'NO'
      from information_schema.routines where routine_schema = database()
      union all
      select concat('the view ', table_name), view_definition, is_updatable
      from information_schema.views where table_schema = database()
      """;

  /** Lists the tables of other databases that a write cascades to, if the user can see them. */
  private static final String VISIBLE_CASCADES =
      """
      select concat(constraint_schema, '.', table_name)
      from information_schema.referential_constraints
      where unique_constraint_schema = database() and constraint_schema <> database()
        and concat(update_rule, delete_rule) regexp 'CASCADE|SET NULL'
      """;

  /**
   * Lists the child and the parent of each foreign key of the server that changes the child. The
   * four lowest bits of the type stand for CASCADE and SET NULL, on delete and on update.
   */
  private static final String ALL_CASCADES =
      "select for_name, ref_name from information_schema.%s where type & 15 <> 0";

  private static final int PRIVILEGE_MISSING = 1227;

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
    links.found.addAll(MysqlClone.findLinkedTables(database));
    links.checkForeignKeys();
    links.checkDefinitions();
    links.checkPrivileges();
    return new DatabaseLinks(
        List.copyOf(links.found),
        links.hidden.stream().map("whether %s wrote to another database"::formatted).toList());
  }

  private void checkForeignKeys() throws SQLException {
    List<String> children = database.column(VISIBLE_CASCADES);
    try {
      children = children.isEmpty() ? findCascadesInInnodb() : children;
    } catch (SQLException failure) {
      if (failure.getErrorCode() != PRIVILEGE_MISSING) {
        throw failure;
      }
      hidden.add("a foreign key, which the user cannot see without the PROCESS privilege,");
    }
    children.forEach(child -> found.add("a cascading foreign key of the table " + child));
  }

  /**
   * Returns the tables of other databases that a write cascades to. InnoDB's dictionary also has
   * the tables in which the user has no privilege.
   */
  private List<String> findCascadesInInnodb() throws SQLException {
    boolean mariadb = MysqlClone.isMariadb(database);
    boolean ignoresCase = !database.value("select @@lower_case_table_names").equals("0");
    String name = ignoresCase ? "lower(database())" : "database()";
    // MariaDB's dictionary has the name of the database's directory, which escapes many characters.
    String directory = "convert(cast(convert(%s using filename) as binary) using ascii)";
    String prefix = database.value("select " + (mariadb ? directory.formatted(name) : name)) + "/";
    Predicate<String> isOwn =
        table -> table.regionMatches(ignoresCase, 0, prefix, 0, prefix.length());
    return database
        .rows(ALL_CASCADES.formatted(mariadb ? "innodb_sys_foreign" : "innodb_foreign"))
        .stream()
        .filter(key -> !isOwn.test(key.get(0)) && isOwn.test(key.get(1)))
        .map(key -> key.get(0).replace('/', '.'))
        .toList();
  }

  private void checkDefinitions() throws SQLException {
    String own = database.value("select database()");
    MysqlNames names = new MysqlNames(database, Map.of(own.toLowerCase(Locale.ROOT), own));
    for (Definition each : definitions()) {
      Consumer<String> link = other -> found.add(each.title() + ", which refers to " + other);
      names
          .withQualifiersOf(each.text())
          .rename(each.text(), link, each.updatable() ? link : read -> {});
      if (each.text().isEmpty()) {
        hidden.add(each.title() + ", which the user may not read,");
      } else if (MysqlNames.isDynamic(new Tokens(each.text(), Tokens.Syntax.MYSQL_NAMES))) {
        hidden.add("the dynamic SQL of " + each.title());
      }
    }
  }

  private List<Definition> definitions() throws SQLException {
    return database.rows(DEFINITIONS).stream()
        .map(row -> new Definition(row.get(0), row.get(1), row.get(2).equals("YES")))
        .toList();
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
