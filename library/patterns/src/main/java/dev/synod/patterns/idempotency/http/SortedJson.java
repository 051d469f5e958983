package dev.synod.patterns.idempotency.http;

import dev.synod.patterns.api.Internal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sorts the members of each object in a JSON text, and removes the space between tokens. {@code
 * Map.of} iterates in another order in each JVM. Each value stays in its object and at its index in
 * an array. Derived keys depend on the result, so it must not change.
 */
@Internal
public final class SortedJson {

  /** A string, other text without punctuation, or one character. */
  private static final Pattern TOKEN =
      Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|[^\"{}\\[\\],]++|.", Pattern.DOTALL);

  private final Matcher tokens;
  private final int maxDepth;
  private boolean isTooDeep;

  private SortedJson(String json, int maxDepth) {
    this.tokens = TOKEN.matcher(json);
    this.maxDepth = maxDepth;
  }

  /**
   * Returns the sorted text, or empty if objects and arrays are nested more deeply than allowed.
   */
  public static Optional<String> of(String json, int maxDepth) {
    SortedJson sorter = new SortedJson(json, maxDepth);
    String sorted = sorter.readUntil("", 0);
    return sorter.isTooDeep ? Optional.empty() : Optional.of(sorted);
  }

  private String readUntil(String end, int depth) {
    isTooDeep |= depth > maxDepth;
    List<String> members = new ArrayList<>();
    StringBuilder member = new StringBuilder();
    while (!isTooDeep && tokens.find() && !tokens.group().equals(end)) {
      String token = tokens.group();
      switch (token) {
        case "{" -> member.append('{').append(readUntil("}", depth + 1)).append('}');
        case "[" -> member.append('[').append(readUntil("]", depth + 1)).append(']');
        case "," -> {
          members.add(member.toString());
          member.setLength(0);
        }
        default -> member.append(token.strip());
      }
    }
    members.add(member.toString());
    if (end.equals("}")) {
      members.sort(Comparator.naturalOrder());
    }
    return String.join(",", members);
  }
}
