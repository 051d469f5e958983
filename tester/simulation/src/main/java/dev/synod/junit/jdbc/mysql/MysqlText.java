package dev.synod.junit.jdbc.mysql;

import dev.synod.core.sql.Tokens;
import java.util.List;
import java.util.stream.IntStream;

/** SQL text with the {@code sql_mode} that decides where its strings end. */
record MysqlText(String sql, String modes) {

  private static final String NO_ESCAPES = "NO_BACKSLASH_ESCAPES";

  /** Returns text that the server has generated, which has escapes in every SQL mode. */
  static MysqlText generated(String sql) {
    return new MysqlText(sql, "");
  }

  /**
   * Returns each way in which the server could read a statement. The wrong mode almost always
   * leaves a backslash or a quote outside the strings, which is a syntax error.
   */
  static List<MysqlText> inUnknownMode(String sql) {
    MysqlText withEscapes = new MysqlText(sql, "");
    if (!sql.contains("\\'") && !sql.contains("\\\"")) {
      return List.of(withEscapes);
    }
    List<MysqlText> both = List.of(withEscapes, new MysqlText(sql, NO_ESCAPES));
    List<MysqlText> valid = both.stream().filter(MysqlText::hasValidStrings).toList();
    return valid.isEmpty() ? both : valid;
  }

  private boolean hasValidStrings() {
    Tokens tokens = tokens();
    return IntStream.range(0, tokens.size()).noneMatch(at -> tokens.at(at).matches("['\"\\\\]"));
  }

  Tokens tokens() {
    return new Tokens(
        sql,
        modes.contains(NO_ESCAPES)
            ? Tokens.Syntax.MYSQL_NAMES_WITHOUT_ESCAPES
            : Tokens.Syntax.MYSQL_NAMES);
  }
}
