package dev.synod.pages;

import dev.synod.partitioning.quality.Balance;
import dev.synod.partitioning.quality.LossProbability;
import dev.synod.partitioning.quality.Survey;
import dev.synod.report.html.Element;
import dev.synod.report.html.FactList;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Numbers;
import dev.synod.report.html.Page;
import dev.synod.report.html.Table;
import dev.synod.report.html.Table.Column;
import dev.synod.report.plot.Bars;
import dev.synod.report.plot.LoadPlot;
import java.util.List;
import java.util.Locale;

/** The page of a partitioning scheme. */
public final class PartitioningPage {

  private static final int LONGEST_KEY = 60;

  private PartitioningPage() {}

  /**
   * Writes the page.
   *
   * @param scheme the name of the scheme
   * @param source the origin of the keys
   */
  public static String html(String scheme, String source, Survey survey) {
    List<Markup> top =
        List.of(
            Element.of("p", "Synod, partitioning").as("kicker"),
            Element.of("h1", scheme + ", keys of " + source),
            Element.of("p", sentence(survey)).as("lead"),
            facts(survey));
    return Page.write(
        scheme + " – Synod",
        top,
        sections(survey),
        "Written by Synod. The figures apply to these keys and this cluster.");
  }

  /** The numbers at the head of the page. */
  private static Element facts(Survey survey) {
    return new FactList()
        .add("Nodes", Numbers.count(survey.cluster().size()))
        .add("Replicas", Numbers.count(survey.replicas()))
        .add("Keys", Numbers.count(survey.keys()))
        .add("Peak to average, keys", decimal(survey.keyBalance().peakToAverage()))
        .add("Peak to average, requests", decimal(survey.loadBalance().peakToAverage()))
        .add("Hottest key", percent(survey.hottest().share()))
        .drawn();
  }

  /** The sentence below the title. */
  private static String sentence(Survey survey) {
    String busiest =
        "The busiest node gets %s times its share of the requests"
            .formatted(decimal(survey.loadBalance().peakToAverage()));
    return survey.changes().isEmpty()
        ? busiest + "."
        : "%s, and %s of all copies move when a node is added."
            .formatted(busiest, percent(survey.changes().getFirst().movement().moved()));
  }

  private static List<Page.Section> sections(Survey survey) {
    return survey.changes().isEmpty()
        ? List.of(balance(survey), overlap(survey), hottest(survey))
        : List.of(balance(survey), movement(survey), overlap(survey), hottest(survey));
  }

  private static Page.Section balance(Survey survey) {
    Table table =
        Table.narrow(
            "Relative to each node's share by weight, which is 1",
            Column.words("Load of a node"),
            Column.numbers("Peak"),
            Column.numbers("Least"),
            Column.numbers("Deviation"));
    row(table, "Keys", survey.keyBalance());
    row(table, "Requests", survey.loadBalance());
    row(table, "Copies of keys", survey.copyBalance());
    return new Page.Section(
        "balance",
        "Balance",
        List.of(
            table.drawn(),
            plot("Keys by node, in descending order", survey.keyBalance()),
            plot("Requests by node, in descending order", survey.loadBalance())));
  }

  private static void row(Table table, String what, Balance balance) {
    table.row(
        Markup.text(what),
        Markup.text(decimal(balance.peakToAverage())),
        Markup.text(decimal(balance.leastToAverage())),
        Markup.text(decimal(balance.deviation())));
  }

  private static Element plot(String caption, Balance balance) {
    String description =
        "%s: from %s down to %s of the share"
            .formatted(
                caption, decimal(balance.peakToAverage()), decimal(balance.leastToAverage()));
    return Element.of(
        "figure",
        LoadPlot.of(balance.relatives(), description),
        Element.of("figcaption", caption + ", relative to its share."));
  }

  private static Page.Section movement(Survey survey) {
    double largest =
        survey.changes().stream()
            .mapToDouble(change -> Math.max(change.movement().moved(), change.movement().minimum()))
            .max()
            .orElse(0);
    Table table =
        Table.narrow(
            "Moved copies of keys; the mark is the minimum",
            Column.words("Change"),
            Column.numbers("Moved"),
            Column.numbers("Minimum"),
            Column.numbers("Ratio"),
            Column.numbers("Peak to average"),
            Column.bars(""));
    for (Survey.Change change : survey.changes()) {
      table.row(
          Markup.text(change.name()),
          Markup.text(percent(change.movement().moved())),
          Markup.text(percent(change.movement().minimum())),
          Markup.text(decimal(change.movement().ratio())),
          Markup.text(decimal(change.peakToAverage())),
          Bars.share(
              change.movement().moved(),
              change.movement().minimum(),
              Math.max(1.02 * largest, 1e-9)));
    }
    return new Page.Section("movement", "Movement", List.of(table.drawn()));
  }

  private static Page.Section overlap(Survey survey) {
    Survey.Overlap overlap = survey.overlap();
    Element facts =
        new FactList()
            .add("Different replica sets", Numbers.count(overlap.sets()))
            .add("Mean scatter width", decimal(overlap.mean()))
            .add("Least", Numbers.count(overlap.least()))
            .add("Most", Numbers.count(overlap.most()))
            .drawn();
    Table table =
        Table.narrow(
            "Probability that some key loses all replicas, by simultaneous node failures",
            Column.numbers("Failures"),
            Column.numbers("Probability"),
            Column.words("Basis"));
    for (Survey.Loss loss : survey.losses()) {
      table.row(
          Markup.text(Numbers.count(loss.failures())),
          Markup.text(probability(loss.probability().value())),
          Markup.text(basis(loss.probability())));
    }
    Element words =
        Element.of(
            "p",
            "A failed node is restored from as many others as its scatter width. With few replica"
                + " sets, losses are rare but larger.");
    return new Page.Section("loss", "Failures", List.of(words, facts, table.drawn()));
  }

  private static String basis(LossProbability probability) {
    return switch (probability.basis()) {
      case EXACT -> "exact";
      case SAMPLED -> "sampled, standard error " + probability(probability.error());
      case BOUNDED -> "upper bound, nearly exact";
    };
  }

  private static Page.Section hottest(Survey survey) {
    Survey.HotKey hottest = survey.hottest();
    String key = hottest.key().toString();
    String shown =
        key.codePointCount(0, key.length()) > LONGEST_KEY
            ? key.substring(0, key.offsetByCodePoints(0, LONGEST_KEY)) + "…"
            : key;
    Element words =
        Element.of("p", "The key ")
            .add(Element.of("code", shown))
            .add(
                " has %s of all requests, and %s of those to %s. No scheme divides a key."
                    .formatted(
                        percent(hottest.share()), percent(hottest.ofHolder()), hottest.holder()));
    return new Page.Section("hottest", "Hottest key", List.of(words));
  }

  private static String decimal(double number) {
    return String.format(Locale.ROOT, "%.3f", number);
  }

  private static String percent(double share) {
    return String.format(Locale.ROOT, "%.2f\u00a0%%", 100 * share);
  }

  private static String probability(double value) {
    return String.format(Locale.ROOT, value == 0 || value >= 1e-3 ? "%.4f" : "%.2e", value);
  }
}
