package dev.synod.cli.mcp;

import dev.synod.design.document.Resources;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The pages of the manual that assistants can read. They are the pages in the tables of the index,
 * {@code docs/README.md}, except for the reference and the internals.
 */
final class Manual {

  /**
   * A row of the index.
   *
   * @param part the heading above the row
   * @param path the file, relative to the index
   * @param description the row's description of the page
   */
  record Page(String part, String path, String description) {

    /** The name of the file without its directory and extension, so a page can move. */
    String topic() {
      return path.substring(path.lastIndexOf('/') + 1, path.length() - ".md".length());
    }
  }

  /** The only page of the reference that is a topic. */
  static final Page REQUIREMENTS =
      new Page(
          "Reference",
          "reference/requirements.md",
          "Reference for the requirements file, with an example.");

  private static final Pattern ROW =
      Pattern.compile(
          "\\| \\[([^\\]]+)\\]\\(((?!reference/|internals/)[\\w-]+/[\\w-]+\\.md)\\) \\| (.+) \\|");
  private static final Pattern LINK =
      Pattern.compile("\\[([^\\]]+)\\]\\((?!https?:)([\\w./-]*)[^)]*\\)");

  private final List<Page> pages = new ArrayList<>();

  Manual() {
    String part = "";
    for (String line : file("README.md").lines().toList()) {
      Matcher row = ROW.matcher(line);
      if (line.startsWith("## ")) {
        part = line.substring("## ".length());
      } else if (row.matches()) {
        pages.add(new Page(part, row.group(2), row.group(1) + ". " + row.group(3) + "."));
      }
    }
    pages.add(REQUIREMENTS);
  }

  /** The pages in the order of the index. */
  List<Page> pages() {
    return List.copyOf(pages);
  }

  /** A client has no files, so a link to another guide names its topic, and others become text. */
  String text(Page page) {
    return LINK.matcher(file(page.path()))
        .replaceAll(link ->
            target(page, link).map(other -> "$1 (guide `" + other.topic() + "`)").orElse("$1"));
  }

  private Optional<Page> target(Page from, MatchResult link) {
    String path = URI.create(from.path()).resolve(link.group(2)).getPath();
    return pages.stream().filter(page -> page.path().equals(path)).findFirst();
  }

  private static String file(String path) {
    return Resources.text(Manual.class, "manual/" + path);
  }
}
