package dev.synod.cli.review;

import dev.synod.cli.terminal.ExitStatus;
import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.DataClass.Durability;
import dev.synod.design.requirements.DataClass.PerDomain;
import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Danger;
import dev.synod.inspection.server.Finding.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The findings about a server, with the classes of data whose requirements each endangers.
 *
 * @param classes the number of classes of data
 */
record Review(int classes, List<Entry> entries) {

  Review {
    entries = List.copyOf(entries);
  }

  /**
   * A finding.
   *
   * @param classes the classes of data whose requirements forbid its danger; may be empty
   */
  record Entry(Finding finding, List<String> classes) {
    Entry {
      classes = List.copyOf(classes);
    }

    /** Whether a requirement is not met. */
    boolean isViolation() {
      return finding.outcome() == Outcome.FOUND && !classes.isEmpty();
    }
  }

  static Review of(List<Finding> findings, List<DataClass> dataClasses) {
    return new Review(
        dataClasses.size(),
        findings.stream()
            .map(finding ->
                new Entry(
                    finding,
                    dataClasses.stream()
                        .filter(each -> forbids(each, finding.danger()))
                        .map(DataClass::id)
                        .toList()))
            .toList());
  }

  /** Whether a class of data requires that this does not happen. */
  private static boolean forbids(DataClass dataClass, Danger danger) {
    Durability durability = dataClass.durability();
    PerDomain loss = durability == null ? null : durability.rpoSeconds();
    return switch (danger) {
      case LAST_WRITES -> loss != null && (isZero(loss.zone()) || isZero(loss.region()));
      case ALL_WRITES -> loss != null;
      case OUTAGE -> durability != null && durability.rtoSeconds() != null;
      case RULE -> !dataClass.invariants().isEmpty();
      case LIMIT -> false;
    };
  }

  private static boolean isZero(@Nullable Double seconds) {
    return seconds != null && seconds == 0;
  }

  List<Entry> violations() {
    return entries.stream().filter(Entry::isViolation).toList();
  }

  /** The entries with an outcome that violate nothing. */
  List<Entry> others(Outcome outcome) {
    return entries.stream()
        .filter(entry -> entry.finding().outcome() == outcome && !entry.isViolation())
        .toList();
  }

  int status() {
    if (!violations().isEmpty()) {
      return ExitStatus.VIOLATED;
    }
    return others(Outcome.UNKNOWN).stream().anyMatch(entry -> !entry.classes().isEmpty())
        ? ExitStatus.UNKNOWN
        : ExitStatus.DONE;
  }
}
