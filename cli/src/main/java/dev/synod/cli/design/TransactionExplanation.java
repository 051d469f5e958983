package dev.synod.cli.design;

import dev.synod.cli.terminal.Terminal;
import dev.synod.cli.terminal.TextTable;
import dev.synod.design.architecture.TransactionDesign;
import dev.synod.design.architecture.TransactionDesign.RejectedPattern;
import dev.synod.design.architecture.TransactionDesign.Step;
import dev.synod.pages.design.DesignWords;
import java.util.List;

/** Explains how a transaction over several data classes works. */
record TransactionExplanation(TransactionDesign transaction, Terminal terminal) {

  void print() {
    terminal.heading(transaction.id() + ": " + DesignWords.of(transaction.pattern()));
    Explanations.print("because", transaction.reasons(), terminal);
    Explanations.print(
        "steps", transaction.steps().stream().map(each -> words(each)).toList(), terminal);
    Explanations.print("anomalies", transaction.anomalies(), terminal);
    if (!transaction.latency().isEmpty()) {
      TextTable latencies = new TextTable("from", " p50 ms", " p99 ms");
      transaction
          .latency()
          .forEach(each ->
              latencies.row(
                  each.region(), "%.1f".formatted(each.p50Ms()), "%.1f".formatted(each.p99Ms())));
      terminal.line("");
      latencies.print(terminal, "  ");
    }
    List<RejectedPattern> rejected = transaction.rejected();
    if (!rejected.isEmpty()) {
      TextTable others = new TextTable("not chosen", "because");
      rejected.forEach(each -> others.row(DesignWords.of(each.pattern()), each.why()));
      terminal.line("");
      others.print(terminal, "  ");
    }
  }

  private static String words(Step step) {
    return step.dataClass()
        + "."
        + step.op()
        + (step.compensate() == null ? "" : ", undone by " + step.compensate());
  }
}
