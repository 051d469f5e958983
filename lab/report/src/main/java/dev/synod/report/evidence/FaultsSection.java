package dev.synod.report.evidence;

import dev.synod.core.evidence.Evidence;
import dev.synod.report.html.Element;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Numbers;
import dev.synod.report.html.Page;
import dev.synod.report.html.Table;
import dev.synod.report.html.Table.Column;
import dev.synod.report.plot.Bars;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The number of faults that had an effect. */
public final class FaultsSection {

  private FaultsSection() {}

  /** The section. */
  public static Page.Section of(List<Evidence> evidence) {
    List<Markup> content = new ArrayList<>();
    content.add(
        Element.of(
            "p",
            "A fault counts if it had an effect: a partition if it blocked a message, a crash if"
                + " the node was up. The bars are logarithmic."));
    for (Evidence one : evidence) {
      if (evidence.size() > 1) {
        content.add(Element.of("h3", one.subject()));
      }
      content.add(table(one));
      activity(one).ifPresent(content::add);
    }
    return new Page.Section("faults", "Faults that took effect", content);
  }

  private static Element table(Evidence evidence) {
    if (evidence.faults().isEmpty()) {
      return Element.of("p", "None.").as("quiet");
    }
    long largest = evidence.faults().values().stream().mapToLong(Long::longValue).max().orElse(0);
    Table table =
        Table.narrow(
            "Faults in the runs of " + evidence.subject() + ", by kind",
            Column.words("Kind"),
            Column.numbers("Times"),
            Column.bars());
    for (Map.Entry<String, Long> fault : evidence.faults().entrySet()) {
      table.row(
          fault.getKey(),
          Numbers.count(fault.getValue()),
          effect(evidence, fault.getKey(), fault.getValue(), largest));
    }
    return table.drawn();
  }

  private static Markup effect(Evidence evidence, String kind, long count, long largest) {
    if (count == 0) {
      boolean planned = evidence.neverStruck().contains(kind);
      return Element.of("span", planned ? "planned, without effect" : "never").as("quiet");
    }
    return evidence.exercise().ineffective().contains(kind)
        ? Element.of("span", "no effect on this protocol").as("quiet")
        : Bars.count(count, largest);
  }

  /** Other activity, such as reconfigurations. */
  private static Optional<Element> activity(Evidence evidence) {
    if (evidence.exercise().activity().isEmpty()) {
      return Optional.empty();
    }
    String counts =
        evidence.exercise().activity().entrySet().stream()
            .map(each -> each.getKey() + " " + Numbers.count(each.getValue()))
            .collect(Collectors.joining(", "));
    return Optional.of(Element.of("p", "Other events: " + counts + ".").as("small quiet"));
  }
}
