package dev.synod.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A row of the guide's tables. A setting and its result are empty if the row names none. */
record Row(
    String library,
    List<String> versions,
    String when,
    String byDefault,
    String setting,
    String changed) {

  private static final Pattern LIBRARY = Pattern.compile("(.+?) (\\d[\\d., ]*)");

  /** Every row of every table, so that a table of another shape is rejected and not skipped. */
  static List<Row> parse(List<String> guide) {
    return guide.stream()
        .map(String::strip)
        .filter(line -> line.startsWith("|"))
        .filter(line -> !line.startsWith("|---") && !line.startsWith("| Library |"))
        .map(Row::parse)
        .toList();
  }

  static Row parse(String line) {
    List<String> cells =
        Stream.of(line.replace("`", "").split("\\|", -1)).map(String::strip).toList();
    assertThat(cells).as("five cells in %s", line).hasSize(7);
    Matcher library = LIBRARY.matcher(cells.get(1));
    assertThat(library.matches()).as("a library and its versions in %s", line).isTrue();
    List<String> versions = List.of(library.group(2).split(", "));
    return new Row(
        library.group(1), versions, cells.get(2), cells.get(3), cells.get(4), cells.get(5));
  }

  String name() {
    return library + ": " + when;
  }
}
