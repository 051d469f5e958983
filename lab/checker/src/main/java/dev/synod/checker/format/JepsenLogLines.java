package dev.synod.checker.format;

import java.util.List;

/**
 * The lines with operations in what Jepsen prints: {@code PROCESS :TYPE :F VALUE}, alone in {@code
 * history.txt}, behind the name of the logger on the console and in {@code jepsen.log}.
 */
final class JepsenLogLines {

  private static final String PACKAGE = "jepsen.";
  private static final List<String> LOGGERS = List.of("util", "print");
  private static final List<String> TYPES = List.of(":invoke", ":ok", ":fail", ":info");

  private JepsenLogLines() {}

  /** Whether a text with this beginning is a log of Jepsen. */
  static boolean isOne(String text) {
    int end = text.indexOf('\n');
    String first = end < 0 ? text : text.substring(0, end);
    return operation(first) >= 0
        || text.contains("jepsen.core: ")
        || text.contains("jepsen.util - ")
        || text.contains(" - jepsen.");
  }

  /**
   * Where the operation begins in a line; negative if there is none. Behind the logger may stand
   * what a fork of Jepsen puts in front of an operation.
   */
  static int operation(String line) {
    int logger = line.indexOf(PACKAGE);
    if (logger >= 0) {
      for (String name : LOGGERS) {
        if (line.startsWith(name, logger + PACKAGE.length())) {
          return process(line, logger + PACKAGE.length() + name.length());
        }
      }
    }
    return !line.isEmpty()
            && (line.charAt(0) == ':' || Character.isDigit(line.charAt(0)))
            && process(line, 0) == 0
        ? 0
        : -1;
  }

  /** Where the word in front of the first type begins; negative if there is no type. */
  private static int process(String line, int from) {
    for (int type = line.indexOf(':', from); type >= 0; type = line.indexOf(':', type + 1)) {
      if (!isType(line, type)) {
        continue;
      }
      int end = type;
      while (end > from && Character.isWhitespace(line.charAt(end - 1))) {
        end--;
      }
      int start = end;
      while (start > from && !Character.isWhitespace(line.charAt(start - 1))) {
        start--;
      }
      if (end < type && start < end) {
        return start;
      }
    }
    return -1;
  }

  private static boolean isType(String line, int at) {
    for (String type : TYPES) {
      if (line.startsWith(type, at)) {
        int end = at + type.length();
        return end == line.length() || Character.isWhitespace(line.charAt(end));
      }
    }
    return false;
  }
}
