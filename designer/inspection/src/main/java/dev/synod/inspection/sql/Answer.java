package dev.synod.inspection.sql;

import dev.synod.inspection.server.InspectionException;
import java.util.List;

/** The outcome of a query. */
public sealed interface Answer {

  /** It was answered. */
  record Rows(List<Row> rows) implements Answer {
    public Rows {
      rows = List.copyOf(rows);
    }
  }

  /** The query failed; the reason has one line. */
  record Unknown(String reason) implements Answer {}

  /**
   * The rows.
   *
   * @throws InspectionException if there are none because the query failed
   */
  default List<Row> orThrow() {
    return switch (this) {
      case Rows(List<Row> rows) -> rows;
      case Unknown(String reason) -> throw new InspectionException(reason);
    };
  }
}
