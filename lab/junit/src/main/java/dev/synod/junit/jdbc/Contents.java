package dev.synod.junit.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * The fingerprint of each table of an original database. A set-up that connects by itself cannot be
 * redirected or told from another client, but its effect can be reported.
 */
record Contents(Map<String, String> tables) {

  private static final int NAMED_TABLES = 5;

  static Contents of(DataSource original) throws SQLException {
    return Source.inspect(original, Contents::read);
  }

  private static Contents read(Control control) throws SQLException {
    Connection connection = control.connection();
    boolean autoCommit = connection.getAutoCommit();
    // Within a serializable transaction, MySQL would lock the rows.
    connection.setAutoCommit(true);
    try {
      Map<String, String> tables = new HashMap<>();
      for (String table : Product.of(connection).tables(control)) {
        tables.put(table, fingerprint(control, table));
      }
      return new Contents(tables);
    } finally {
      connection.setAutoCommit(autoCommit);
    }
  }

  private static String fingerprint(Control control, String table) {
    try {
      return Fingerprint.of(control, "select * from " + table, List.of());
    } catch (SQLException droppedOrDenied) {
      return "";
    }
  }

  /** Returns a caveat if the database has changed since. */
  Optional<String> changes(DataSource original) throws SQLException {
    Map<String, String> now = of(original).tables;
    List<String> changed =
        Stream.concat(tables.keySet().stream(), now.keySet().stream())
            .filter(table -> !Objects.equals(tables.get(table), now.get(table)))
            .distinct()
            .sorted()
            .limit(NAMED_TABLES)
            .toList();
    return changed.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ("permanent changes to the original database during the test, including %s, which the"
                    + " clone lacks. They come from another client, or from code that connects"
                    + " without a DataSource bean or the one given to the set-up")
                .formatted(String.join(", ", changed)));
  }
}
