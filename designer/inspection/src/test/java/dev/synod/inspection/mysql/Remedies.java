package dev.synod.inspection.mysql;

import dev.synod.fixtures.MysqlServer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Does what a finding tells the operator to do. */
public final class Remedies {

  private Remedies() {}

  /** Runs the statements in the text of a remedy, of which there must be at least one. */
  public static void follow(MysqlServer server, String remedy) {
    String[] statements =
        Pattern.compile("\\b(SET|START|STOP|INSTALL|ALTER|KILL) [^;]+(?=;)")
            .matcher(remedy)
            .results()
            .map(MatchResult::group)
            .toArray(String[]::new);
    if (statements.length == 0) {
      throw new AssertionError("no statement in: " + remedy);
    }
    server.execute("shop", statements);
  }
}
