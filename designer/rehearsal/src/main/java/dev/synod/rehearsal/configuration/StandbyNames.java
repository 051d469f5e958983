package dev.synod.rehearsal.configuration;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The value of {@code synchronous_standby_names}.
 *
 * @param method the text before the list, such as {@code ANY 2}
 */
record StandbyNames(String method, List<String> names) {

  static final String SETTING = "synchronous_standby_names";

  private static final Pattern COUNTED =
      Pattern.compile("(?i)((?:(?:any|first)\\s+)?\\d+)\\s*\\((.*)\\)");

  static StandbyNames parse(String value) {
    Matcher counted = COUNTED.matcher(value.strip());
    boolean hasCount = counted.matches();
    return new StandbyNames(
        hasCount ? counted.group(1) : "FIRST 1",
        Stream.of((hasCount ? counted.group(2) : value).split(",", -1))
            .map(name -> name.strip().replace("\"", ""))
            .filter(name -> !name.isEmpty())
            .toList());
  }

  /** Whether the value names any standby, rather than being empty or a wildcard. */
  boolean isSpecific() {
    return names.stream().anyMatch(name -> !name.equals("*"));
  }

  /** The value with the names of the rehearsal's standbys, followed by that of its primary. */
  String mapped(int nodes) {
    return IntStream.range(0, names.size())
        .mapToObj(i -> names.get(i).equals("*") ? "*" : ClusterConfiguration.node((i + 1) % nodes))
        .distinct()
        .collect(Collectors.joining(", ", method + " (", ")"));
  }
}
