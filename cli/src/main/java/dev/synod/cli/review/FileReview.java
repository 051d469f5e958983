package dev.synod.cli.review;

import dev.synod.cli.terminal.BadInputException;
import dev.synod.cli.terminal.Terminal;
import dev.synod.design.architecture.Formatting;
import dev.synod.design.document.DocumentException;
import dev.synod.design.requirements.Requirements;
import dev.synod.review.discovery.Discovery;
import dev.synod.review.findings.Finding.Level;
import dev.synod.review.findings.Gap;
import dev.synod.review.findings.Report;
import dev.synod.review.findings.Settings;
import dev.synod.review.source.Environments;
import dev.synod.review.source.Inventory;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs {@code review} on infrastructure files. */
record FileReview(ReviewOptions options, LiveOptions live, Terminal terminal) {

  private static final Set<Unchecked.Subject> CHECKED_IN_FILES =
      EnumSet.of(Unchecked.Subject.ZONES, Unchecked.Subject.REGIONS, Unchecked.Subject.FAILOVER);

  int run() throws DocumentException {
    if (live.wantsAlerts()) {
      throw new BadInputException(
          "--alerts needs a running database: a URL, or a directory created by init --from");
    }
    List<Path> paths = options.arguments().stream().map(Path::of).toList();
    Settings settings = options.settings();
    Requirements requirements = options.requirements();
    Discovery.Result found = discover(paths, settings, file -> true);
    requireFiles(found, "Compose file, Spring configuration or databases.txt", List.of());
    Reviewed reviewed = review(found, settings, requirements, live, options.failsOnRisk());
    options.printWithOverview(terminal, reviewed.report());
    if (found.reviewedFiles() == 0) {
      throw new BadInputException("none of the files could be read; the report gives the reasons");
    }
    return options.status(reviewed);
  }

  static Discovery.Result discover(List<Path> paths, Settings settings, Predicate<Path> permitted)
      throws DocumentException {
    return Discovery.of(
        paths,
        path -> settings.excluded().stream().anyMatch(glob -> glob.matches(path)),
        permitted,
        settings::assigns);
  }

  /**
   * Judges what was found.
   *
   * @param gate whether the result decides on a change even without requirements, so that no
   *     production store may remain unjudged
   */
  static Reviewed review(
      Discovery.Result found,
      Settings settings,
      @Nullable Requirements requirements,
      LiveOptions live,
      boolean gate)
      throws DocumentException {
    List<Unchecked> unchecked = requirements == null ? List.of() : unchecked(requirements);
    Report report =
        Report.of(
                found.inventory(),
                found.development(),
                requirements == null ? List.of() : requirements.dataClasses(),
                settings,
                LocalDate.now(ZoneOffset.UTC))
            .withNotes(requirements == null ? ReviewOptions.NO_REQUIREMENTS : List.of())
            .withNotes(notes(found, unchecked, live));
    boolean incomplete =
        unchecked.stream().anyMatch(each -> !live.assumed().contains(each.subject()))
            || !report.open(Level.UNKNOWN).isEmpty()
            || report.gaps().stream().anyMatch(Gap::isOpen);
    boolean onlyOtherEnvironments =
        report.stores().stream()
            .noneMatch(store -> Environments.mayBeProduction(store.topology().environment()));
    boolean nothingJudged =
        found.reviewedFiles() == 0
            || report.gaps().stream()
                .anyMatch(gap ->
                    (gap.isOpen() && report.stores().isEmpty())
                        || (gap.blocks() && onlyOtherEnvironments));
    List<Gap> blocking =
        gate || live.strict() || requirements != null
            ? report.gaps().stream().filter(Gap::blocks).toList()
            : List.of();
    return new Reviewed(
        report.withNotes(blocking.stream().limit(1).map(FileReview::howToAccept).toList()),
        nothingJudged || !blocking.isEmpty() || (live.strict() && incomplete));
  }

  private static String howToAccept(Gap gap) {
    return ("The check does not pass while a production store is not judged or a file cannot be"
            + " read. To accept that, add an ID such as %s to %s.")
        .formatted(gap.id().orElseThrow(), Settings.FILE);
  }

  private static List<Unchecked> unchecked(Requirements requirements) {
    boolean byzantine =
        requirements.dataClasses().stream()
            .flatMap(data -> Stream.ofNullable(data.durability()))
            .anyMatch(durability -> Objects.requireNonNullElse(durability.byzantine(), 0) > 0);
    return Unchecked.of(requirements, List.of()).stream()
        .filter(each ->
            each.subject() == Unchecked.Subject.NODES
                ? byzantine
                : !CHECKED_IN_FILES.contains(each.subject()))
        .toList();
  }

  private static List<String> notes(
      Discovery.Result found, List<Unchecked> unchecked, LiveOptions live) {
    List<String> notes = new ArrayList<>(found.notes());
    for (Unchecked each : unchecked) {
      notes.add(
          "%s (%s): %s."
              .formatted(
                  live.assumed().contains(each.subject()) ? "Assumed" : "Not checked",
                  each.subject(),
                  each.subject().claim()));
    }
    notes.add(
        "Read "
            + (found.otherFiles() == 0 ? "" : found.reviewedFiles() + " of ")
            + Formatting.count(found.reviewedFiles() + found.otherFiles(), "file")
            + ". Backups and settings that are defined elsewhere were not considered.");
    return notes;
  }

  /**
   * Rejects a review without files. Several that cannot be read need a report to list them.
   *
   * @param hints sentences that end the message
   */
  static void requireFiles(Discovery.Result found, String otherKinds, List<String> hints) {
    Inventory inventory = found.inventory();
    if (found.reviewedFiles() > 0 || inventory.skipped().size() > 1) {
      return;
    }
    throw new BadInputException(
        "found no Terraform or CloudFormation file, Kubernetes manifest, Helm chart, "
            + otherKinds
            + " to review"
            + inventory.skipped().stream()
                .map(each -> ". Skipped " + each.location() + ": " + each.reason())
                .collect(Collectors.joining())
            + hints.stream().limit(1).map(". "::concat).collect(Collectors.joining()));
  }
}
