package dev.synod.core.evidence;

import java.util.List;

/**
 * An excerpt of what a third-party library logged in one run.
 *
 * @param errors the first occurrence of each error, since an early error often explains a later
 *     violation; limited to the first few
 * @param last the last lines, including errors
 * @param lines the total number of lines
 */
public record LibraryLog(List<Line> errors, List<Line> last, long lines) {

  /** The log of a run in which nothing was logged. */
  public static final LibraryLog EMPTY = new LibraryLog(List.of(), List.of(), 0);

  public LibraryLog {
    errors = List.copyOf(errors);
    last = List.copyOf(last);
  }

  /**
   * One log message.
   *
   * @param atNanos the virtual time
   * @param node the number of the node that logged it
   * @param message the text, followed by the exception and its origin, if there is one
   */
  public record Line(long atNanos, int node, System.Logger.Level level, String message) {

    /** Returns the time, node and level, such as {@code 1520 ms n2 INFO}. */
    public String head() {
      return atNanos / 1_000_000 + " ms n" + node + " " + level;
    }
  }
}
