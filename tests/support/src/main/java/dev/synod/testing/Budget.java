package dev.synod.testing;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what each module's tests have cost with the committed budget. Like {@link Summary}, this
 * class is started as a source file, and uses nothing but the JDK.
 */
final class Budget {

  /** The columns of the table after the stage and the module, as the stage reports name them. */
  private static final List<String> KINDS = List.of("bytes", "servers", "jvms", "builds");

  private static final List<String> UNITS = List.of("MB", "servers", "JVMs", "builds");
  private static final long MB = 1_000_000;
  private static final int TOLERANCE_PERCENT = 10;
  private static final int LARGEST_TESTS = 5;

  /** A limit. If runs differ too much, it is written with {@code ~}, and only reported. */
  private record Limit(long value, boolean isStable) {}

  /** A line of a stage report. */
  private record Cost(String module, String kind, String test, long amount) {}

  private final Map<String, List<Limit>> limits = new TreeMap<>();
  private final PrintStream out;
  private int jdk;

  /**
   * Reads the rows of one stage.
   *
   * @throws IllegalArgumentException if the table is malformed, or exceeds its own total
   */
  Budget(List<String> table, String stage, PrintStream out) {
    this.out = out;
    long[] unassigned = new long[KINDS.size()];
    for (int number = 1; number <= table.size(); number++) {
      String line = table.get(number - 1).replace("\uFEFF", "").replaceFirst("#.*", "").strip();
      String[] cells = line.split("\\s+", -1);
      if (line.matches("jdk\\s+[0-9]{1,3}")) {
        jdk = Integer.parseInt(cells[1]);
      } else if (line.matches("(first|essential|total)\\s+\\S+(\\s+~?[0-9]{1,9}){4}")) {
        List<Limit> row =
            Stream.of(cells)
                .skip(2)
                .map(
                    cell -> new Limit(Long.parseLong(cell.replace("~", "")), !cell.startsWith("~")))
                .toList();
        for (int kind = 0; kind < KINDS.size(); kind++) {
          unassigned[kind] += (cells[0].equals("total") ? 1 : -1) * row.get(kind).value();
        }
        if (cells[0].equals(stage)) {
          limits.put(cells[1], row);
        }
      } else if (!line.isEmpty()) {
        throw new IllegalArgumentException(
            "line " + number + ": expected first, essential or total, a module and four numbers");
      }
    }
    for (int kind = 0; kind < KINDS.size(); kind++) {
      if (unassigned[kind] < 0) {
        throw new IllegalArgumentException(
            "the modules exceed the total by %s %s; take that from another module"
                .formatted(-unassigned[kind], UNITS.get(kind)));
      }
    }
    if (jdk == 0) {
      throw new IllegalArgumentException("the line that names the JDK is missing, such as: jdk 25");
    }
  }

  /** Takes the table, the stage, the file for the measured rows, and the directories to search. */
  public static void main(String[] arguments) throws IOException {
    Budget budget;
    try {
      List<String> table =
          new String(Files.readAllBytes(Path.of(arguments[0])), StandardCharsets.UTF_8)
              .lines()
              .toList();
      budget = new Budget(table, arguments[1], System.out);
    } catch (IllegalArgumentException | IOException invalid) {
      System.err.println(
          arguments[0]
              + ": "
              + (invalid instanceof IOException ? "cannot be read" : invalid.getMessage()));
      System.exit(2);
      return;
    }
    List<Cost> costs = new ArrayList<>();
    for (String directory : List.of(arguments).subList(3, arguments.length)) {
      costs.addAll(read(Path.of(""), Path.of(directory)));
    }
    Files.write(Path.of(arguments[2]), rows(arguments[1], costs));
    System.exit(budget.check(costs, Runtime.version().feature(), arguments[2]) ? 0 : 1);
  }

  /** Checks the reports below a directory, as {@link #main} does. */
  boolean check(Path project, int runtimeJdk) throws IOException {
    return check(read(project, project), runtimeJdk, "the costs");
  }

  private static List<Cost> read(Path project, Path directory) throws IOException {
    List<Cost> costs = new ArrayList<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file :
          files.filter(it -> it.toString().matches(".*/stage-reports/[0-9]+\\.tsv")).toList()) {
        String module = project.relativize(file).toString().replaceFirst("/target/.*", "");
        for (String line : Files.readAllLines(file)) {
          String[] cells = line.split("\t", -1);
          costs.add(new Cost(module, cells[0], cells[1], Long.parseLong(cells[2])));
        }
      }
    }
    return costs;
  }

  private static List<String> rows(String stage, List<Cost> costs) {
    return byModule(costs).entrySet().stream()
        .map(module ->
            stage
                + "\t"
                + module.getKey()
                + KINDS.stream()
                    .map(kind -> "\t" + sum(module.getValue(), kind))
                    .collect(Collectors.joining()))
        .toList();
  }

  private static Map<String, List<Cost>> byModule(List<Cost> costs) {
    return costs.stream()
        .collect(Collectors.groupingBy(Cost::module, TreeMap::new, Collectors.toList()));
  }

  private static long sum(List<Cost> costs, String kind) {
    long sum =
        costs.stream().filter(cost -> cost.kind().equals(kind)).mapToLong(Cost::amount).sum();
    return kind.equals("bytes") ? Math.ceilDiv(sum, MB) : sum;
  }

  private boolean check(List<Cost> costs, int runtimeJdk, String measured) {
    Map<String, List<Cost>> modules = byModule(costs);
    boolean passes = true;
    for (String module : limits.keySet()) {
      if (!modules.containsKey(module)) {
        out.println(
            "Budget: "
                + module
                + " has reported no cost. If it has no such tests, delete its row.");
        passes &= runtimeJdk != jdk;
      }
    }
    for (Map.Entry<String, List<Cost>> module : modules.entrySet()) {
      passes &= checkModule(module.getKey(), module.getValue(), runtimeJdk == jdk);
    }
    if (!passes) {
      out.println(
          "The budget is exceeded or outdated. Make these tests cheaper, move them to the shards"
              + " (add @Large, or remove @Essential), or move budget from another module. See "
              + measured
              + ".");
    } else {
      String unenforced = runtimeJdk == jdk ? "" : "; it is enforced only on JDK " + jdk;
      long allowed = limits.values().stream().mapToLong(row -> row.getFirst().value()).sum();
      out.println(
          "The tests allocated "
              + sum(costs, "bytes")
              + " MB, with a budget of "
              + allowed
              + " MB"
              + unenforced
              + ".");
    }
    return passes;
  }

  private boolean checkModule(String module, List<Cost> costs, boolean isEnforced) {
    boolean passes = true;
    for (int kind = 0; kind < KINDS.size(); kind++) {
      Limit limit = limits.containsKey(module) ? limits.get(module).get(kind) : new Limit(0, true);
      long used = sum(costs, KINDS.get(kind));
      if (used * 100 > limit.value() * (100 + TOLERANCE_PERCENT)) {
        boolean fails = isEnforced && limit.isStable();
        passes &= !fails;
        out.println(
            "Budget: %s used %s %s, more than %s%% above its %s%s"
                .formatted(
                    module,
                    used,
                    UNITS.get(kind),
                    TOLERANCE_PERCENT,
                    limit.value(),
                    fails ? "" : " (only reported)"));
        printLargest(costs, KINDS.get(kind), UNITS.get(kind));
      }
    }
    return passes;
  }

  private void printLargest(List<Cost> costs, String kind, String unit) {
    costs.stream()
        .filter(cost -> cost.kind().equals(kind))
        .collect(
            Collectors.groupingBy(
                Cost::test,
                TreeMap::new,
                Collectors.collectingAndThen(Collectors.toList(), ofTest -> sum(ofTest, kind))))
        .entrySet()
        .stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .limit(LARGEST_TESTS)
        .forEach(test -> out.println("  " + test.getValue() + " " + unit + "  " + test.getKey()));
  }
}
