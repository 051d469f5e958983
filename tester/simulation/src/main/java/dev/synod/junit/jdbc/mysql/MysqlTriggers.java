package dev.synod.junit.jdbc.mysql;

import dev.synod.junit.jdbc.driver.UncontrolledException;
import dev.synod.junit.jdbc.server.Control;
import dev.synod.junit.jdbc.server.Session;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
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

  private static final String OF_OTHER_ACCOUNTS =
      """
      select trigger_name from information_schema.triggers
      where trigger_schema = database()
        and cast(definer as binary) <> cast(current_user() as binary)
      """;

  private static final String CREATE_JOURNAL =
      """
      create table synod_simulation (place int primary key, table_name text, trigger_name text,
        modes text, definition longtext) character set utf8mb4
      """;

  private static final String HAS_JOURNAL =
      """
      select 1 from information_schema.tables
      where table_schema = database() and table_name = 'synod_simulation'
      """;

  private record Trigger(String name, String modes, String definition) {}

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
    String journal = "select table_name, trigger_name, modes, definition from " + JOURNAL;
    for (List<String> row : control.rows(journal + " order by place")) {
      if (marked.test(row.get(0)) && !of(row.get(0)).contains(row.get(1))) {
        create(new Trigger(row.get(1), row.get(2), row.get(3)));
      }
    }
    control.execute("drop table " + JOURNAL);
    triggers = control.rows(INSERT_TRIGGERS);
  }

  /** Creates the journal table if there are triggers to drop, and checks that each can return. */
  public void open() throws SQLException {
    if (triggers.isEmpty()) {
      return;
    }
    control.execute(CREATE_JOURNAL);
    List<String> foreign = control.column(OF_OTHER_ACCOUNTS);
    for (List<String> trigger : triggers) {
      if (foreign.contains(trigger.getLast())) {
        requireDefiner(trigger.getLast());
      }
    }
  }

  /**
   * Tries the definer of a trigger on the journal table. A user may drop the trigger of another
   * account, but needs further privileges, which differ by server and version, to create it again.
   */
  private void requireDefiner(String trigger) throws SQLException {
    String definer =
        MysqlCatalog.definerClause(MysqlCatalog.showCreate(control, "trigger", trigger).get(2));
    try {
      control.execute(
          "create%s trigger %s before update on %2$s for each row do 0"
              .formatted(definer, JOURNAL));
    } catch (SQLException failure) {
      throw new UncontrolledException(
          ("A reset of the data drops the trigger %s and creates it again, but the database user"
                  + " cannot create a trigger with%s. The trigger has not been dropped. Connect as"
                  + " that account, or create the trigger as the user of the test")
              .formatted(trigger, definer),
          failure);
    }
    control.execute("drop trigger " + JOURNAL);
  }

  /** Returns the names of a table's insert triggers, in the order in which they fire. */
  List<String> of(String table) {
    return triggers.stream().filter(row -> row.get(0).equals(table)).map(List::getLast).toList();
  }

  /** Does work while the triggers of a table are dropped, and then recreates them. */
  public void without(String table, Session.Action work) throws SQLException {
    List<Trigger> dropped = new ArrayList<>();
    try {
      // With the last one dropped first, the order is right wherever a kill interrupts this.
      for (String name : of(table).reversed()) {
        List<String> row = control.rows("show create trigger " + MysqlData.quote(name)).getFirst();
        Trigger trigger = new Trigger(name, row.get(1), row.get(2));
        control.update(
            "insert into " + JOURNAL + " values (?, ?, ?, ?, ?)",
            triggers.indexOf(List.of(table, name)),
            table,
            name,
            trigger.modes(),
            trigger.definition());
        control.execute("drop trigger " + MysqlData.quote(name));
        dropped.addFirst(trigger);
      }
      work.run();
    } finally {
      for (Trigger trigger : dropped) {
        create(trigger);
      }
      if (!of(table).isEmpty()) {
        control.update("delete from " + JOURNAL + " where table_name = ?", table);
      }
    }
  }

  private void create(Trigger trigger) throws SQLException {
    control.execute("set sql_mode = '" + trigger.modes() + "'");
    control.execute(trigger.definition());
    control.execute("set sql_mode = '" + MysqlData.MODES + "'");
  }

  /** Drops the journal, unless it has a trigger that could not be recreated. */
  public void close() throws SQLException {
    if (!control.rows(HAS_JOURNAL).isEmpty()
        && control.rows("select 1 from " + JOURNAL).isEmpty()) {
      control.execute("drop table " + JOURNAL);
    }
  }
}
