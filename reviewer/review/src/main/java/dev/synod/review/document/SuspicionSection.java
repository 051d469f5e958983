package dev.synod.review.document;

import dev.synod.design.architecture.Formatting;
import dev.synod.engines.store.Location;
import dev.synod.report.document.Part;
import dev.synod.report.html.Block;
import dev.synod.report.html.Block.Entry.Detail;
import dev.synod.report.html.Block.Entry.Name;
import dev.synod.report.html.Markup;
import dev.synod.review.application.rules.Occurrence;
import dev.synod.review.application.rules.Suspicion;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The open suspicions about the application.
 *
 * @param ofChange whether they are those of one change, which are never shortened
 */
record SuspicionSection(List<Suspicion> suspicions, boolean details, boolean ofChange) {

  private static final int MOST_PLACES = 2;
  private static final int MOST_IDS = 5;

  /** A screen shows one suspicion of each rule before it repeats a rule. */
  Part<Priority> part() {
    List<Suspicion> leading =
        Groups.by(suspicions, Suspicion::fault).stream().map(List::getFirst).toList();
    return Priority.part(
        suspicions,
        each -> priority(each, leading),
        shown ->
            Markup.all(
                new Block.Heading(
                    "Suspicions from reading the source (synod hunt can confirm them)"),
                Markup.all(shown.stream().map(this::entry).toList()),
                omitted(shown)));
  }

  private Priority priority(Suspicion suspicion, List<Suspicion> leading) {
    if (ofChange) {
      return Priority.REQUIRED;
    }
    return leading.contains(suspicion) && !suspicion.hasLowRank()
        ? Priority.SUSPICION
        : Priority.MINOR;
  }

  private Markup omitted(List<Suspicion> shown) {
    List<Suspicion> rest = suspicions.stream().filter(each -> !shown.contains(each)).toList();
    List<String> names =
        rest.size() <= MOST_IDS
            ? rest.stream().map(Suspicion::id).toList()
            : Groups.counted(rest.stream().map(each -> each.fault().rule()).toList());
    return rest.isEmpty()
        ? Markup.none()
        : Block.paragraph(
            Formatting.count(rest.size(), "more suspicion")
                + ": "
                + String.join(", ", names)
                + ".");
  }

  private Block entry(Suspicion suspicion) {
    int most = details ? Integer.MAX_VALUE : MOST_PLACES;
    List<Occurrence> occurrences = suspicion.occurrences();
    List<String> ids =
        occurrences.stream()
            .map(each -> each.id() + " " + remark(each.location(), !each.doubts().isEmpty()))
            .toList();
    List<String> places =
        suspicion.otherPlaces().stream()
            .filter(at -> occurrences.stream().map(Occurrence::location).noneMatch(at::equals))
            .map(this::place)
            .toList();
    List<Detail> lines = new ArrayList<>();
    lines.add(new Detail("Path", path(suspicion)));
    lines.add(new Detail("Trigger", occurrences.getFirst().fault().event()));
    lines.add(new Detail("Fix", suspicion.advice().fix()));
    if (details) {
      suspicion.advice().otherFixes().forEach(each -> lines.add(new Detail("Or", each)));
    }
    Stream.of(
            new Detail(
                ids.size() == 1 ? "ID" : "IDs", Groups.some(ids, ofChange ? ids.size() : most)),
            new Detail("Also from", Groups.some(suspicion.otherEntryPoints(), most)),
            new Detail("Also at", Groups.some(places, most)))
        .filter(each -> !each.text().isEmpty())
        .forEach(lines::add);
    return new Block.Entry(
        List.of(new Name(suspicion.id(), remark(suspicion.location(), suspicion.hasLowRank()))),
        suspicion.problem(),
        lines);
  }

  private String remark(Location at, boolean lowRank) {
    return "(" + place(at) + (lowRank ? ", low rank)" : ")");
  }

  private String path(Suspicion suspicion) {
    return suspicion.path().stream()
        .map(step -> step.name() + (details ? " (" + withoutDirectory(step.location()) + ")" : ""))
        .collect(Collectors.joining(" > "));
  }

  private String place(Location at) {
    return details ? at.toString() : withoutDirectory(at);
  }

  /** The form of a stack trace, which an IDE turns into a link. */
  private static String withoutDirectory(Location at) {
    return new Location(at.file().replaceFirst(".*[/\\\\]", ""), at.line(), "").toString();
  }
}
