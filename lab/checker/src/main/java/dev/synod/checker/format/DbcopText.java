package dev.synod.checker.format;

import dev.synod.core.history.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text of dbcop: transactions such as {@code [x:=1 y==2 z==?]}, with an exclamation mark behind
 * those that did not commit, and hyphens between sessions.
 */
final class DbcopText {

  private static final Pattern BLANK = Pattern.compile("\\s*(?://.*)?");
  private static final Pattern NEW_SESSION = Pattern.compile("\\s*-+\\s*");
  private static final Pattern BEGIN = Pattern.compile("\\s*\\[\\s*");
  private static final Pattern EVENT =
      Pattern.compile("([\\p{L}\\p{N}_]+)(:=|==)(\\d+|\\?)(?=[\\s\\]])\\s*");
  private static final Pattern END = Pattern.compile("\\](!?)\\s*");

  private static final String EXPECTED =
      "a transaction such as [x:=1 y==2 z==?], \"---\" or \"//\"";

  private final Lines lines;
  private final DbcopTransactions transactions;
  private String line = "";

  DbcopText(Lines lines, Sink sink) {
    this.lines = lines;
    this.transactions = new DbcopTransactions(lines.file(), sink);
  }

  void read() throws IOException {
    int session = 0;
    for (String next = lines.next(); next != null; next = lines.next()) {
      line = next;
      if (NEW_SESSION.matcher(line).matches()) {
        session++;
      } else if (!BLANK.matcher(line).matches()) {
        readTransactions(session);
      }
    }
    transactions.end();
  }

  private void readTransactions(int session) {
    int index = 0;
    while (index < line.length()) {
      Position at = lines.position(index);
      List<Access> events = new ArrayList<>();
      index = match(BEGIN, index, EXPECTED).end();
      while (index == line.length() || line.charAt(index) != ']') {
        Matcher event = match(EVENT, index, "x:=1, x==1, x==? or ']'");
        events.add(event(event, index));
        index = event.end();
      }
      Matcher end = match(END, index, "']'");
      transactions.add(session, end.group(1).isEmpty(), events, at);
      index = end.end();
    }
  }

  private Matcher match(Pattern pattern, int index, String expected) {
    Matcher matcher = pattern.matcher(line).region(index, line.length());
    if (!matcher.lookingAt()) {
      throw lines.error(
          index,
          index == line.length() ? "the end of the line" : '"' + line.substring(index) + '"',
          expected);
    }
    return matcher;
  }

  private Access event(Matcher event, int index) {
    String version = event.group(3);
    boolean write = event.group(2).equals(":=");
    if (write && version.equals("?")) {
      throw lines.error(index, event.group().strip(), "a version to write");
    }
    Value value = version.equals("?") ? Value.NIL : Value.of(lines.integer(version, index));
    return new Access(write, event.group(1), value, lines.position(index));
  }
}
