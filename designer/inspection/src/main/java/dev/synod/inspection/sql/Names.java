package dev.synod.inspection.sql;

import dev.synod.inspection.sql.Check.Judgement;
import java.util.List;
import java.util.stream.Collectors;

/** Judges lists of names that should be empty. One cause can concern thousands. */
public final class Names {

  private static final int SHOWN = 5;

  private Names() {}

  /** Finds trouble if there is any row, which its column {@code name} names. */
  public static Judgement none(List<Row> rows, String good) {
    return Judgement.of(!rows.isEmpty(), rows.isEmpty() ? good : list(rows));
  }

  /** The first names, and how many more there are. */
  public static String list(List<Row> rows) {
    String first =
        rows.stream().limit(SHOWN).map(row -> row.text("name")).collect(Collectors.joining(", "));
    return rows.size() > SHOWN ? "%s and %,d more".formatted(first, rows.size() - SHOWN) : first;
  }
}
