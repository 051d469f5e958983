package dev.synod.cli.design;

import dev.synod.cli.change.Changes;
import dev.synod.cli.terminal.Terminal;
import dev.synod.cli.terminal.TextTable;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.Deployment;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Design.Assumption;
import dev.synod.design.architecture.Design.Conflict;
import dev.synod.design.architecture.Design.Subject;
import dev.synod.design.architecture.Design.Undecided;
import dev.synod.design.architecture.FileCheck;
import dev.synod.design.architecture.FileCheck.CheckedBy;
import dev.synod.design.architecture.Quantity;
import dev.synod.design.architecture.TransactionDesign;
import dev.synod.pages.design.DesignSummary;
import dev.synod.pages.design.DesignWords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints the summary of a design. */
final class DesignText {

  private static final int MAX_CAUSES = 3;
  private static final int MAX_ASSUMPTIONS = 4;

  private final Design design;
  private final DesignSummary summary;
  private final Terminal terminal;

  DesignText(Design design, Terminal terminal) {
    this.design = design;
    this.terminal = terminal;
    summary = DesignSummary.of(design);
  }

  /** Prints whether the requirements can be met, with machines and cost. */
  void printAnswer() {
    for (String line : TextTable.wrap(summary.answer(), terminal.columns())) {
      terminal.heading(line);
    }
  }

  /** Prints the changes since the previous design, and their causes. */
  void print(Changes changes) {
    List<String> causes = changes.causes();
    int more = causes.size() - MAX_CAUSES;
    if (changes.design().isEmpty()) {
      if (!causes.isEmpty()) {
        terminal.entry(
            "Unchanged since the last design, though "
                + causes.getFirst()
                + (causes.size() == 1 ? "" : ", and %d more".formatted(causes.size() - 1)));
      }
      return;
    }
    terminal.line("");
    terminal.line("Changed since the last design:");
    changes.design().forEach(change -> terminal.paragraph("  ", change));
    String head = "  because ";
    for (String cause : causes.subList(0, more > 1 ? MAX_CAUSES : causes.size())) {
      terminal.paragraph(head, cause);
      head = " ".repeat(head.length());
    }
    if (more > 1) {
      terminal.line(head + "and " + more + " more");
    }
  }

  /** Prints the data classes, transactions, conflicts and open points. */
  void printDecisions() {
    if (!summary.classes().isEmpty()) {
      terminal.line("");
      new ClassTable(summary.classes(), terminal).print();
    }
    List<Assumption> notices =
        design.assumptions().stream()
            .filter(each -> each.id().startsWith(Assumption.NOTICE))
            .toList();
    if (!notices.isEmpty()) {
      terminal.line("");
      notices.forEach(each -> terminal.entry(each.statement()));
    }
    if (!design.transactions().isEmpty()) {
      terminal.line("");
      design.transactions().forEach(this::print);
    }
    if (!design.conflicts().isEmpty()) {
      terminal.line("");
      for (Conflict each : design.conflicts()) {
        terminal.entry(each.id() + ": " + missed(each) + each.explanation());
      }
    }
    if (!design.undecided().isEmpty()) {
      terminal.line("");
      for (Undecided each : design.undecided()) {
        terminal.entry(each.id() + " is open: " + each.reason());
      }
    }
  }

  /** What the nearest design has instead of what is asked. */
  static String missed(Conflict conflict) {
    return conflict.missed().isEmpty() ? "" : conflict.missedSentence() + ". ";
  }

  private void print(TransactionDesign transaction) {
    DoubleSummaryStatistics millis =
        transaction.latency().stream()
            .mapToDouble(TransactionDesign.Latency::p99Ms)
            .summaryStatistics();
    String fastest = "%.0f".formatted(millis.getMin());
    String slowest = "%.0f".formatted(millis.getMax());
    String range = fastest.equals(slowest) ? slowest : fastest + "–" + slowest;
    terminal.entry(
        "%s: %s%s"
            .formatted(
                transaction.id(),
                DesignWords.of(transaction.pattern()),
                millis.getCount() == 0 ? "" : ", p99 " + range + " ms"));
  }

  /**
   * Prints assumptions, next steps, output files and commands.
   *
   * @param file the requirements
   * @param proven whether the design has been simulated
   */
  void printNextSteps(Path file, DesignFolder results, boolean proven) {
    printAssumptions();
    terminal.line("");
    terminal.line("Next:");
    int number = 1;
    for (String step : summary.nextSteps()) {
      terminal.paragraph("  " + number++ + ". ", step);
    }
    terminal.line("");
    printFiles(results);
    boolean usual = results.folder().equals(DesignFolder.DEFAULT);
    String command =
        "./synod design " + quoted(file) + (usual ? "" : " -o " + quoted(results.folder()));
    List<String> commands = new ArrayList<>();
    subject().ifPresent(name -> commands.add(command + " --explain " + name));
    if (!proven
        && design.classes().stream().anyMatch(each -> each.replication().scheme().isSimulated())) {
      commands.add(command + " --prove");
    }
    if (!design.deployments().isEmpty()
        && design.deployments().stream().allMatch(DesignText::isRehearsed)) {
      commands.add("sudo ./synod rehearse" + (usual ? "" : " " + quoted(results.folder())));
    }
    String head = "Type  ";
    for (String each : commands) {
      terminal.line(head + each);
      head = "      ";
    }
  }

  /** Whether such a configuration has passed a rehearsal. */
  private static boolean isRehearsed(Deployment deployment) {
    FileCheck files = deployment.files();
    return files != null && files.checkedBy() == CheckedBy.REHEARSAL;
  }

  private void printFiles(DesignFolder results) {
    terminal.paragraph("Read  ", results.report() + ": reasons, figures");
    if (!design.deployments().isEmpty()) {
      terminal.paragraph("      ", results.instructions() + ": how to set it up");
    }
  }

  /** The path, quoted for a shell if needed. */
  static String quoted(Path file) {
    String path = file.toString();
    return path.matches("[A-Za-z0-9_./+:@%,=-]+") ? path : "'" + path.replace("'", "'\\''") + "'";
  }

  /** The first conflict or data class, as an example for {@code --explain}. */
  private Optional<String> subject() {
    return Stream.concat(
            design.conflicts().stream()
                .filter(conflict -> conflict.subject() != Subject.REQUIREMENT)
                .map(Conflict::id),
            design.classes().stream().map(ClassDesign::id))
        .findFirst();
  }

  /** Prints the assumptions that would change the decision at another value. */
  private void printAssumptions() {
    TextTable table = new TextTable("assumed", " value", " another design at", "which is");
    List<Assumption> decisive =
        design.assumptions().stream().filter(each -> each.flipsAt() != null).toList();
    for (Assumption each : decisive.subList(0, Math.min(MAX_ASSUMPTIONS, decisive.size()))) {
      String other = each.changes() == null ? "" : each.changes();
      table.row(each.statement(), words(each.value()), words(each.flipsAt()), other);
    }
    if (!decisive.isEmpty()) {
      terminal.line("");
      table.print(terminal, "");
    }
  }

  private static String words(@Nullable Quantity figure) {
    return figure == null ? "" : DesignWords.of(figure);
  }
}
