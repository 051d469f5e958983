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
import dev.synod.report.html.Words;
import java.util.ArrayList;
import java.util.List;

/**
 * Folded details about the operations of a data class: which copies answer, partitions, timeouts
 * and retries.
 */
public final class OperationDetails {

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

  /** Which copies answer each operation, for the page and the terminal. */
  public static Markup answers(ClassDesign dataClass) {
    return Table.stacking("Operations of " + dataClass.id(), dataClass.operations())
        .names("Operation", OperationDesign::operation)
        .phrases("Answered by", each -> DesignWords.answers(each, dataClass))
        .words("Consistency", each -> Words.of(each.consistency()))
        .phrases("Why", OperationDesign::reason)
        .notPrinted();
  }

  private static Markup partitions(Partitioning partitioning) {
    String help = String.join("; ", partitioning.hotKeyHelp());
    return Markup.all(
        Element.of("p", QuantityWords.withBasis(partitioning.reason(), partitioning.basis())),
        Element.of(
            "p", "The busiest group gets " + Numbers.share(partitioning.largestShare()) + "."),
        help.isEmpty() ? Markup.none() : Element.of("p", "For keys with more load: " + help + "."));
  }

  private static Markup calls(ClassDesign dataClass) {
    return Table.broad(
            "How clients call " + dataClass.id() + "; times in milliseconds", dataClass.calls())
        .names("Operation", CallPolicy::operation)
        .names("From", CallPolicy::region)
        .numbers("Timeout", call -> millis(call.timeoutMs()))
        .numbers("Deadline", call -> millis(call.deadlineMs()))
        .numbers("Attempts", CallPolicy::attempts)
        .numbers(
            "Backoff", call -> millis(call.backoffBaseMs()) + " to " + millis(call.backoffCapMs()))
        .numbers(
            "Retried",
            call ->
                Numbers.share(call.retryBudget()) + (call.idempotencyKey() ? ", with a key" : ""))
        .numbers(
            "Hedged after",
            call -> call.hedgeAfterMs() == null ? null : millis(call.hedgeAfterMs()))
        .numbers("At once", call -> Numbers.count(call.concurrency()))
        .numbers("Queued", call -> Numbers.count(call.queue()));
  }

  private static String millis(double millis) {
    return QuantityWords.number(millis, "ms");
  }
}
