package dev.synod.junit.jdbc;

import dev.synod.junit.jdbc.statement.Sql;
import dev.synod.patterns.host.SimulationHook.Polled;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Recognizes the statements with which Synod's libraries implement their calls. */
final class LibrarySql {

  private static final String PREFIX = "synod_";
  private static final List<String> CONDUITS =
      List.of(
          "dev.synod.junit.jdbc.",
          "dev.synod.junit.run.",
          "java.",
          "jdk.",
          "com.sun.proxy.",
          "org.springframework.");
  private static final List<String> LIBRARIES =
      List.of("dev.synod.stores.", "dev.synod.patterns.", "dev.synod.spring.");

  private LibrarySql() {}

  /** Returns whether a statement names a table or a routine of Synod. */
  static boolean namesStore(Sql sql) {
    return sql.names().stream().anyMatch(LibrarySql::isTable);
  }

  /**
   * Returns whether a library may have written a statement. Libraries also pass on the statements
   * of handlers, so the sender alone does not tell.
   *
   * @param tables the tables that the statement uses
   */
  static boolean isPossible(Sql sql, Set<String> tables) {
    return namesStore(sql) || (tables.isEmpty() && !sql.locksSession());
  }

  /** Returns whether the code that is calling the driver belongs to a library. */
  static boolean isCalling() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .map(StackWalker.StackFrame::getClassName)
                .filter(name -> CONDUITS.stream().noneMatch(name::startsWith))
                .limit(1)
                .anyMatch(name -> LIBRARIES.stream().anyMatch(name::startsWith)));
  }

  /** Returns whether a name is that of a table or a routine of Synod. */
  static boolean isTable(String name) {
    return name.regionMatches(true, 0, PREFIX, 0, PREFIX.length());
  }

  /** Returns the data that a statement which names a store concerns. */
  static Polled dataOf(Sql sql) {
    return sql.names().stream().anyMatch(name -> isTable(name) && name.contains("task"))
        ? Polled.TASKS
        : Polled.ENTRIES;
  }

  /** Returns whether a statement may write although it begins otherwise, as within a SET. */
  static boolean hidesWrite(Sql sql) {
    return Stream.of("insert", "update", "merge", "delete").anyMatch(sql::mentions);
  }
}
