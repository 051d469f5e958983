package dev.synod.pages;

import static dev.synod.pages.ComparisonWords.count;
import static dev.synod.pages.ComparisonWords.rate;

import dev.synod.core.evidence.Comparison;
import dev.synod.core.evidence.Comparison.Conditions;
import dev.synod.core.evidence.Comparison.Profile;
import dev.synod.core.evidence.Comparison.RoundTrip;
import dev.synod.core.evidence.Comparison.Site;
import dev.synod.core.evidence.Comparison.Step;
import dev.synod.core.evidence.Evidence.Latency;
import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Guarantee;
import dev.synod.report.evidence.ClaimsSection;
import dev.synod.report.html.Block;
import dev.synod.report.html.Element;
import dev.synod.report.html.FactList;
import dev.synod.report.html.Html;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Numbers;
import dev.synod.report.html.Page;
import dev.synod.report.html.Table;
import dev.synod.report.html.Table.Column;
import dev.synod.report.plot.Axis;
import dev.synod.report.plot.Bars;
import dev.synod.report.plot.CurvePlot;
import dev.synod.report.plot.CurvePlot.Curve;
import dev.synod.report.plot.CurvePlot.Point;
import dev.synod.report.plot.LatencyPlot;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The page that compares protocols. */
public final class ComparisonPage {

  private static final Column WRITE_MESSAGES = Column.numbers("Messages a write");
  private static final Column READ_MESSAGES = Column.numbers("Messages a read");
  private static final Column SYNCS = Column.numbers("Disk syncs a write");

  private final Conditions conditions;
  private final List<Profile> profiles;

  private ComparisonPage(Comparison comparison) {
    conditions = comparison.conditions();
    profiles = comparison.profiles();
  }

  /** The page of a comparison of at least one protocol. */
  public static Page of(Comparison comparison) {
    return new ComparisonPage(comparison).page();
  }

  private Page page() {
    String names = profiles.stream().map(Profile::protocol).collect(Collectors.joining(", "));
    String load =
        "%s; %d\u00a0%% of operations read"
            .formatted(ComparisonWords.nodes(conditions), conditions.readPercent());
    return new Page(
        names,
        List.of(
            Page.title("comparison", names, Markup.text(load + ".")),
            Block.onlyPrinted(load + "; seeds " + seeds())),
        List.of(overview(), latency(), crash(), load(), conditions()),
        "Written by Synod. The figures apply to this network, these machines and this load.");
  }

  private String seeds() {
    return conditions.firstSeed() + " to " + (conditions.firstSeed() + conditions.seeds() - 1);
  }

  private Page.Section overview() {
    Table table =
        Table.stacking(
            "Guarantees and costs of each protocol",
            Column.names("Protocol"),
            Column.phrases("Promises clients"),
            Column.words("Survives the loss of"),
            Column.numbers("Pause after a crash").onlyDrawn(),
            Column.numbers("Ops/s at most"),
            WRITE_MESSAGES.onlyDrawn(),
            READ_MESSAGES.onlyDrawn(),
            SYNCS.onlyDrawn());
    for (Profile profile : profiles) {
      table.row(
          profile.protocol(),
          ComparisonWords.promise(profile),
          ComparisonWords.survives(profile, conditions),
          seconds(profile.outage().medianMillis()),
          rate(profile.capacity().perSecond()),
          count(profile.write().messages()),
          count(profile.read().messages()),
          count(profile.write().syncs()));
    }
    return new Page.Section(
        "overview",
        "Overview",
        List.of(),
        List.of(
            table.block(),
            Markup.all(limits().stream().map(Block::onlyPrinted).toList()),
            Element.of(
                "p",
                "Compare protocols with equal guarantees and resilience: waiting for fewer or"
                    + " nearer nodes is faster."),
            Html.folds(List.of(Html.fold("Definitions of the guarantees", promises())))));
  }

  private Markup promises() {
    Map<Guarantee, String> promisedBy = new LinkedHashMap<>();
    for (Profile profile : profiles) {
      for (Guarantee guarantee : profile.guarantees()) {
        if (!(guarantee instanceof Consistency model) || profile.strongest().contains(model)) {
          promisedBy.merge(guarantee, profile.protocol(), (all, one) -> all + ", " + one);
        }
      }
    }
    Table table =
        Table.stacking(
            "The strongest consistency of each protocol, and its inner guarantees",
            Column.phrases("Promise"),
            Column.phrases("Of"),
            Column.words("Statement"));
    promisedBy.forEach(
        (guarantee, by) -> table.row(guarantee.id(), by, ClaimsSection.statement(guarantee)));
    return table.drawn();
  }

  private static String seconds(double millis) {
    return unbroken(ComparisonWords.seconds(millis));
  }

  private static String unbroken(String words) {
    return words.replace(' ', '\u00a0');
  }

  // ---- latency

  private Page.Section latency() {
    List<Markup> content = new ArrayList<>();
    for (String operation : List.of("write", "read")) {
      List<LatencyPlot.Row> rows = new ArrayList<>();
      for (Site site : conditions.regions()) {
        for (Profile profile : profiles) {
          latency(profile, site.region(), operation)
              .ifPresent(latency ->
                  rows.add(
                      new LatencyPlot.Row(
                          site.region(), profile.protocol(), null, latency.simulated())));
        }
      }
      if (!rows.isEmpty()) {
        String name = operation.equals("write") ? "Writes" : "Reads";
        content.add(
            Element.of(
                "div",
                Element.of("h3", name),
                LatencyPlot.byRegion(rows),
                LatencyPlot.legend(rows),
                figures(name, operation)));
      }
    }
    return new Page.Section("latency", "Latency", List.of(Element.of("div", content).as("pair")));
  }

  private Optional<Latency> latency(Profile profile, String region, String operation) {
    return profile.latencies().stream()
        .filter(latency -> latency.region().equals(region) && latency.operation().equals(operation))
        .findFirst();
  }

  private Block figures(String name, String operation) {
    List<Column> columns = new ArrayList<>(List.of(Column.names(name + ", p50 / p99 ms")));
    conditions.regions().forEach(site -> columns.add(Column.numbers(site.region())));
    Table table =
        Table.narrow(
            "Latency of a %s by client region".formatted(operation),
            columns.toArray(new Column[0]));
    for (Profile profile : profiles) {
      List<String> cells = new ArrayList<>(List.of(profile.protocol()));
      for (Site site : conditions.regions()) {
        cells.add(
            latency(profile, site.region(), operation)
                .map(latency -> unbroken(ComparisonWords.percentiles(latency.simulated())))
                .orElse("–"));
      }
      table.row(cells.toArray());
    }
    return table.block();
  }

  // ---- failover

  private Page.Section crash() {
    double longest =
        profiles.stream()
            .mapToDouble(profile -> profile.outage().worstMillis())
            .filter(Double::isFinite)
            .max()
            .orElse(1);
    Table table =
        Table.narrow(
            "Median time without an acknowledged write for some clients; the mark is the worst of "
                + Numbers.count(conditions.seeds(), "seed", "seeds"),
            Column.names("After a crash"),
            Column.numbers("No writes for"),
            Column.numbers("At worst"),
            Column.bars());
    for (Profile profile : profiles) {
      table.row(
          profile.protocol(),
          seconds(profile.outage().medianMillis()),
          seconds(profile.outage().worstMillis()),
          Bars.share(
              profile.outage().medianMillis(), profile.outage().worstMillis(), 1.02 * longest));
    }
    Element words =
        Element.of(
            "p",
            ("In each seed, every node crashes once, and the worst crash counts: that of the"
                 + " leader, if there is one. Nodes suspect a leader after at least %s of silence,"
                 + " and clients try another node after %s.")
                .formatted(
                    seconds(conditions.electionMillis()), seconds(conditions.clientMillis())));
    return new Page.Section("crash", "A crash", List.of(words, table.block()));
  }

  // ---- load

  private Page.Section load() {
    double most =
        profiles.stream().mapToDouble(profile -> profile.capacity().perSecond()).max().orElse(1);
    Table table =
        Table.narrow(
            "Maximum operations a second, and the utilisation of the busiest node",
            Column.names("Protocol"),
            Column.numbers("A second"),
            Column.numbers("Busy"),
            Column.bars());
    for (Profile profile : profiles) {
      double perSecond = profile.capacity().perSecond();
      table.row(
          profile.protocol(),
          rate(perSecond),
          unbroken(ComparisonWords.percent(profile.capacity().busy())),
          Bars.share(perSecond, 0, Math.max(1, most)));
    }
    List<Markup> content = new ArrayList<>(List.of(table.drawn()));
    List<String> limits = limits();
    if (!limits.isEmpty()) {
      content.add(Html.bullets(limits));
    }
    for (int first = 0; first < profiles.size(); first += CurvePlot.MOST_CURVES) {
      int last = Math.min(profiles.size(), first + CurvePlot.MOST_CURVES);
      content.add(curves(profiles.subList(first, last), most));
    }
    content.add(costs());
    return new Page.Section("load", "Load", content);
  }

  private List<String> limits() {
    return profiles.stream().map(ComparisonWords::limit).filter(words -> !words.isEmpty()).toList();
  }

  /** The last columns of the overview, which is too wide for a terminal. */
  private Block costs() {
    Table table = Table.narrow("", Column.names("In total"), WRITE_MESSAGES, READ_MESSAGES, SYNCS);
    for (Profile profile : profiles) {
      table.row(
          profile.protocol(),
          count(profile.write().messages()),
          count(profile.read().messages()),
          count(profile.write().syncs()));
    }
    return table.block().onlyPrinted();
  }

  private Element curves(List<Profile> some, double most) {
    List<Curve> curves = new ArrayList<>();
    for (Profile profile : some) {
      List<Point> points = new ArrayList<>();
      for (Step step : profile.capacity().steps()) {
        points.add(new Point(step.perSecond(), step.latency().p99Millis()));
      }
      curves.add(new Curve(curves.size(), profile.protocol(), points));
    }
    DoubleSummaryStatistics latencies =
        profiles.stream()
            .flatMap(profile -> profile.capacity().steps().stream())
            .mapToDouble(step -> step.latency().p99Millis())
            .summaryStatistics();
    String words = "p99 latency in milliseconds by operations a second";
    return Element.of(
        "figure",
        CurvePlot.of(
            Axis.upTo(most, ""),
            Axis.logarithmic(latencies.getMin(), latencies.getMax(), "ms"),
            curves,
            words + "; up to " + rate(most)),
        Element.of("figcaption", words + "."));
  }

  // ---- conditions

  private Page.Section conditions() {
    FactList facts = new FactList();
    for (RoundTrip trip : conditions.roundTrips()) {
      facts.add(trip.from() + " – " + trip.to(), Numbers.millis(trip.millis()) + "\u00a0ms");
    }
    facts
        .add("Read processing time", micros(conditions.machine().readMicros()))
        .add("Write processing time", micros(conditions.machine().writeMicros()))
        .add("Message processing time", micros(conditions.machine().messageMicros()))
        .add("Seeds", seeds());
    Element words =
        Element.of(
            "p",
            "All protocols have the same load: clients in every region send equally many"
                + " operations, to the nearest node or the leader, at the strongest consistency of"
                + " the protocol. Nodes are placed for the lowest latency in the first region."
                + " Protocols have their default options.");
    return new Page.Section("conditions", "Conditions", List.of(words, facts.drawn()));
  }

  private static String micros(double micros) {
    return Numbers.count(Math.round(micros)) + "\u00a0µs";
  }
}
