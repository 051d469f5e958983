package dev.synod.junit.serial;

import dev.synod.junit.outcome.Outcome;
import dev.synod.junit.outcome.Rows;
import dev.synod.junit.serial.Compared.Omission;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Adds up the compared runs, so that a comparison that could not have failed is reported. */
final class Substance {

  private final Set<String> excluded = new LinkedHashSet<>();
  private final Set<String> matched = new HashSet<>();
  private final Set<String> attempts = new LinkedHashSet<>();
  private final Set<String> labels = new HashSet<>();
  private int compared;
  private int undecided;
  private int withFaults;
  private boolean concurrent;
  private boolean requested;
  private boolean succeeded;
  private boolean written;
  private boolean ofFailures;

  void leaveOut(Observation run) {
    run.operations().forEach(each -> labels.add(each.label));
    withFaults++;
  }

  void add(Observation run, Verdict verdict, boolean severalInstances) {
    if (verdict instanceof Verdict.Undecided) {
      undecided++;
      return;
    }
    compared++;
    Terms terms = run.terms();
    Outcome outcome = run.outcome();
    excluded.addAll(terms.exclusions().names());
    if (!matched.containsAll(excluded)) {
      List<String> unmatched = terms.exclusions().unmatched(List.of(outcome));
      terms.exclusions().names().stream().filter(n -> !unmatched.contains(n)).forEach(matched::add);
    }
    terms.once().forEach(attempts::addAll);
    run.operations().forEach(each -> labels.add(each.label));
    concurrent |=
        severalInstances
            || run.hasFailures()
            || !run.attempts().isEmpty()
            || run.operations().stream().anyMatch(each -> each.overlapped);
    // A test of failures needs neither a second request, nor a success, nor a write.
    ofFailures |=
        terms.cleanFailures()
            && run.operations().stream().anyMatch(each -> !each.isMessage() && !each.succeeded());
    concurrent |= ofFailures;
    requested |= !run.operations().isEmpty();
    succeeded |=
        ofFailures
            || run.operations().stream().anyMatch(each -> each.isMessage() || each.succeeded());
    written = written || ofFailures || !outcome.effects().isEmpty() || hasChangedRows(outcome);
  }

  boolean checksFailures() {
    return ofFailures;
  }

  private static boolean hasChangedRows(Outcome outcome) {
    return !contents(outcome.before()).equals(contents(outcome.after()));
  }

  private static List<?> contents(Rows rows) {
    return rows.tables().stream()
        .map(table -> List.of(table.rows().size(), new HashSet<>(table.rows())))
        .toList();
  }

  void requireComparison() {
    if (compared == 0) {
      throw new IllegalStateException("assertSerializable compared no run, because " + reason());
    }
  }

  Compared summary(
      References references, List<Evidence> doubts, boolean complete, List<String> caveats) {
    Map<Omission, String> omissions = new EnumMap<>(Omission.class);
    if (compared > 0) {
      addVacuities(omissions);
    }
    if (withFaults > 0) {
      omissions.put(
          Omission.FAULTS,
          ofRuns(withFaults) + " with crashes or failures; use Comparison.includingFaults()");
    }
    List<List<String>> impossible = references.impossibleOrders();
    if (!impossible.isEmpty()) {
      omissions.put(
          Omission.IMPOSSIBLE_ORDERS,
          "serial orders that the test body cannot perform, such as " + impossible.getFirst());
    }
    if (undecided > 0) {
      omissions.put(
          Omission.UNDECIDED, ofRuns(undecided) + " that could not be compared within the limits");
    }
    if (!complete) {
      omissions.put(Omission.DEADLINE, "further runs, because the time was up");
    }
    caveats.addAll(omissions.values());
    return new Compared(
        compared,
        references.performedOrders(),
        List.copyOf(excluded),
        new ArrayList<>(omissions.keySet()),
        doubts);
  }

  private String reason() {
    if (undecided > 0) {
      return "the test body cannot perform a serial order, or the outcomes are too ambiguous to"
          + " compare. Check that no request waits for another one.";
    }
    return withFaults > 0
        ? "each had a crash or a failure; use Comparison.includingFaults()"
        : "the test never reached it";
  }

  private void addVacuities(Map<Omission, String> omissions) {
    if (!concurrent) {
      omissions.put(
          Omission.NO_CONCURRENCY,
          "races between requests, because no two overlapped; start them before waiting for any");
    }
    if (requested && !succeeded) {
      omissions.put(
          Omission.NO_SUCCESS,
          "serializability of successful requests, because each was rejected or failed");
    }
    if (!written) {
      omissions.put(
          Omission.NOTHING_WRITTEN,
          "serializability of rows and effects, because no run changed a row or had an effect");
    }
    List<String> unknown = excluded.stream().filter(name -> !matched.contains(name)).toList();
    if (!unknown.isEmpty()) {
      omissions.put(
          Omission.UNKNOWN_EXCLUSION,
          "the exclusion of " + String.join(", ", unknown) + ", which matches no table or column");
    }
    List<String> strangers = attempts.stream().filter(name -> !labels.contains(name)).toList();
    if (!strangers.isEmpty()) {
      omissions.put(
          Omission.UNKNOWN_REQUEST,
          "once for " + String.join(", ", strangers) + ", because no request had this name");
    }
  }

  private static String ofRuns(int count) {
    return String.format(Locale.ROOT, "serializability of %,d run%s", count, count == 1 ? "" : "s");
  }
}
