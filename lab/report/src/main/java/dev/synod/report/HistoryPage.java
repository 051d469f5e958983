package dev.synod.report;

import dev.synod.core.evidence.Evidence.Finding;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.guarantee.Witness;
import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.report.evidence.ClaimsSection;
import dev.synod.report.evidence.CounterexampleSection;
import dev.synod.report.evidence.Verdicts;
import dev.synod.report.evidence.WitnessFigure;
import dev.synod.report.html.Element;
import dev.synod.report.html.FactList;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Numbers;
import dev.synod.report.html.Page;
import dev.synod.report.picture.HistoryPicture;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The page of a checked history. */
final class HistoryPage {

  private HistoryPage() {}

  static String write(CheckedHistory checked) {
    String extent = "over " + calls(checked.history().size());
    List<Markup> top =
        List.of(
            Page.title(
                "checked history", checked.source(), Verdicts.sentence(checked.findings(), extent)),
            facts(checked.history()));
    List<Page.Section> sections = new ArrayList<>();
    sections.add(findings(checked.findings()));
    for (int i = 0; i < checked.findings().size(); i++) {
      if (checked.findings().get(i).verdict() instanceof Verdict.Violated(Witness witness)) {
        sections.add(violation("violation-" + i, witness));
      }
    }
    if (sections.size() == 1 && checked.history().size() > 0) {
      sections.add(history(checked.history()));
    }
    return new Page(
            checked.source(),
            top,
            sections,
            "Written by Synod. The verdicts apply to this history only.")
        .html();
  }

  private static String calls(long count) {
    return Numbers.count(count, "call", "calls");
  }

  private static Element facts(History history) {
    List<Call> calls = history.calls();
    return new FactList()
        .add("Calls", Numbers.count(calls.size()))
        .add("Processes", Numbers.count(calls.stream().map(Call::process).distinct().count()))
        .add("Keys", Numbers.count(calls.stream().flatMap(HistoryPage::keys).distinct().count()))
        .add("Took effect", Numbers.count(outcomes(calls, Outcome.Ok.class)))
        .add("Failed", Numbers.count(outcomes(calls, Outcome.Failed.class)))
        .add("Unknown", Numbers.count(outcomes(calls, Outcome.Unknown.class)))
        .drawn();
  }

  private static Stream<String> keys(Call call) {
    return call.operation() instanceof Operation.Transaction(List<Operation> operations)
        ? operations.stream().map(Operation::key)
        : Stream.of(call.operation().key());
  }

  private static long outcomes(List<Call> calls, Class<? extends Outcome> kind) {
    return calls.stream().filter(call -> kind.isInstance(call.outcome())).count();
  }

  private static Page.Section findings(List<Finding> findings) {
    Markup table =
        ClaimsSection.verdicts(findings).numbers("States visited", each -> effort(each.verdict()));
    return new Page.Section("findings", "Verdict", List.of(table));
  }

  private static String effort(Verdict verdict) {
    return switch (verdict) {
      case Verdict.Holds(Verdict.Effort effort) -> Numbers.count(effort.steps());
      case Verdict.Violated violated -> "–";
      case Verdict.Unknown unknown -> Numbers.count(unknown.effort().steps());
    };
  }

  private static Page.Section violation(String id, Witness witness) {
    List<Markup> content = new ArrayList<>();
    content.add(CounterexampleSection.explanation(witness));
    switch (witness) {
      case Witness.OfCalls calls ->
          content.add(
              WitnessFigure.calls(
                  id + "-calls", calls.calls(), calls.impossible(), calls.stateBefore()));
      case Witness.OfCycle cycle -> content.add(WitnessFigure.cycle(id + "-cycle", cycle));
      case Witness.OfState state -> {}
    }
    return new Page.Section(id, "Violation: " + name(witness), content);
  }

  private static String name(Witness witness) {
    String anomaly = witness instanceof Witness.OfCycle cycle ? ", " + cycle.anomaly() : "";
    return witness.guarantee().id() + anomaly;
  }

  private static Page.Section history(History history) {
    String name = history.size() > HistoryPicture.MOST ? "The first calls" : "The calls";
    Element figure = WitnessFigure.calls("history-calls", history.calls(), null, "");
    return new Page.Section("history", name, List.of(figure));
  }
}
