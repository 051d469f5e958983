package dev.synod.junit.jdbc.mysql;

import dev.synod.junit.jdbc.driver.UncontrolledException;
import dev.synod.junit.jdbc.server.Control;
import dev.synod.junit.jdbc.server.Session;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Drops the triggers of a MySQL or MariaDB table while its rows are restored, and recreates them
 * afterward, so that they do not fire during a reset. This applies to insert triggers, and to the
 * delete triggers of a system-versioned table, which cannot be truncated.
 *
 * <p>A trigger cannot be disabled, and dropping one is not transactional. For as long as a trigger
 * is dropped, its definition is therefore in a journal table, from which the next simulation
 * recreates it if the JVM is killed.
 */
public final class MysqlTriggers {

  /** The name of the table that holds the definitions of the dropped triggers. */
  public static final String JOURNAL = "synod_simulation";

  private static final String INSERT_TRIGGERS =
      """
      select event_object_table, trigger_name from information_schema.triggers
      where trigger_schema = database() and (event_manipulation = 'INSERT'
        or (event_manipulation = 'DELETE' and event_object_table in (
          select table_name from information_schema.tables
          where table_schema = database() and table_type = 'SYSTEM VERSIONED')))
      order by action_order, trigger_name
      """;

  private static final String CREATE_JOURNAL =
      """
      create table synod_simulation (place int primary key, table_name text, trigger_name text,
        modes text, definition longtext, collation_name text) character set utf8mb4
      """;

  private static final String HAS_JOURNAL =
      """
      select 1 from information_schema.tables
      where table_schema = database() and table_name = 'synod_simulation'
      """;

  private static final int UNKNOWN_COLUMN = 1054;
  private static final int BINARY_LOG_NEEDS_SUPER = 1419;

  /** A trigger, with the SQL mode and the collation of the session that created the trigger. */
  private record Trigger(String name, String modes, String definition, String collation) {}

  private final Control control;
  private List<List<String>> triggers = List.of();

  public MysqlTriggers(Control control) {
    this.control = control;
  }

  /**
   * Recreates the triggers that an earlier simulation dropped, and reads which ones exist.
   *
   * @param marked whether a table still has the marker of that simulation, and so has not been
   *     recreated
   */
  public void repair(Predicate<String> marked) throws SQLException {
    triggers = control.rows(INSERT_TRIGGERS);
    if (control.rows(HAS_JOURNAL).isEmpty()) {
      return;
    }
    for (List<String> row : control.rows("select * from " + JOURNAL + " order by place")) {
      if (marked.test(row.get(1)) && !of(row.get(1)).contains(row.get(2))) {
        // The journal of an earlier release has no column for the collation.
        String collation = row.size() > 5 ? row.get(5) : sessionCollation();
        create(new Trigger(row.get(2), row.get(3), row.get(4), collation));
      }
    }
    control.execute("drop table " + JOURNAL);
    triggers = control.rows(INSERT_TRIGGERS);
  }

  /**
   * Creates the journal table if there are triggers, and rejects any that it could not recreate.
   */
  public void open() throws SQLException {
    if (triggers.isEmpty()) {
      return;
    }
    control.execute(CREATE_JOURNAL);
    Set<String> definers = new HashSet<>();
    for (List<String> row : triggers) {
      String trigger = row.getLast();
      ProgramSource source = ProgramSource.read(control, "trigger", trigger);
      requireColumns(row.getFirst(), trigger, source);
      requireSameStrings(trigger, source);
      String definer = MysqlCatalog.definerClause(source.statement());
      if (definers.add(definer)) {
        requireDefiner(definer, trigger);
      }
    }
  }

  /** Rejects a trigger that has outlived a column of its table, as the server would. */
  private void requireColumns(String table, String trigger, ProgramSource source)
      throws SQLException {
    for (String column : MysqlNames.rowColumns(source.withoutDefiner())) {
      try {
        control.rows(
            "select " + MysqlData.quote(column) + " from " + MysqlData.quote(table) + " limit 0");
      } catch (SQLException failure) {
        if (failure.getErrorCode() != UNKNOWN_COLUMN) {
          throw failure;
        }
        String reason = "the table " + table + " has no column " + column;
        throw new UncontrolledException(
            refusal(trigger, reason, "Correct or drop the trigger"), failure);
      }
    }
  }

  /** Rejects a trigger whose strings would compare differently, or get other bytes. */
  private void requireSameStrings(String trigger, ProgramSource source) throws SQLException {
    if (source.losesDatabaseCollation(control)) {
      String reason =
          "its database collation would change from "
              + source.databaseCollation()
              + " to the present one, which can affect its strings";
      throw new UncontrolledException(
          refusal(trigger, reason, "To accept that, drop and create the trigger yourself"));
    }
    if (source.dependsOnClientCharacterSet()) {
      String reason = "its strings would change from " + source.clientCharacterSet() + " to UTF-8";
      throw new UncontrolledException(
          refusal(
              trigger, reason, "Create the trigger again with the client character set utf8mb4"));
    }
  }

  /**
   * Tries a definer on the journal table. A user who may drop a trigger can need further
   * privileges, which differ by server and version, to create the trigger again.
   */
  private void requireDefiner(String definer, String trigger) throws SQLException {
    try {
      control.execute(
          "create%s trigger %s before update on %2$s for each row do 0"
              .formatted(definer, JOURNAL));
    } catch (SQLException failure) {
      String remedy =
          failure.getErrorCode() == BINARY_LOG_NEEDS_SUPER
              ? "Connect as an administrator, or set log_bin_trust_function_creators on the server"
              : "Connect as that account, or create the trigger as the user of the test";
      throw new UncontrolledException(
          refusal(trigger, "the database user cannot create a trigger with" + definer, remedy),
          failure);
    }
    control.execute("drop trigger " + JOURNAL);
  }

  private static String refusal(String trigger, String reason, String remedy) {
    return ("A reset of the data drops the trigger %s and creates it again, but %s. The trigger has"
            + " not been dropped. %s. If you recreate the trigger, and the table has others with"
            + " the same timing (BEFORE or AFTER) and event, use PRECEDES or FOLLOWS, because a new"
            + " trigger otherwise fires last")
        .formatted(trigger, reason, remedy);
  }

  /** Returns the names of a table's insert triggers, in the order in which they fire. */
  List<String> of(String table) {
    return triggers.stream().filter(row -> row.get(0).equals(table)).map(List::getLast).toList();
  }

  /** Does work while the triggers of a table are dropped, and then recreates them. */
  public void without(String table, Session.Action work) throws SQLException {
    SequencedMap<String, ProgramSource> dropped = new LinkedHashMap<>();
    try {
      // With the last one dropped first, the order is right wherever a kill interrupts this.
      for (String name : of(table).reversed()) {
        ProgramSource source = ProgramSource.read(control, "trigger", name);
        control.update(
            "insert into " + JOURNAL + " values (?, ?, ?, ?, ?, ?)",
            triggers.indexOf(List.of(table, name)),
            table,
            name,
            source.modes(),
            source.statement(),
            source.connectionCollation());
        control.execute("drop trigger " + MysqlData.quote(name));
        dropped.putFirst(name, source);
      }
      work.run();
    } finally {
      for (Map.Entry<String, ProgramSource> each : dropped.entrySet()) {
        ProgramSource source = each.getValue();
        var trigger =
            new Trigger(
                each.getKey(), source.modes(), source.statement(), source.connectionCollation());
        source.withDatabaseCollation(control, () -> create(trigger));
      }
      if (!of(table).isEmpty()) {
        control.update("delete from " + JOURNAL + " where table_name = ?", table);
      }
    }
  }

  private void create(Trigger trigger) throws SQLException {
    String settings = "set sql_mode = ?, collation_connection = ?";
    String collation = sessionCollation();
    control.update(settings, trigger.modes(), trigger.collation());
    try {
      control.execute(trigger.definition());
    } catch (SQLException failure) {
      throw new UncontrolledException(
          ("The trigger %s was dropped for a reset of the data, and cannot be created again. The"
                  + " table %s has the definitions of the dropped triggers")
              .formatted(trigger.name(), JOURNAL),
          failure);
    } finally {
      control.update(settings, MysqlData.MODES, collation);
    }
  }

  private String sessionCollation() throws SQLException {
    return control.value("select @@collation_connection");
  }

  /** Drops the journal, unless it has a trigger that could not be recreated. */
  public void close() throws SQLException {
    if (!control.rows(HAS_JOURNAL).isEmpty()
        && control.rows("select 1 from " + JOURNAL).isEmpty()) {
      control.execute("drop table " + JOURNAL);
    }
  }
}
