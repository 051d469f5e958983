package dev.synod.junit.hunt.writer;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;

/**
 * Adapts the example values of an operation to their place in a sequence. An update that stores the
 * values that it finds writes nothing, and so takes part in no race.
 */
final class Samples {

  /** Two show a lost update, and each further one adds pairs to the hunt. */
  private static final int MOST_PARTIAL_UPDATES = 3;

  private static final String END =
      "(?i:(end|until|finish|due|expir|deadline|check_?out|depart|return).*|to(_?(date|time))?)"
          + "|.*(End|Until|To|Due|_end|_until|_to|_due)(_?[Dd]ate|_?[Tt]ime|At|_at)?";

  /** These say which row or which of its states is meant. */
  private static final String IDENTIFYING = "(?i:id|version|(old|current).+)|.+(Id|ID|_id)s?";

  private Samples() {}

  /**
   * Returns the value of a field or a parameter. The end of a period is after its start.
   *
   * @param update the number of the update, from 1; 0 for any other request
   */
  static String value(String name, String example, int update) {
    if (example.matches("\\d{4}-\\d\\d(-\\d\\d.*)?")) {
      int year = Integer.parseInt(example.substring(0, 4));
      // The start moves back and the end forward, so that no partial update makes them cross.
      return (name.matches(END) ? year + 1 + update : year) + earlierDay(name, example, update);
    }
    if (example.matches("\\d\\d:\\d\\d:\\d\\d")) {
      return "%s:%s0:00".formatted(name.matches(END) ? "13" : "12", update % 6);
    }
    if (update == 0 || name.matches(IDENTIFYING)) {
      return example;
    }
    String number = Integer.toString(update + 1);
    return switch (example) {
      case "1" -> number;
      case "text" -> "text" + number;
      case "user@example.com" -> "user" + number + "@example.com";
      default -> example;
    };
  }

  private static String earlierDay(String name, String date, int update) {
    String rest = date.substring(4);
    return name.matches(END) ? rest : rest.replaceFirst("^-01-31", "-01-" + (31 - update % 20));
  }

  /** Returns a JSON text with {@link #value} applied to each of its fields. */
  static String json(String example, int update) {
    String changed =
        Itinerary.FIELD
            .matcher(example)
            .replaceAll(field -> Matcher.quoteReplacement(field(field, update)));
    // A flag such as "active" may lock the later requests out, so it is the last resort.
    return update > 0 && changed.equals(json(example, 0))
        ? changed.replace("\": true", "\": false")
        : changed;
  }

  private static String field(MatchResult field, int update) {
    String value = value(field.group(1), field.group(3), update);
    return "\"%s\": %s%s%2$s".formatted(field.group(1), field.group(2), value);
  }

  /** Returns bodies that each have another field of an example, or else the example. */
  static List<String> partial(String example) {
    List<MatchResult> fields =
        Itinerary.FIELD.matcher(example).results().filter(it -> isOuter(example, it)).toList();
    List<String> kept = new ArrayList<>();
    List<String> changing = new ArrayList<>();
    for (MatchResult field : fields) {
      if (field.group(1).matches("id|version")) {
        kept.add(field.group() + ", ");
      } else if (!field(field, 1).equals(field(field, 0))) {
        changing.add(field.group());
      }
    }
    if (changing.size() == 1) {
      fields.stream()
          .filter(field -> field.group().endsWith(": true"))
          .findFirst()
          .ifPresent(flag -> changing.add(flag.group()));
    }
    return changing.size() < 2
        ? List.of(example)
        : changing.stream()
            .limit(MOST_PARTIAL_UPDATES)
            .map(field -> "{" + String.join("", kept) + field + "}")
            .toList();
  }

  private static boolean isOuter(String json, MatchResult field) {
    String before = json.substring(0, field.start());
    return before.replaceAll("[^{\\[]", "").length() - before.replaceAll("[^}\\]]", "").length()
        == 1;
  }
}
