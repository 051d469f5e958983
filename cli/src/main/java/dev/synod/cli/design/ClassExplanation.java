package dev.synod.cli.design;

import dev.synod.cli.terminal.Terminal;
import dev.synod.cli.terminal.TextTable;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.ClassDesign.Access;
import dev.synod.design.architecture.ClassDesign.Rejected;
import dev.synod.design.architecture.ClassDesign.Replica;
import dev.synod.design.architecture.ClassDesign.Replication;
import dev.synod.design.architecture.Deployment;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Design.Assumption;
import dev.synod.design.architecture.OperationDesign;
import dev.synod.design.architecture.Partitioning;
import dev.synod.design.architecture.Predicted;
import dev.synod.design.architecture.Quantity;
import dev.synod.pages.design.ClassSummary;
import dev.synod.pages.design.DesignWords;
import dev.synod.pages.design.FailureWords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Explains the design of a data class, with its predicted behaviour. */
record ClassExplanation(Design design, ClassDesign dataClass, Terminal terminal) {

  void print() {
    terminal.heading(dataClass.id() + ": " + dataClass.consistency().model().id());
    say("because", dataClass.consistency().reasons());
    String witness = dataClass.consistency().witness();
    if (witness != null) {
      say("if weaker", List.of(witness.replaceFirst("^by its type: ", "")));
    }
    say("copies", List.of(copies()));
    say("operations", operations());
    say("partitions", partitions());
    say("survives", List.of(ClassSummary.of(design, dataClass).survives()));
    List<String> failures = new ArrayList<>(FailureWords.of(design, dataClass));
    if (!dataClass.partitions().isEmpty()) {
      failures.add(DesignWords.cutOff(dataClass));
    }
    say("failures", failures);
    say("outages", outages());
    say("stale reads", staleReads());
    say("load", load());
    say("assumed", assumptions());
    printLatencies();
    printAlternatives();
    printEngines();
  }

  private void say(String subject, List<String> texts) {
    Explanations.print(subject, texts, terminal);
  }

  private String copies() {
    Replication replication = dataClass.replication();
    List<Replica> replicas = replication.replicas();
    int disks = replication.writeQuorum();
    Double flushSeconds = design.flushSecondsOf(dataClass);
    String written =
        "A write is on %s before it is acknowledged"
            + (flushSeconds == null
                ? ""
                : ", and on a disk within " + DesignWords.amount(flushSeconds, "s"));
    String on = flushSeconds == null ? "disk" : "server";
    if (replicas.size() == 1) {
      return "one copy, in " + replicas.getFirst().place() + ". " + written.formatted("its " + on);
    }
    return "%s, %d copies: %s. %s"
        .formatted(
            DesignWords.replication(dataClass),
            replicas.size(),
            DesignWords.places(replication),
            written.formatted(disks + " " + on + (disks == 1 ? "" : "s")));
  }

  /** Which copies answer each operation, if that differs between operations. */
  private List<String> operations() {
    Map<String, List<String>> answers = new LinkedHashMap<>();
    for (OperationDesign each : dataClass.operations()) {
      answers
          .computeIfAbsent(
              "%s (%s)".formatted(DesignWords.answers(each, dataClass), each.consistency().id()),
              who -> new ArrayList<>())
          .add(each.operation());
    }
    return answers.size() < 2
        ? List.of()
        : answers.entrySet().stream()
            .map(each -> String.join(", ", each.getValue()) + " by " + each.getKey())
            .toList();
  }

  private List<String> partitions() {
    Partitioning partitioning = dataClass.partitioning();
    return partitioning == null
        ? List.of()
        : List.of(
            "%s; one key takes at most %,.0f operations a second"
                .formatted(DesignWords.of(partitioning), partitioning.hotKeyLimit().value()));
  }

  // ---- predicted behaviour

  private List<String> outages() {
    return dataClass.predicted().availability().isEmpty()
        ? List.of()
        : List.of(ClassSummary.of(design, dataClass).availability());
  }

  private List<String> staleReads() {
    return dataClass.predicted().staleness().stream()
        .max(Comparator.comparingDouble(Predicted.Staleness::p999Ms))
        .map(worst ->
            "in %s %.1f %% of reads see a write at once, 99.9 %% after %s"
                .formatted(
                    worst.region(),
                    100 * worst.freshAtOnce(),
                    DesignWords.amount(worst.p999Ms(), "ms")))
        .stream()
        .toList();
  }

  private List<String> load() {
    Predicted.Capacity capacity = dataClass.predicted().capacity();
    return capacity == null
        ? List.of()
        : List.of(
            "the machine in %s works %s of the time for it"
                .formatted(capacity.busiest(), DesignWords.busy(capacity.utilisation())));
  }

  /** The assumptions about this class and those that the decision depends on. */
  private List<String> assumptions() {
    List<String> assumptions = new ArrayList<>();
    for (Assumption each : design.assumptions()) {
      Quantity other = each.flipsAt();
      if (other != null) {
        assumptions.add(
            "%s; at %s another design is better"
                .formatted(each.statement(), DesignWords.of(other)));
      } else if (each.id().startsWith(dataClass.id() + ".")) {
        assumptions.add(each.statement());
      }
    }
    return assumptions;
  }

  /** A row for each region; an operation with a latency of its own has a column of its own. */
  private void printLatencies() {
    Map<String, Map<String, String>> regions = new LinkedHashMap<>();
    Set<String> kinds = new LinkedHashSet<>();
    for (Predicted.Latency each : dataClass.predicted().latency()) {
      kinds.add(kind(each));
      regions
          .computeIfAbsent(each.region(), region -> new LinkedHashMap<>())
          .put(kind(each), "%.1f / %.1f".formatted(each.p50Ms(), each.p99Ms()));
    }
    if (regions.isEmpty()) {
      return;
    }
    List<String> headings = new ArrayList<>(List.of("p50 / p99 ms in"));
    kinds.forEach(kind -> headings.add(" " + kind));
    TextTable table = new TextTable(headings.toArray(new String[0]));
    if (regions.size() > 1 && regions.values().stream().distinct().count() == 1) {
      Map<String, String> alike = regions.values().iterator().next();
      regions.clear();
      regions.put("any region", alike);
    }
    regions.forEach((region, waits) -> {
      List<String> row = new ArrayList<>(List.of(region));
      kinds.forEach(kind -> row.add(waits.getOrDefault(kind, "")));
      table.row(row.toArray());
    });
    terminal.line("");
    table.print(terminal, "  ");
  }

  private static String kind(Predicted.Latency latency) {
    String operation = latency.operation();
    return operation != null ? operation : latency.access() == Access.READ ? "reads" : "writes";
  }

  /** Why a candidate was rejected. */
  static String breaks(Rejected rejected) {
    String why = DesignWords.of(rejected);
    return rejected.constraint().equals("objective") ? why : rejected.constraint() + ": " + why;
  }

  /** The rejected candidates; those with the same reason share a row. */
  private void printAlternatives() {
    Map<String, List<String>> candidates = new LinkedHashMap<>();
    for (Rejected each : dataClass.rejected()) {
      candidates.computeIfAbsent(breaks(each), why -> new ArrayList<>()).add(each.candidate());
    }
    if (!candidates.isEmpty()) {
      TextTable table = new TextTable("not chosen", "because");
      candidates.forEach((why, some) -> table.row(String.join("; ", some), why));
      terminal.line("");
      table.print(terminal, "  ");
    }
  }

  /** The engines that could have held the class, and those that could not. */
  private void printEngines() {
    for (Deployment deployment : design.deployments()) {
      if (deployment.classes().contains(dataClass.id()) && !deployment.runnersUp().isEmpty()) {
        TextTable table = new TextTable("not " + deployment.engine(), "because");
        deployment.runnersUp().forEach(other -> table.row(other.engine(), other.lacks()));
        terminal.line("");
        table.print(terminal, "  ");
      }
    }
  }
}
