package dev.synod.cli.design;

import dev.synod.cli.terminal.Terminal;
import dev.synod.pages.design.ClassSummary;
import dev.synod.pages.design.DesignWords;
import dev.synod.report.html.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A table with a row for each data class; equal rows are merged. */
record ClassTable(List<ClassSummary> classes, Terminal terminal) {

  /** Stands for a missing figure. */
  private static final String UNKNOWN = "–";

  void print() {
    Map<List<String>, List<ClassSummary>> alike =
        grouped(each ->
            List.of(
                each.engine(),
                each.copies(),
                each.survives(),
                each.reads(),
                each.writes(),
                each.staleReads()));
    Table<List<ClassSummary>> table =
        Table.onlyPrinted(List.copyOf(alike.values()))
            .words("", this::names)
            .words("runs on", row -> row.getFirst().engine())
            .words("copies", row -> row.getFirst().copies())
            .words("survives", row -> row.getFirst().survives())
            .numbers("reads p99", row -> row.getFirst().reads())
            .numbers("writes p99", row -> row.getFirst().writes())
            .words("stale reads", row -> row.getFirst().staleReads());
    if (terminal.fits(table)) {
      terminal.table("", table);
    } else {
      table.rows().forEach(row -> printBlock(names(row), row.getFirst()));
    }
    Map<String, List<ClassSummary>> outages = grouped(ClassSummary::availability);
    outages.remove(UNKNOWN);
    if (!outages.isEmpty()) {
      terminal.line("");
      outages.forEach((outage, some) -> terminal.paragraph("", names(some) + ": " + outage));
      terminal.paragraph("", DesignWords.COUNTED_OUTAGES);
    }
  }

  private String names(List<ClassSummary> some) {
    return some.size() > 2 && some.size() == classes.size()
        ? "every class"
        : some.stream().map(ClassSummary::id).collect(Collectors.joining(", "));
  }

  private void printBlock(String names, ClassSummary row) {
    terminal.paragraph("", names);
    terminal.paragraph("  ", row.engine() + ", copies: " + row.copies());
    terminal.paragraph("  ", "survives " + row.survives());
    terminal.paragraph("  ", "p99 of reads %s, of writes %s".formatted(row.reads(), row.writes()));
    terminal.paragraph("  ", "stale reads: " + row.staleReads());
  }

  private <K> Map<K, List<ClassSummary>> grouped(Function<ClassSummary, K> by) {
    return classes.stream()
        .collect(Collectors.groupingBy(by, LinkedHashMap::new, Collectors.toList()));
  }
}
