package dev.synod.pages.design;

import dev.synod.design.architecture.TransactionDesign;
import dev.synod.design.architecture.TransactionDesign.Latency;
import dev.synod.design.architecture.TransactionDesign.Pattern;
import dev.synod.design.architecture.TransactionDesign.Step;
import dev.synod.report.html.Element;
import dev.synod.report.html.Html;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Numbers;
import dev.synod.report.html.Page;
import dev.synod.report.html.Table;
import dev.synod.report.html.Table.Column;
import java.util.ArrayList;
import java.util.List;

/** The section about transactions over several data classes. */
final class TransactionsSection {

  private static final String NOTHING = "–";

  private TransactionsSection() {}

  static Page.Section of(List<TransactionDesign> transactions) {
    List<Markup> content = new ArrayList<>();
    for (TransactionDesign each : transactions) {
      content.add(Element.of("h3", each.id() + ": " + DesignWords.of(each.pattern())));
      content.add(
          Element.of("div", Element.of("div", words(each)), Element.of("div", latency(each)))
              .as("pair"));
    }
    return new Page.Section("transactions", "Transactions", content);
  }

  private static Markup words(TransactionDesign transaction) {
    List<Markup> words = new ArrayList<>();
    words.add(steps(transaction));
    words.add(sentences(transaction.reasons()));
    if (!transaction.anomalies().isEmpty()) {
      words.add(Element.of("h4", "Anomalies"));
      words.add(sentences(transaction.anomalies()));
    }
    words.add(rejected(transaction));
    return Markup.all(words);
  }

  private static Markup sentences(List<String> sentences) {
    return sentences.isEmpty() ? Markup.none() : Html.bullets(sentences);
  }

  private static Element steps(TransactionDesign transaction) {
    if (transaction.pattern() != Pattern.SAGA) {
      List<String> names = transaction.steps().stream().map(TransactionsSection::name).toList();
      return Element.of("p", "Steps: " + String.join(", ", names) + ".");
    }
    Table table =
        Table.narrow(
            "Steps of " + transaction.id() + ", in their order",
            Column.words("Operation"),
            Column.words("Undone by"),
            Column.words("Role"));
    for (Step each : transaction.steps()) {
      String compensate = each.compensate();
      table.row(
          name(each),
          compensate == null ? NOTHING : compensate,
          each.role() == null ? NOTHING : QuantityWords.of(each.role()));
    }
    return table.drawn();
  }

  static String name(Step step) {
    return step.dataClass() + "." + step.op();
  }

  private static Markup latency(TransactionDesign transaction) {
    if (transaction.latency().isEmpty()) {
      return Markup.none();
    }
    Table table =
        Table.narrow(
            "How long " + transaction.id() + " takes by the clients' region, in milliseconds",
            Column.names("Region"),
            Column.numbers("p50"),
            Column.numbers("p99"),
            Column.words("Basis"));
    for (Latency each : transaction.latency()) {
      table.row(
          each.region(),
          Numbers.millis(each.p50Ms()),
          Numbers.millis(each.p99Ms()),
          QuantityWords.of(each.basis()));
    }
    return table.drawn();
  }

  private static Markup rejected(TransactionDesign transaction) {
    if (transaction.rejected().isEmpty()) {
      return Markup.none();
    }
    return Html.fold(
        "Other patterns",
        sentences(
            transaction.rejected().stream()
                .map(each -> DesignWords.of(each.pattern()) + ": " + each.why())
                .toList()));
  }
}
