package dev.synod.cli.findings;

import dev.synod.deployment.text.Escape;
import dev.synod.design.architecture.Formatting;
import java.util.List;
import java.util.function.Function;

/** A comment for a pull request, in Markdown. It omits the last items if it gets too long. */
public final class Comment {

  /** GitHub rejects a comment of more than 65,536 characters. */
  private static final int MOST_CHARACTERS = 60_000;

  private final StringBuilder text = new StringBuilder();
  private int omitted;

  public Comment(String title, String summary) {
    text.append("## ").append(title).append("\n\n").append(summary).append('\n');
  }

  /** Returns a list item with a name and a text, both of which are escaped. */
  public static String item(String name, String text) {
    return "- " + Escape.code(name) + ": " + Escape.markdown(text) + "\n";
  }

  /** Adds a section, unless it has no items. */
  public <T> void section(String heading, List<T> items, Function<T, String> writer) {
    if (!items.isEmpty() && omitted == 0) {
      text.append("\n### ").append(heading).append("\n\n");
    }
    for (T item : items) {
      String written = omitted == 0 ? writer.apply(item) : "";
      if (omitted > 0 || text.length() + written.length() > MOST_CHARACTERS) {
        omitted++;
      } else {
        text.append(written);
      }
    }
  }

  public String text() {
    return omitted == 0
        ? text.toString()
        : text
            + "\nThis comment is too short for "
            + Formatting.count(omitted, "more item")
            + ". The other formats are complete.\n";
  }
}
