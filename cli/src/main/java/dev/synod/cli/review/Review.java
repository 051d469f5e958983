package dev.synod.cli.review;

import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.DataClass.Durability;
import dev.synod.design.requirements.DataClass.PerDomain;
import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Danger;
import dev.synod.inspection.server.Finding.Detail;
import dev.synod.inspection.server.Finding.Outcome;
import dev.synod.inspection.server.Urgency;
import dev.synod.inspection.workload.TableNames;
import dev.synod.review.findings.Finding.Level;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The findings about a server, with the classes of data whose requirements each endangers.
 *
 * @param classes the data classes that the server holds
 */
record Review(List<DataClass> classes, List<Entry> entries) {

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

    /** Its rank in the report, unless the check passed. */
    Level level() {
      if (finding.outcome() == Outcome.UNKNOWN) {
        return classes.isEmpty() ? Level.UNKNOWN : Level.UNVERIFIED;
      }
      if (finding.urgency().critical()) {
        return finding.urgency() instanceof Urgency.Now ? Level.FAILING : Level.FAILING_SOON;
      }
      return isViolation() ? Level.VIOLATION : Level.RISK;
    }

    /** Whether a requirement is not met. */
    boolean isViolation() {
      return finding.outcome() == Outcome.FOUND && !classes.isEmpty();
    }
  }

  static Review of(List<Finding> findings, List<DataClass> dataClasses) {
    return new Review(
        dataClasses, findings.stream().map(finding -> entry(finding, dataClasses)).toList());
  }

  private static Entry entry(Finding finding, List<DataClass> all) {
    List<DataClass> concerned = all.stream().filter(each -> forbids(each, finding)).toList();
    if (finding.outcome() != Outcome.FOUND) {
      return new Entry(finding, ids(concerned));
    }
    if (finding.detail() instanceof Detail.Tables tables) {
      return ofTables(finding, tables, concerned, all);
    }
    boolean unmeasured =
        finding.danger() == Danger.LAST_WRITES && !(finding.detail() instanceof Detail.Loss);
    List<DataClass> bounded = all.stream().filter(Review::hasRpo).toList();
    return unmeasured && concerned.isEmpty() && !bounded.isEmpty()
        ? unknown(
            finding, "the possible data loss was not measured and may exceed the RPO", bounded)
        : new Entry(finding, ids(concerned));
  }

  private static Entry ofTables(
      Finding finding, Detail.Tables found, List<DataClass> concerned, List<DataClass> all) {
    List<DataClass> owners =
        concerned.stream()
            .filter(each -> !Collections.disjoint(tables(each), found.names()))
            .toList();
    if (!owners.isEmpty() || concerned.isEmpty()) {
      return new Entry(finding, ids(owners));
    }
    if (!all.stream().flatMap(each -> tables(each).stream()).toList().containsAll(found.names())) {
      return unknown(
          finding,
          "no data class lists the table, so its durability requirement is unknown",
          concerned);
    }
    return found.complete()
        ? new Entry(finding, List.of())
        : unknown(finding, "the durability requirement of those tables is unknown", concerned);
  }

  /** The cause was found, but whether it violates the requirements of these classes is unknown. */
  private static Entry unknown(Finding finding, String reason, List<DataClass> classes) {
    return new Entry(
        new Finding(
            finding.check(),
            finding.cause(),
            finding.danger(),
            Outcome.UNKNOWN,
            finding.measured() + "; " + reason,
            finding.threshold(),
            finding.mend(),
            finding.detail(),
            finding.urgency()),
        ids(classes));
  }

  private static List<String> ids(List<DataClass> classes) {
    return classes.stream().map(DataClass::id).toList();
  }

  static List<String> tables(DataClass dataClass) {
    return TableNames.of(dataClass.id(), dataClass.description());
  }

  private static boolean hasRpo(DataClass dataClass) {
    PerDomain rpo = durability(dataClass).rpoSeconds();
    return rpo != null && (rpo.zone() != null || rpo.region() != null);
  }

  private static Durability durability(DataClass dataClass) {
    return Objects.requireNonNullElse(
        dataClass.durability(), new Durability(null, null, null, null));
  }

  /** Whether a class of data requires that this does not happen. */
  private static boolean forbids(DataClass dataClass, Finding finding) {
    Durability durability = durability(dataClass);
    PerDomain rpo = durability.rpoSeconds();
    boolean survivesANode = Objects.requireNonNullElse(durability.nodeFailures(), 0) > 0;
    // If a check could not run, the loss may be of any length.
    double lost =
        finding.outcome() == Outcome.UNKNOWN
            ? Double.POSITIVE_INFINITY
            : finding.detail() instanceof Detail.Loss(double seconds) ? seconds : 0;
    return switch (finding.danger()) {
      case LAST_WRITES ->
          survivesANode
              || (rpo != null && (exceeds(lost, rpo.zone()) || exceeds(lost, rpo.region())));
      case ALL_WRITES -> survivesANode || rpo != null;
      // With an RPO, the number of node failures usually comes from never: [lost].
      case OUTAGE -> durability.rtoSeconds() != null || (survivesANode && rpo == null);
      case RULE -> !dataClass.invariants().isEmpty();
      case LIMIT -> false;
    };
  }

  private static boolean exceeds(double lostSeconds, @Nullable Double rpoSeconds) {
    return rpoSeconds != null && (rpoSeconds == 0 || lostSeconds > rpoSeconds);
  }

  List<Entry> violations() {
    return entries.stream().filter(Entry::isViolation).toList();
  }
}
