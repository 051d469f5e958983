package dev.synod.pages.design;

import dev.synod.design.architecture.CallPolicy;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.OperationDesign;
import dev.synod.design.architecture.Partitioning;
import dev.synod.report.html.Element;
import dev.synod.report.html.Html;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Numbers;
import dev.synod.report.html.Table;
import dev.synod.report.html.Table.Column;
import java.util.ArrayList;
import java.util.List;

/**
 * Folded details about the operations of a data class: which copies answer, partitions, timeouts
 * and retries.
 */
final class OperationDetails {

  private static final String CALLS =
      "An attempt ends after its timeout, all attempts together after the deadline. Before each"
          + " retry, a client waits for a random time between 0 and the backoff, which doubles up"
          + " to its cap. Retried is the maximum fraction of calls that are retries, and whether"
          + " they need an idempotency key. A hedged call asks a second copy if the first is slow."
          + " At once and Queued are the maximum numbers of running and waiting calls in each zone;"
          + " further calls are refused.";

  private OperationDetails() {}

  /** The details; empty if the design has none. */
  static List<Markup> of(ClassDesign dataClass) {
    List<Markup> folds = new ArrayList<>();
    if (!dataClass.operations().isEmpty()) {
      folds.add(Html.fold("Copies that answer", answers(dataClass)));
    }
    Partitioning partitioning = dataClass.partitioning();
    if (partitioning != null) {
      folds.add(Html.fold("Partitions", partitions(partitioning)));
    }
    if (!dataClass.calls().isEmpty()) {
      folds.add(
          Html.fold("Timeouts and retries", Element.of("p", CALLS).as("small"), calls(dataClass)));
    }
    return folds;
  }

  private static Element answers(ClassDesign dataClass) {
    Table table =
        Table.stacking(
            "Operations of " + dataClass.id(),
            Column.names("Operation"),
            Column.phrases("Answered by"),
            Column.words("Consistency"),
            Column.phrases("Why"));
    for (OperationDesign each : dataClass.operations()) {
      table.row(
          each.operation(),
          DesignWords.answers(each, dataClass),
          QuantityWords.of(each.consistency()),
          each.reason());
    }
    return table.drawn();
  }

  private static Markup partitions(Partitioning partitioning) {
    String help = String.join("; ", partitioning.hotKeyHelp());
    return Markup.all(
        Element.of(
            "p", Markup.text(partitioning.reason()), QuantityWords.basis(partitioning.basis())),
        Element.of(
            "p", "The busiest group gets " + Numbers.share(partitioning.largestShare()) + "."),
        help.isEmpty() ? Markup.none() : Element.of("p", "For keys with more load: " + help + "."));
  }

  private static Element calls(ClassDesign dataClass) {
    Table table =
        Table.broad(
            "How clients call " + dataClass.id() + "; times in milliseconds",
            Column.names("Operation"),
            Column.names("From"),
            Column.numbers("Timeout"),
            Column.numbers("Deadline"),
            Column.numbers("Attempts"),
            Column.numbers("Backoff"),
            Column.numbers("Retried"),
            Column.numbers("Hedged after"),
            Column.numbers("At once"),
            Column.numbers("Queued"));
    dataClass.calls().forEach(call -> table.row(cells(call)));
    return table.drawn();
  }

  private static Object[] cells(CallPolicy call) {
    Double hedge = call.hedgeAfterMs();
    return new Object[] {
      call.operation(),
      call.region(),
      millis(call.timeoutMs()),
      millis(call.deadlineMs()),
      Integer.toString(call.attempts()),
      millis(call.backoffBaseMs()) + " to " + millis(call.backoffCapMs()),
      Numbers.share(call.retryBudget()) + (call.idempotencyKey() ? ", with a key" : ""),
      hedge == null ? "–" : millis(hedge),
      Numbers.count(call.concurrency()),
      Numbers.count(call.queue())
    };
  }

  private static String millis(double millis) {
    return QuantityWords.number(millis, "ms");
  }
}
