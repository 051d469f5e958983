package dev.synod.junit.hunt.result;

import dev.synod.core.api.Internal;
import java.io.Serializable;
import java.util.List;

/**
 * A change that a request of a failed run has made or attempted, without its values.
 *
 * @param table in lower case; empty for a call
 * @param spelling the table as the statement names it
 * @param columns those to which an insert gives values
 * @param transaction a number that is equal for the statements of one transaction
 * @param stack the project's frames, the outermost first; that of a proxy has no line
 * @param reads the request's earlier queries that returned the row, or that searched the table of
 *     an insert
 */
@Internal
public record Write(
    String thread,
    Kind kind,
    String table,
    String spelling,
    List<String> columns,
    int transaction,
    List<Place> stack,
    List<Read> reads)
    implements Serializable {

  /** The way in which data changes. */
  public enum Kind {
    INSERT,
    UPDATE,
    /** An update that computes a value from the present one. */
    INCREMENT,
    DELETE,
    /** A call of another system. */
    CALL
  }

  /**
   * A query.
   *
   * @param table the first of its tables
   */
  public record Read(String table, boolean locks, List<Place> stack) implements Serializable {}
}
