package dev.synod.mcp;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The text between two headings of a guide, or a part of that text if it is long.
 *
 * @param anchor the anchor of the heading, followed by a number if an earlier section has it too
 * @param headings the title of the page, the enclosing headings, and the section's own
 * @param isReference whether the page lists keys or options, as opposed to explaining them
 */
record Section(
    String topic, String anchor, List<String> headings, String text, boolean isReference) {

  /** In characters. Eight matches together are then no longer than a page. */
  private static final int MAX_LENGTH = 3_500;

  private static final String FENCE = "```";

  /** Returns the anchor that GitHub gives a heading. */
  static String anchorOf(String heading) {
    return heading.strip().toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
  }

  /** Divides a page, which begins with its title. */
  static List<Section> split(String topic, String page, boolean isReference) {
    List<Section> sections = new ArrayList<>();
    NavigableMap<Integer, String> headings = new TreeMap<>();
    NavigableMap<String, Integer> uses = new TreeMap<>();
    for (String section : splitOutsideCode(page, "(?m)^(?=#+ )")) {
      String[] fields = section.split("\n", 2);
      int level = fields[0].indexOf(' ');
      headings.tailMap(level, true).clear();
      headings.put(level, fields[0].substring(level + 1).strip());
      String anchor = anchorOf(fields[0].substring(level + 1));
      List<String> blocks =
          splitOutsideCode(section.substring(fields[0].length()).strip(), "(?<=\n\n)").stream()
              .flatMap(block -> splitBlock(block).stream())
              .toList();
      for (String part : pack(blocks, "", "")) {
        int use = uses.merge(anchor, 1, Integer::sum);
        String unique = use == 1 ? anchor : anchor + "-" + use;
        sections.add(
            new Section(
                topic, unique, List.copyOf(headings.values()), part.stripTrailing(), isReference));
      }
    }
    return sections;
  }

  private static List<String> splitOutsideCode(String text, String boundary) {
    List<String> pieces = new ArrayList<>();
    boolean inCode = false;
    for (String piece : text.split(boundary, -1)) {
      pieces.add(inCode ? pieces.removeLast() + piece : piece);
      inCode ^= piece.lines().filter(line -> line.strip().startsWith(FENCE)).count() % 2 == 1;
    }
    return pieces;
  }

  /**
   * Divides a long block by lines. Each part repeats the header of a table or the fence of code.
   */
  private static List<String> splitBlock(String block) {
    if (block.length() <= MAX_LENGTH) {
      return List.of(block);
    }
    List<String> lines = block.stripTrailing().lines().map(line -> line + "\n").toList();
    boolean isCode = block.startsWith(FENCE) && lines.getLast().startsWith(FENCE);
    int header = isCode ? 1 : block.startsWith("|") ? 2 : 0;
    List<String> rows = new ArrayList<>();
    for (String row : lines.subList(header, lines.size() - (isCode ? 1 : 0))) {
      rows.addAll(row.length() < MAX_LENGTH / 2 ? List.of(row) : List.of(row.split("(?<= )")));
    }
    return pack(rows, String.join("", lines.subList(0, header)), isCode ? FENCE + "\n\n" : "\n");
  }

  private static List<String> pack(List<String> pieces, String start, String end) {
    List<String> parts = new ArrayList<>(List.of(""));
    for (String piece : pieces) {
      boolean fits =
          parts.getLast().isEmpty()
              || start.length() + parts.getLast().length() + piece.length() + end.length()
                  <= MAX_LENGTH;
      parts.add(fits ? parts.removeLast() + piece : piece);
    }
    return parts.stream().map(part -> start + part + end).toList();
  }

  /** Returns the name by which a client asks for the section. */
  String id() {
    return topic + "#" + anchor;
  }

  String markdown() {
    return "#".repeat(headings.size())
        + " "
        + headings.getLast()
        + " (`"
        + id()
        + "`)\n\n"
        + (text.isEmpty() ? "" : text + "\n\n");
  }
}
