package dev.synod.junit.jdbc.mysql;

import dev.synod.junit.jdbc.server.Control;
import dev.synod.junit.jdbc.server.Product;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads foreign keys from InnoDB's dictionary. Unlike the rest of the information schema, the
 * dictionary includes the databases in which the user has no privilege.
 */
final class InnodbDictionary {

  private static final int PRIVILEGE_MISSING = 1227;

  /** Matches a character that the name of a file or directory has as its hexadecimal code. */
  private static final Pattern ESCAPED = Pattern.compile("@([0-9a-f]{4})");

  private InnodbDictionary() {}

  /**
   * Returns the tables of other databases that a write to the current database cascades to, or
   * nothing if the server requires the PROCESS privilege and the user lacks it.
   */
  static Optional<List<String>> findCascades(Control database) throws SQLException {
    boolean mariadb = Product.isMariadb(database);
    String views = "information_schema." + (mariadb ? "innodb_sys_" : "innodb_");
    try {
      // The four lowest bits of the type stand for CASCADE and SET NULL, on delete and on update.
      List<List<String>> keys =
          database.rows("select for_name, ref_name from " + views + "foreign where type & 15 <> 0");
      Predicate<String> isOwn = ownTables(database, mariadb);
      return Optional.of(
          keys.stream()
              .filter(key -> !isOwn.test(key.get(0)) && isOwn.test(key.get(1)))
              .map(key -> unescape(key.get(0).replace('/', '.')))
              .toList());
    } catch (SQLException failure) {
      if (failure.getErrorCode() != PRIVILEGE_MISSING) {
        throw failure;
      }
      return Optional.empty();
    }
  }

  /** Returns a test for whether a table of a foreign key is in the current database. */
  private static Predicate<String> ownTables(Control database, boolean mariadb)
      throws SQLException {
    boolean ignoresCase = !database.value("select @@lower_case_table_names").equals("0");
    String name = ignoresCase ? "lower(database())" : "database()";
    // MariaDB names a table of a foreign key by its path, and MySQL by the unescaped names.
    String directory = "convert(cast(convert(" + name + " using filename) as binary) using ascii)";
    String prefix = database.value("select " + (mariadb ? directory : name)) + "/";
    return table -> table.regionMatches(ignoresCase, 0, prefix, 0, prefix.length());
  }

  private static String unescape(String path) {
    return ESCAPED
        .matcher(path)
        .replaceAll(code ->
            Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
  }
}
