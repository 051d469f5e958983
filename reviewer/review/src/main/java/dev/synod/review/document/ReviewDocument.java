package dev.synod.review.document;

import dev.synod.design.architecture.Formatting;
import dev.synod.engines.store.DataStore;
import dev.synod.findings.Finding.Level;
import dev.synod.findings.Sarif;
import dev.synod.findings.Sarif.Notification;
import dev.synod.report.document.Document;
import dev.synod.report.document.Document.Quota;
import dev.synod.report.document.Part;
import dev.synod.report.document.PlainText;
import dev.synod.report.html.Block;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Table;
import dev.synod.review.application.SourceReview.Reason;
import dev.synod.review.application.SourceReview.Unread;
import dev.synod.review.findings.AcceptedOccurrences;
import dev.synod.review.findings.Gap;
import dev.synod.review.findings.Report;
import dev.synod.review.findings.Settings;
import dev.synod.review.findings.SourceFindings;
import dev.synod.review.findings.Wording;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Builds the blocks of a report, from which both text and Markdown are rendered. */
public final class ReviewDocument {

  private static final int SCREEN_LINES = 50;
  private static final int SCREEN_COLUMNS = 100;
  private static final int MOST_GAPS = 3;
  private static final int MOST_COVERED = 5;

  /** The order in which a screen is filled. */
  private static final List<Quota<Priority>> QUOTAS =
      List.of(
          Quota.all(Priority.REQUIRED),
          new Quota<>(Priority.NOTE, 1),
          new Quota<>(Priority.SUSPICION, 1),
          new Quota<>(Priority.STORE, 2),
          new Quota<>(Priority.EXPLANATION, 1),
          new Quota<>(Priority.NOTE, 3),
          new Quota<>(Priority.CLIENT, 1),
          new Quota<>(Priority.GAP, 1),
          new Quota<>(Priority.STORE, 8),
          Quota.all(Priority.SUSPICION),
          new Quota<>(Priority.RISK, 1),
          Quota.all(Priority.REQUIREMENT),
          Quota.all(Priority.NOTE),
          new Quota<>(Priority.EXPLANATION, 4),
          new Quota<>(Priority.GAP, MOST_GAPS - 1),
          Quota.all(Priority.STORE),
          Quota.all(Priority.CLIENT),
          Quota.all(Priority.RISK),
          Quota.all(Priority.EXPLANATION),
          Quota.all(Priority.MINOR));

  private final Report report;
  private final boolean ofFiles;

  /**
   * Prepares the document of a report.
   *
   * @param ofFiles whether files were reviewed, and not running databases
   */
  public ReviewDocument(Report report, boolean ofFiles) {
    this.report = report;
    this.ofFiles = ofFiles;
  }

  /** Returns everything except the summary. */
  public List<Markup> complete() {
    return document(true).content();
  }

  /** Returns what fits on a screen with the summary. No violation is left out for its length. */
  public List<Markup> screen() {
    Document<Priority> all = document(false);
    return withFooter(
        all.fitted(QUOTAS, excerpt -> height(withFooter(excerpt, all)) <= SCREEN_LINES), all);
  }

  /** Lays out some content for a terminal, and ends it with the summary. */
  public PlainText text(List<Markup> content, int columns) {
    Markup summary = new Block.Headline(report.summary(), Markup.none());
    return new PlainText(columns).add(content, "").add(List.of(summary), "").compact();
  }

  /** Suspicions are only notes unless they fail the review, since a scanner may gate on levels. */
  public ObjectNode sarif(String version, boolean failOnSuspicion) {
    Level ofSource = failOnSuspicion ? Level.RISK : Level.UNKNOWN;
    List<Notification> all = new ArrayList<>();
    for (Gap gap : report.skipped()) {
      all.add(new Notification(Level.UNVERIFIED, "Skipped: " + gap.reason(), gap.location()));
    }
    for (Report.Store each : report.stores()) {
      DataStore store = each.topology();
      Overview.doubt(store)
          .map(doubt -> new Notification(Level.UNKNOWN, store.id() + " " + doubt, store.location()))
          .ifPresent(all::add);
    }
    report.source().review().unread().stream()
        .filter(each -> each.reason() == Reason.INVALID_FILE)
        .forEach(each ->
            all.add(new Notification(ofSource, SourceFindings.describe(each), each.location())));
    Stream.of(
            Overview.assumptions(report),
            Overview.development(report).stream().toList(),
            report.notes(),
            List.of(report.source().limits()))
        .flatMap(List::stream)
        .forEach(note -> all.add(new Notification(Level.UNKNOWN, note, null)));
    Set<String> inSource = report.source().coveredBy(AcceptedOccurrences.Kind.COMMENT).keySet();
    return new Sarif("Synod", version, Path.of(""), Path.of(""))
        .log(report.allFindings(ofSource), all, true, inSource);
  }

  /** A terminal wraps an identifier that is longer than a line. */
  private int height(List<Markup> content) {
    return text(content, SCREEN_COLUMNS).lines().stream()
        .mapToInt(line -> Math.max(1, Math.ceilDiv(line.text().length(), SCREEN_COLUMNS)))
        .sum();
  }

  private static List<Markup> withFooter(Document<Priority> excerpt, Document<Priority> all) {
    int notes =
        Stream.of(Priority.EXPLANATION, Priority.NOTE)
            .mapToInt(kind -> (int) (all.count(kind) - excerpt.count(kind)))
            .sum();
    String more =
        notes == 0 ? "" : ", and " + Formatting.count(notes, "more note") + " on its limits";
    return List.of(
        Markup.all(excerpt.content()),
        Block.paragraph("Add --details for the complete report" + more + "."));
  }

  private Document<Priority> document(boolean details) {
    List<Part<Priority>> parts = new ArrayList<>();
    SourceFindings source = report.source();
    FindingSection findings = new FindingSection(report, details);
    if (ofFiles) {
      parts.add(
          new SuspicionSection(source.openSuspicions(), details, report.since() != null).part());
      parts.add(Overview.table(report, details));
      parts.add(paragraphs(Overview.uncertainties(report), Priority.EXPLANATION));
      parts.add(paragraphs(Overview.assumptions(report), Priority.EXPLANATION));
    }
    parts.add(Priority.part(report.checks(), check -> Priority.REQUIREMENT, this::requirements));
    parts.add(findings.findings());
    parts.add(Part.of(Groups.ofStores(report.stores()), Priority.DETAIL, ReviewDocument::stores));
    parts.add(findings.sources());
    parts.add(broadAcceptances(details || report.since() != null));
    parts.add(Part.whole(Priority.REQUIRED, () -> new Block.Heading("Scope")));
    List<String> unreadable =
        Stream.concat(gaps(Gap::isUnreadableFile).stream(), unread(true).stream()).toList();
    parts.add(
        Priority.part(unreadable, each -> Priority.GAP, list("Unreadable files", unreadable)));
    parts.add(optionalList("Remote sources", gaps(Gap::isRemote), Priority.GAP));
    parts.add(
        optionalList("Skipped", gaps(gap -> gap.id().isEmpty() && !gap.isRemote()), Priority.GAP));
    parts.add(optionalList("Code that was not examined", unread(false), Priority.DETAIL));
    parts.add(
        optionalList(
            "Accepted",
            report.acceptances().stream()
                .map(each -> each.getKey() + ": " + each.getValue())
                .toList(),
            Priority.DETAIL));
    if (ofFiles) {
      parts.add(paragraphs(List.of(source.limits()), Priority.REQUIRED));
      parts.add(paragraphs(Overview.development(report).stream().toList(), Priority.REQUIRED));
    }
    parts.add(paragraphs(report.notes(), Priority.NOTE));
    return new Document<>(parts, List.of());
  }

  private Part<Priority> broadAcceptances(boolean complete) {
    int most = complete ? Integer.MAX_VALUE : MOST_COVERED;
    List<String> all =
        report.source().coveredBy(AcceptedOccurrences.Kind.BROAD).entrySet().stream()
            .map(each -> each.getKey() + " covers " + Groups.some(each.getValue(), most))
            .toList();
    String advice =
        "These also accept later faults. Replace them in "
            + Settings.FILE
            + " with the IDs that they cover.";
    return Priority.part(
        all,
        each -> complete ? Priority.REQUIRED : Priority.SUSPICION,
        shown -> Markup.all(list("Broad acceptances", all).apply(shown), Block.paragraph(advice)));
  }

  private List<String> gaps(Predicate<Gap> included) {
    return report.gaps().stream()
        .filter(included)
        .map(gap -> gap.location() + ": " + gap.reason())
        .toList();
  }

  private List<String> unread(boolean invalidFiles) {
    List<Unread> all =
        report.source().review().unread().stream()
            .filter(each -> (each.reason() == Reason.INVALID_FILE) == invalidFiles)
            .toList();
    return Groups.by(all, each -> each.reason() == Reason.KOTLIN ? sourceRoot(each) : each).stream()
        .map(group ->
            group.size() > 1
                ? sourceRoot(group.getFirst())
                    + ": "
                    + Formatting.count(group.size(), "Kotlin file")
                : group.getFirst().location() + ": " + SourceFindings.describe(group.getFirst()))
        .toList();
  }

  /** Returns a directory such as {@code app/src/main}, or else the directory of the file. */
  private static String sourceRoot(Unread unread) {
    String directory = unread.location().file().replaceFirst("[/\\\\]?[^/\\\\]*$", "");
    return directory.isEmpty() ? "." : directory.replaceFirst("(.*\\bsrc[/\\\\][^/\\\\]+).*", "$1");
  }

  private static Part<Priority> paragraphs(List<String> texts, Priority priority) {
    return Part.of(
        texts, priority, shown -> Markup.all(shown.stream().map(Block::paragraph).toList()));
  }

  private static Part<Priority> optionalList(String heading, List<String> all, Priority priority) {
    return Part.of(all, priority, list(heading, all));
  }

  private static Function<List<String>, Markup> list(String heading, List<String> all) {
    return shown -> Block.bullets(heading + share(shown, all), shown);
  }

  private static String share(List<?> shown, List<?> all) {
    return shown.size() == all.size() ? "" : " (" + shown.size() + " of " + all.size() + ")";
  }

  private Markup requirements(List<Report.Check> checks) {
    return Markup.all(
        new Block.Heading("Requirements" + share(checks, report.checks())),
        Table.onlyPrinted(checks)
            .words("Data class", Report.Check::dataClass)
            .words("Requires", check -> Wording.objective(check.objective()))
            .words("Result", check -> Wording.key(check.answer()))
            .words("Data store", check -> String.join(", ", check.stores())));
  }

  private static Markup stores(List<List<Report.Store>> groups) {
    List<Markup> blocks = new ArrayList<>();
    for (List<Report.Store> group : groups) {
      DataStore store = group.getFirst().topology();
      blocks.add(new Block.Heading(store.engine() + " on " + store.platform()));
      for (Report.Store member : group) {
        DataStore each = member.topology();
        String replicas =
            each.readReplicas().isEmpty()
                ? ""
                : " Read replicas: " + String.join("; ", each.readReplicas());
        blocks.add(
            Block.paragraph(
                (each.id() + " " + FindingSection.where(each.location(), each.id())).strip()
                    + replicas));
      }
      blocks.add(
          Table.onlyPrinted(group.getFirst().impacts())
              .phrases("Event", impact -> Wording.failure(impact.failure()))
              .words("Data loss", impact -> Wording.loss(store, impact))
              .words("Downtime", Wording::downtime));
    }
    return Markup.all(blocks);
  }
}
