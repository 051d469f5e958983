package dev.synod.repairs;

import dev.synod.core.fault.Repair;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An entry of the tables in the shop's directory {@code repairs}, whose README has the format. */
record RepairCase(Repair repair, String title, List<String> lines) {

  static final Path SHOP = Path.of("../../examples/faulty-shop");
  private static final Pattern DIRECTIVE = Pattern.compile("^(sql|set|test|simulation|unhunted): ");

  /** A version of the code, with the mark of its lines. */
  enum Version {
    FAULTY("-"),
    REPAIRED("+"),
    WRONG("!");

    private final String mark;

    Version(String mark) {
      this.mark = mark;
    }
  }

  static List<RepairCase> all() throws IOException {
    List<RepairCase> cases = new ArrayList<>();
    try (Stream<Path> files = Files.list(SHOP.resolve("repairs"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".txt")).sorted().toList()) {
        Stream.of(Files.readString(file).split("(?m)^=== ", -1))
            .skip(1)
            .map(RepairCase::parse)
            .forEach(cases::add);
      }
    }
    return cases;
  }

  private static RepairCase parse(String entry) {
    List<String> lines = entry.lines().filter(line -> !line.isBlank()).toList();
    String title = lines.getFirst();
    return new RepairCase(
        Repair.valueOf(title.substring(0, title.indexOf(':'))),
        title,
        lines.subList(1, lines.size()));
  }

  String code(Version version) {
    return linesOf(version)
        .filter(DIRECTIVE.asPredicate().negate())
        .collect(Collectors.joining("\n"));
  }

  /** Returns the lines of one directive, such as {@code sql}. */
  String directive(Version version, String name) {
    return linesOf(version)
        .filter(line -> line.startsWith(name + ": "))
        .map(line -> line.substring(name.length() + 2) + "\n")
        .collect(Collectors.joining());
  }

  boolean isSimulated() {
    return !directive(Version.REPAIRED, "simulation").isEmpty();
  }

  boolean isHunted() {
    return directive(Version.REPAIRED, "unhunted").isEmpty();
  }

  private Stream<String> linesOf(Version version) {
    return lines.stream()
        .filter(line -> line.startsWith("  ") || line.substring(0, 2).contains(version.mark))
        .map(line -> line.substring(3));
  }

  @Override
  public String toString() {
    return title;
  }
}
