package dev.synod.review.findings;

import dev.synod.design.architecture.Formatting;
import dev.synod.engines.failure.Impact;
import dev.synod.engines.store.DataStore;
import dev.synod.engines.store.Downtime;
import dev.synod.engines.store.Existence;
import dev.synod.engines.store.Failure;
import dev.synod.engines.store.Location;
import dev.synod.engines.store.Loss;
import dev.synod.review.source.Environments;
import dev.synod.review.source.Inventory;
import dev.synod.review.source.Inventory.Subject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table with which a report on files opens: one row for each probable data store. */
public final class Overview {

  public static final List<String> EVENTS =
      List.of("Node", "Zone", "Region", "Data deleted", "Store deleted");

  private static final int MOST_NAMED = 2;

  /** A longer table is shortened, so that the findings below it stay on the screen. */
  private static final int SHORT_ROWS = 12;

  /** A remark takes about two lines below its row. */
  private static final int REMARK_ROWS = 2;

  private static final Pattern TERRAFORM_FILE =
      Pattern.compile("(?:^|[/\\\\])([^/\\\\.][^/\\\\]*)[/\\\\][^/\\\\]+\\.(?:tf|tofu)$");

  private static final String MANUAL = "*";
  private static final String LATEST = "latest";
  private static final String BLOCKED = "blocked";

  /**
   * A store in one environment.
   *
   * @param root the name of its root module's directory, if the ID and the environment do not show
   *     it
   * @param losses one for each of the {@link #EVENTS}; empty if the store was not judged
   * @param remark why it was not judged in full or may not exist; empty if neither applies
   * @param others the number of further environments that it stands for
   */
  public record Row(
      String store,
      String root,
      String environment,
      String engine,
      List<String> losses,
      String remark,
      int others) {

    /** Returns the cell of the environment. */
    public String environments() {
      return others == 0 ? environment : environment + " +" + others;
    }

    private boolean mayBeProduction() {
      return Environments.mayBeProduction(environment);
    }
  }

  private Overview() {}

  /**
   * Returns the rows, with production first. Every store has at least one, also without details.
   */
  public static List<Row> rows(Report report, boolean details) {
    List<Row> rows = all(report);
    long remarks = rows.stream().filter(row -> !row.remark.isEmpty()).count();
    if (details || rows.size() + REMARK_ROWS * remarks <= SHORT_ROWS) {
      return rows;
    }
    Map<List<Object>, Row> merged = new LinkedHashMap<>();
    for (Row row : rows) {
      merged.merge(
          List.of(row.store, row.root, row.engine, row.losses, row.remark),
          row,
          (first, equal) ->
              new Row(
                  first.store,
                  first.root,
                  first.environment,
                  first.engine,
                  first.losses,
                  first.remark,
                  first.others + 1));
    }
    Set<String> inProduction =
        rows.stream().filter(Row::mayBeProduction).map(Row::store).collect(Collectors.toSet());
    return merged.values().stream()
        .filter(row ->
            merged.size() <= SHORT_ROWS
                || row.mayBeProduction()
                || !inProduction.contains(row.store))
        .toList();
  }

  private static List<Row> all(Report report) {
    Map<String, String> remarks = new HashMap<>();
    List<Row> rows = new ArrayList<>();
    for (Gap gap : report.gaps()) {
      if (gap.skipped().subject() instanceof Subject.Store store) {
        String remark =
            (gap.partial() ? "partly judged" : "not judged")
                + (gap.isOpen() ? ": " : " (accepted): ")
                + gap.reason();
        if (gap.partial()) {
          remarks.put(store.id(), remark);
        } else {
          Location at = new Location(gap.location().file(), gap.location().line(), "");
          rows.add(
              row(
                  store.id(),
                  at,
                  store.environment(),
                  store.engine(),
                  List.of(),
                  remark + " (" + at + ")"));
        }
      }
    }
    for (Report.Store reviewed : report.stores()) {
      DataStore store = reviewed.topology();
      rows.add(
          row(
              store.id(),
              store.location(),
              store.environment(),
              store.engine(),
              reviewed.impacts().stream().map(impact -> loss(store, impact)).toList(),
              Stream.concat(Stream.ofNullable(remarks.get(store.id())), doubt(store).stream())
                  .collect(Collectors.joining("; "))));
    }
    rows.sort(
        Comparator.comparing((Row row) -> !row.mayBeProduction())
            .thenComparing(row -> !Environments.isProduction(row.environment))
            .thenComparing(row -> row.losses().isEmpty())
            .thenComparing(Row::environment)
            .thenComparing(Row::store));
    return rows;
  }

  /** Returns the remark on a store that may not exist. */
  public static Optional<String> doubt(DataStore store) {
    return store.existence() == Existence.DECLARED
        ? Optional.empty()
        : Optional.of("may not exist: " + store.existence().doubt());
  }

  private static Row row(
      String id,
      Location at,
      String environment,
      String engine,
      List<String> losses,
      String remark) {
    Matcher file = TERRAFORM_FILE.matcher(at.file());
    // A resource outside any module call is declared in the root module itself.
    String root = id.matches("(?!module\\.)\\w+\\.[^#/]*") && file.find() ? file.group(1) : "";
    return new Row(
        Environments.withoutSuffix(id, environment),
        root.equals(environment) ? "" : root,
        environment.isEmpty() ? "-" : environment,
        engine.isEmpty() ? "unknown" : engine,
        losses,
        remark,
        0);
  }

  private static String loss(DataStore store, Impact impact) {
    if (Wording.isBlocked(store, impact)) {
      return BLOCKED;
    }
    if (impact.loss().isEmpty()) {
      return "unknown";
    }
    Loss loss = impact.loss().get();
    Downtime.Kind recovery = impact.worst().downtime().kind();
    boolean manual =
        (impact.failure() == Failure.NODE || impact.failure() == Failure.ZONE)
            && (recovery == Downtime.Kind.MANUAL || recovery == Downtime.Kind.RESTORE);
    String text =
        switch (loss.kind()) {
          case NONE -> "none";
          case RECENT -> LATEST;
          case TYPICAL, AT_MOST -> Formatting.span(loss.seconds());
          case ALL -> "all";
        };
    return manual && !loss.equals(Loss.ALL) ? text + MANUAL : text;
  }

  /** Explains the rows of a report; empty if they need no explanation. */
  public static String legend(Report report, List<Row> rows) {
    int omitted = all(report).size() - rows.stream().mapToInt(row -> 1 + row.others).sum();
    return (legendOfCells(rows)
            + (rows.stream().anyMatch(row -> row.others > 0)
                ? " +N: more environments with these results."
                : "")
            + (omitted == 0
                ? ""
                : " --details adds " + Formatting.count(omitted, "row") + " outside production."))
        .strip();
  }

  private static String legendOfCells(List<Row> rows) {
    List<String> cells = rows.stream().flatMap(row -> row.losses().stream()).toList();
    if (cells.isEmpty()) {
      return "";
    }
    return "Cells show the writes that a failure or a deletion can lose."
        + (cells.stream().anyMatch(cell -> cell.startsWith(LATEST))
            ? " \"latest\": those not yet replicated."
            : "")
        + (cells.contains(BLOCKED)
            ? " \"blocked\": by deletion protection or prevent_destroy."
            : "")
        + (cells.stream().anyMatch(cell -> cell.endsWith(MANUAL))
            ? " *: recovery needs an operator."
            : "");
  }

  /** Returns one sentence for each assumption, with the stores whose results rest on it. */
  public static List<String> assumptions(Report report) {
    Map<String, List<String>> stores = new LinkedHashMap<>();
    for (Report.Store reviewed : report.stores()) {
      for (String clause : reviewed.topology().assumptions()) {
        stores.computeIfAbsent(clause, absent -> new ArrayList<>()).add(reviewed.topology().id());
      }
    }
    return stores.entrySet().stream()
        .map(
            each -> "Assumed for %s: %s.".formatted(some(each.getValue(), "stores"), each.getKey()))
        .toList();
  }

  private static String some(List<String> names, String plural) {
    return names.size() <= MOST_NAMED
        ? Formatting.list(names)
        : names.getFirst() + " and " + (names.size() - 1) + " other " + plural;
  }

  /** Returns one sentence on the containers for development, if there are any. */
  public static Optional<String> development(Report report) {
    Report.Development development = report.development();
    List<String> files =
        Stream.concat(
                development.stores().stream().map(store -> store.topology().location()),
                development.skipped().stream().map(Inventory.Skipped::location))
            .map(Location::file)
            .distinct()
            .sorted()
            .toList();
    if (files.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "Left out %s in %s. To review a file, pass its name."
            .formatted(
                Formatting.count(development.count(), "development container"),
                some(files, "files")));
  }
}
