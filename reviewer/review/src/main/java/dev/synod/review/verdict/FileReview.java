package dev.synod.review.verdict;

import dev.synod.design.architecture.Formatting;
import dev.synod.design.document.DocumentException;
import dev.synod.design.requirements.Requirements;
import dev.synod.findings.Finding.Level;
import dev.synod.review.discovery.Discovery;
import dev.synod.review.findings.Gap;
import dev.synod.review.findings.Report;
import dev.synod.review.findings.Settings;
import dev.synod.review.findings.SourceFindings;
import dev.synod.review.source.Environments;
import dev.synod.review.source.Inventory;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The review of source and infrastructure files. */
public record FileReview(
    Discovery.Result found, Settings settings, @Nullable Requirements requirements) {

  private static final Set<Unchecked.Subject> CHECKED_IN_FILES =
      EnumSet.of(Unchecked.Subject.ZONES, Unchecked.Subject.REGIONS, Unchecked.Subject.FAILOVER);

  /** Reads the permitted files below some paths. */
  public static FileReview read(
      List<Path> paths,
      Predicate<Path> permitted,
      Settings settings,
      @Nullable Requirements requirements)
      throws DocumentException {
    Predicate<String> excluded =
        path -> settings.excluded().stream().anyMatch(glob -> glob.matches(path));
    return new FileReview(
        Discovery.of(paths, excluded, permitted, settings::assigns), settings, requirements);
  }

  /** Judges what was found. */
  public Reviewed judge(Gate gate, LocalDate today) throws DocumentException {
    return judge(gate, report(today));
  }

  /** Judges the {@link #report}, or the part of it that a change adds. */
  public Reviewed judge(Gate gate, Report results) {
    List<Unchecked> unchecked = requirements == null ? List.of() : unchecked(requirements);
    Report report = results.withNotes(notes(unchecked, gate));
    boolean incomplete =
        unchecked.stream().anyMatch(each -> !gate.assumed().contains(each.subject()))
            || !report.open(Level.UNKNOWN).isEmpty()
            || report.gaps().stream().anyMatch(Gap::isOpen);
    boolean onlyOtherEnvironments =
        report.stores().stream()
            .noneMatch(store -> Environments.mayBeProduction(store.topology().environment()));
    boolean nothingJudged =
        missingInfrastructure(gate).isPresent()
            || report.gaps().stream()
                .anyMatch(gap ->
                    (gap.isOpen() && report.stores().isEmpty())
                        || (gap.blocks() && onlyOtherEnvironments));
    List<String> obstacles = new ArrayList<>();
    if (decidesOnStores(gate)) {
      report.gaps().stream()
          .filter(Gap::blocks)
          .findFirst()
          .flatMap(Gap::id)
          .ifPresent(id ->
              obstacles.add(
                  howToAccept("a production store is not judged or a file cannot be read", id)));
    }
    if (nothingJudged && obstacles.isEmpty() && found.reviewedFiles() > 0) {
      obstacles.add(
          "The check does not pass, because input was skipped and no production store was judged.");
    }
    if (decidesOnStores(gate) && !nothingJudged && hasNoStoreAndNoCode(report)) {
      obstacles.add(
          "The check does not pass, because no data store and no code was judged. Review the"
              + " directory that has them, or accept %s in %s."
                  .formatted(SourceFindings.NO_ENTRY_POINT, Settings.FILE));
    } else if (gate.failOnSuspicion()) {
      report.source().openGaps().stream()
          .findFirst()
          .ifPresent(id -> obstacles.add(howToAccept("source is missing or cannot be read", id)));
    }
    return new Reviewed(
        report.withLeadingNotes(obstacles),
        nothingJudged || !obstacles.isEmpty() || (gate.strict() && incomplete));
  }

  /** Returns all results, with the team's acceptances. */
  public Report report(LocalDate today) throws DocumentException {
    return Report.of(
        found, requirements == null ? List.of() : requirements.dataClasses(), settings, today);
  }

  /** A store that was found but not judged has its own ID, which the team may have accepted. */
  private static boolean hasNoStoreAndNoCode(Report report) {
    return report.stores().isEmpty()
        && report.gaps().stream().allMatch(gap -> gap.skipped().probableStore().isEmpty())
        && report.source().openGaps().contains(SourceFindings.NO_ENTRY_POINT);
  }

  private boolean decidesOnStores(Gate gate) {
    return gate.failOnRisk() || gate.strict() || requirements != null;
  }

  /**
   * Returns an error message if the review needs infrastructure files, and has read none. Source
   * does not replace them, or a check of data stores would pass after their files have moved.
   */
  public Optional<String> missingInfrastructure(Gate gate) {
    if (found.reviewedFiles() > 0) {
      return Optional.empty();
    }
    if (!found.inventory().skipped().isEmpty()) {
      return Optional.of("no infrastructure file could be read; the report gives the reasons");
    }
    return decidesOnStores(gate)
        ? Optional.of(
            "found no infrastructure file, which --fail-on-risk, --strict and requirements need."
                + " To check only the source, use --fail-on-suspicion")
        : Optional.empty();
  }

  private static String howToAccept(String obstacle, String id) {
    return "The check does not pass while %s. To accept that, add an ID such as %s to %s."
        .formatted(obstacle, id, Settings.FILE);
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

  private List<String> notes(List<Unchecked> unchecked, Gate gate) {
    if (found.reviewedFiles() == 0) {
      return List.of("No infrastructure file was read, so no data store was judged.");
    }
    List<String> notes =
        new ArrayList<>(requirements == null ? Reviewed.NO_REQUIREMENTS : List.of());
    unchecked.forEach(each -> notes.add(gate.describe(each)));
    int unread = Math.max(0, found.otherFiles() - found.source().files());
    int all = found.reviewedFiles() + found.otherFiles();
    notes.add(
        "Read "
            + (unread == 0 ? "" : (all - unread) + " of ")
            + Formatting.count(all, "file")
            + ". Backups and settings that are defined elsewhere were not considered.");
    notes.addAll(found.notes());
    return notes;
  }

  /**
   * Returns an error message if there is nothing to report on. Several files that cannot be read
   * need a report to list them.
   *
   * @param otherKinds the end of the list of formats
   */
  public Optional<String> missingInput(String otherKinds) {
    List<Inventory.Skipped> skipped = found.inventory().skipped();
    boolean hasSource = found.source().files() > 0 || !found.source().unread().isEmpty();
    if (found.reviewedFiles() > 0 || skipped.size() > 1 || hasSource) {
      return Optional.empty();
    }
    return Optional.of(
        "found no Terraform or CloudFormation file, Kubernetes manifest, Helm chart, Java source, "
            + otherKinds
            + " to review"
            + skipped.stream()
                .map(each -> ". Skipped " + each.location() + ": " + each.reason())
                .collect(Collectors.joining()));
  }
}
