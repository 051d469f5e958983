package dev.synod.pages.design;

import dev.synod.design.rehearsal.RehearsalResult;
import dev.synod.design.rehearsal.RehearsalResult.DataClass;
import dev.synod.design.rehearsal.RehearsalResult.Failure;
import dev.synod.design.rehearsal.RehearsalResult.Finding;
import dev.synod.design.rehearsal.RehearsalResult.Instruction;
import dev.synod.design.rehearsal.RehearsalResult.Pause;
import dev.synod.design.rehearsal.RehearsalResult.Verdict;
import dev.synod.report.html.Block;
import dev.synod.report.html.Element;
import dev.synod.report.html.Html;
import dev.synod.report.html.HtmlWriter;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Numbers;
import dev.synod.report.html.Page;
import dev.synod.report.html.Table;
import dev.synod.report.html.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a design's page that a rehearsal fills in. A rehearsal comes later than the page and
 * its simulation, so the page has places for it.
 */
public final class RehearsalParts {

  private static final String SECTION = "rehearsal";

  private RehearsalParts() {}

  private static final Pattern CELL =
      Pattern.compile("(?s)<span[^>]* id=\"(rehearsed-[^\"]*)\"[^>]*>.*?</span>");

  /** The place for the verdict on a guarantee of a class. */
  static Element cell(String dataClass, String guarantee) {
    return empty(id(dataClass, guarantee));
  }

  private static Element empty(String id) {
    return Element.of("span", "not yet").as("quiet").with("id", id);
  }

  /** A unique id: characters other than letters and digits are written in hexadecimal. */
  private static String id(String dataClass, String guarantee) {
    return "rehearsed-"
        + Pattern.compile("[^A-Za-z0-9]")
            .matcher(dataClass + "/" + guarantee)
            .replaceAll(other -> "-%x-".formatted((int) other.group().charAt(0)));
  }

  /** The section before a rehearsal. */
  static Page.Section section() {
    return new Page.Section(
        SECTION,
        "Rehearsal",
        List.of(
            Element.of("p", "Not rehearsed. ")
                .add(Element.of("code", "./synod rehearse"))
                .add(
                    " with the folder of this page starts the system on this computer, breaks what"
                        + " the design claims to survive, and writes the result here.")));
  }

  /** A design's page with the result of a rehearsal. */
  public static String fill(String page, RehearsalResult result) {
    String empty =
        CELL.matcher(page)
            .replaceAll(cell -> Matcher.quoteReplacement(HtmlWriter.piece(empty(cell.group(1)))));
    String filled = replace(empty, "section", SECTION, section(result));
    for (DataClass each : result.classes()) {
      for (Finding finding : each.findings()) {
        String id = id(each.id(), finding.guarantee());
        filled = replace(filled, "span", id, mark(finding.verdict()).with("id", id));
      }
    }
    return filled;
  }

  private static String replace(String page, String name, String id, Element element) {
    Pattern place = Pattern.compile("(?s)<%s[^>]* id=\"%s\"[^>]*>.*?</%1$s>".formatted(name, id));
    return place.matcher(page).replaceFirst(Matcher.quoteReplacement(HtmlWriter.piece(element)));
  }

  private static Element section(RehearsalResult result) {
    List<Markup> content = new ArrayList<>();
    content.add(Element.of("h2", "Rehearsal"));
    content.add(
        Element.of(
            "p",
            "On %s, in %.0f minutes on one computer: the machines ran as small Debian systems, and"
                    .formatted(result.date(), result.minutes())
                + " the commands of build/README.md were typed there."));
    content.addAll(verdicts(result));
    if (result.logs() != null) {
      content.add(Element.of("p", "Histories and logs: " + result.logs()));
    }
    List<String> differences = new ArrayList<>();
    result.engines().forEach(engine -> differences.add(engine.name() + ": " + engine.packages()));
    differences.addAll(result.replaced());
    content.add(
        Html.fold("What ran, and what differs from production", Html.list("ul", differences)));
    return Element.of("section", content).with("id", SECTION);
  }

  /** What was followed, broken and judged, for the page and the terminal. */
  public static List<Markup> verdicts(RehearsalResult result) {
    List<Markup> parts = new ArrayList<>();
    parts.add(new Block.Heading("Instructions that were followed"));
    for (Instruction each : result.instructions()) {
      String what = (each.section() + " " + each.engine()).strip();
      parts.add(verdict(each.verdict(), what, each.explanation()));
    }
    parts.add(failures(result.failures()));
    for (DataClass each : result.classes()) {
      parts.add(new Block.Heading(each.id() + ", " + Numbers.count(each.calls()) + " calls"));
      for (Finding finding : each.findings()) {
        parts.add(verdict(finding.verdict(), finding.guarantee(), finding.explanation()));
      }
    }
    return parts;
  }

  private static Markup verdict(Verdict verdict, String what, @Nullable String explanation) {
    Block line =
        new Block.Paragraph(
            "%-10s".formatted(Words.of(verdict)),
            what,
            Element.of("div", mark(verdict)).add(" " + what));
    return explanation == null
        ? line
        : Markup.all(
            line,
            Element.of("pre", explanation),
            Markup.all(explanation.lines().map(each -> Block.onlyPrinted(" ", each)).toList()));
  }

  private static Table<?> failures(List<Failure> failures) {
    record Row(String failure, Pause pause) {}
    List<Row> rows = new ArrayList<>();
    failures.forEach(each -> each.pauses().forEach(pause -> rows.add(new Row(each.name(), pause))));
    return Table.stacking("Failures, and how long operations waited", rows)
        .words("Failure", Row::failure)
        .names("Class", row -> row.pause.dataClass())
        .numbers(
            "Paused",
            row -> row.pause.seconds() == null ? "for good" : seconds(row.pause.seconds()))
        .numbers("Predicted", row -> seconds(row.pause.predictedSeconds()))
        .numbers("Allowed", row -> seconds(row.pause.allowedSeconds()))
        .names("", row -> new Table.Cell(Words.of(row.pause.verdict()), mark(row.pause.verdict())));
  }

  /** A time in a readable unit, or a dash. */
  private static String seconds(@Nullable Double seconds) {
    return seconds == null
        ? "–"
        : seconds >= 60
            ? FailureWords.time(1_000 * seconds)
            : String.format(Locale.ROOT, "%.1f s", seconds);
  }

  private static Element mark(Verdict verdict) {
    return switch (verdict) {
      case HOLDS -> Element.of("span", "✓ holds").as("verdict holds");
      case VIOLATED -> Element.of("span", "✗ violated").as("verdict violated");
      case UNKNOWN -> Element.of("span", "? unknown").as("verdict open");
    };
  }
}
