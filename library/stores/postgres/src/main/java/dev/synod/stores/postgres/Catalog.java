package dev.synod.stores.postgres;

import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.SchemaScript;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The objects of the store that exist in a schema, read without a lock that blocks writers.
 *
 * @param schema the schema that was read
 * @param source the script that creates the objects
 * @param exists whether the schema itself exists
 * @param relations the names of its tables, indexes and triggers
 * @param functions its functions, with unqualified names in their bodies
 * @param floor whether {@code synod_floor} has its row
 */
record Catalog(
    Schema schema,
    String source,
    boolean exists,
    Set<String> relations,
    Set<Routine> functions,
    boolean floor) {

  private static final Pattern CREATE =
      Pattern.compile(
          "create (?:(?:\\w+ )?(?:table|index|sequence) if not exists |or replace trigger"
              + " \")(\\w+)");
  private static final Pattern DROP = Pattern.compile("drop (?:table|index) if exists (\\w+)");
  private static final Pattern FUNCTION =
      Pattern.compile(
          "create or replace (?:function|procedure) (\\w+).*?\\$\\$(.*)\\$\\$", Pattern.DOTALL);

  private static final String OBJECTS =
      """
      with n as (select oid, nspname from pg_namespace where nspname = :schema)
      select 'schema', nspname::text, '' from n
      union all select 'relation', relname, '' from pg_class, n
        where relnamespace = n.oid and starts_with(relname, 'synod_')
      union all select 'relation', tgname, '' from pg_trigger, pg_class c, n
        where tgrelid = c.oid and relnamespace = n.oid and starts_with(tgname, 'synod_')
      union all select 'function', proname, replace(prosrc, '"' || nspname || '".', '')
        from pg_proc, n where pronamespace = n.oid and starts_with(proname, 'synod_')
      union all select 'unbound', proname, '' from pg_proc, n
        where pronamespace = n.oid and starts_with(proname, 'synod_')
          and prosrc ~ '[ (]synod_' and nspname is distinct from current_schema()
      """;

  /** A function of the store. */
  record Routine(String name, String body) {}

  /**
   * Reads the catalog. A function that would look for its tables in another schema counts as
   * missing.
   *
   * @param statement qualifies names with the schema
   */
  static Catalog read(Statement statement, Schema schema, String source) throws SQLException {
    String name = schema.name().map(given -> "'" + given + "'").orElse("current_schema()");
    boolean exists = false;
    Set<String> relations = new HashSet<>();
    Set<Routine> functions = new HashSet<>();
    Set<String> unbound = new HashSet<>();
    try (ResultSet rows = statement.executeQuery(OBJECTS.replace(":schema", name))) {
      while (rows.next()) {
        switch (rows.getString(1)) {
          case "schema" -> exists = true;
          case "relation" -> relations.add(rows.getString(2));
          case "function" -> functions.add(new Routine(rows.getString(2), rows.getString(3)));
          default -> unbound.add(rows.getString(2));
        }
      }
    }
    functions.removeIf(function -> unbound.contains(function.name()));
    boolean floor =
        source.contains("synod_floor") && relations.contains("synod_floor") && hasFloor(statement);
    return new Catalog(schema, source, exists, relations, functions, floor);
  }

  private static boolean hasFloor(Statement statement) throws SQLException {
    try (ResultSet row = statement.executeQuery("select 1 from synod_floor")) {
      return row.next();
    }
  }

  /**
   * Rejects functions that would use the tables of the connection's default schema.
   *
   * @param routine a function that names a table
   * @param migration the file that creates it
   */
  static boolean check(Connection connection, Schema schema, String routine, String migration)
      throws SQLException {
    try (Statement statement = connection.createStatement()) {
      Set<Routine> bound = read(statement, schema, "").functions();
      if (bound.stream().noneMatch(function -> function.name().equals(routine))) {
        throw new SQLException(
            "the functions in schema %s depend on search_path; run the migration %s in that schema"
                .formatted(schema.name().orElseThrow(), migration),
            "42000");
      }
      return true;
    }
  }

  /**
   * Returns the statements that bring the schema up to date. A statement whose effect cannot be
   * looked up runs whenever any other has to.
   */
  List<String> pending() {
    List<String> script = SchemaScript.statements(source);
    if (script.stream().noneMatch(sql -> isNeeded(sql).orElse(false))) {
      return List.of();
    }
    Stream<String> creation =
        schema
            .name()
            .filter(name -> !exists)
            .map(name -> "create schema \"" + name + "\"")
            .stream();
    return Stream.concat(creation, script.stream().filter(sql -> isNeeded(sql).orElse(true)))
        .toList();
  }

  private Optional<Boolean> isNeeded(String sql) {
    Matcher create = CREATE.matcher(sql);
    if (create.lookingAt()) {
      return Optional.of(!relations.contains(create.group(1)));
    }
    Matcher drop = DROP.matcher(sql);
    if (drop.lookingAt()) {
      return Optional.of(relations.contains(drop.group(1)));
    }
    Matcher function = FUNCTION.matcher(sql);
    if (function.lookingAt()) {
      return Optional.of(!functions.contains(new Routine(function.group(1), function.group(2))));
    }
    return sql.startsWith("insert into synod_floor") ? Optional.of(!floor) : Optional.empty();
  }
}
