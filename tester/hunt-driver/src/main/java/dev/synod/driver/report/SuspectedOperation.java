package dev.synod.driver.report;

import dev.synod.core.fault.FaultKind;
import dev.synod.engines.store.Location;
import dev.synod.junit.hunt.result.Alarm;
import dev.synod.junit.hunt.result.Entry;
import dev.synod.junit.hunt.result.Operation;
import dev.synod.junit.hunt.result.Place;
import dev.synod.junit.hunt.result.Trial;
import dev.synod.review.application.operation.EntryPoint;
import dev.synod.review.application.rules.Occurrence.Caller;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An entry point at which a fault is suspected.
 *
 * @param names the names of the entry point in trials: its own, and that of its handler if a test
 *     calls the handler directly
 * @param review the review that has suspected the fault
 */
record SuspectedOperation(FaultKind fault, Caller caller, List<String> names, Suspicions review) {

  static SuspectedOperation of(FaultKind fault, Caller caller, HuntResult result) {
    return new SuspectedOperation(
        fault, caller, namesOf(caller.entry(), result), result.suspicions());
  }

  private static List<String> namesOf(EntryPoint entry, HuntResult result) {
    if (isHandler(entry)) {
      return Stream.concat(
              Stream.of(entry.name()),
              result.all(Entry.Notified.class).stream()
                  .filter(each -> each.listener().equals(entry.name()))
                  .map(Entry.Notified::operation))
          .toList();
    }
    // Of several overloads, the entry point is the one whose body follows its declaration.
    Optional<Place> handler =
        result.declared().stream()
            .flatMap(each -> Stream.ofNullable(each.place()))
            .filter(each -> each.method().equals(entry.method()) && isIn(each, entry.location()))
            .filter(each -> each.line() >= entry.location().line())
            .min(Comparator.comparingInt(Place::line));
    if (handler.isEmpty()) {
      // Another application of the build may declare the same name.
      boolean taken =
          result.declared().stream()
              .filter(each -> each.name().equals(entry.name()))
              .anyMatch(each -> each.place() != null && !isIn(each.place(), entry.location()));
      return taken ? List.of() : List.of(entry.name());
    }
    List<String> declared =
        result.declared().stream()
            .filter(each -> handler.get().equals(each.place()))
            .map(Operation::name)
            .toList();
    // Several controllers may inherit one handler.
    Stream<String> own =
        declared.contains(entry.name()) ? Stream.of(entry.name()) : declared.stream();
    Stream<String> direct =
        result.all(Entry.CalledDirectly.class).stream()
            .filter(each -> handler.get().equals(each.handler()))
            .map(each -> each.call().operation());
    return Stream.concat(own, direct).toList();
  }

  /** A handler runs in the trials of the operations that add its work. */
  private static boolean isHandler(EntryPoint entry) {
    return List.of(EntryPoint.Kind.TASK, EntryPoint.Kind.STEP, EntryPoint.Kind.COMPENSATION)
        .contains(entry.kind());
  }

  boolean isTestedBy(Trial trial) {
    return hasTrigger(trial) && !Collections.disjoint(names, trial.operations());
  }

  /** Returns whether a trial tests the entry point or a namesake, such as an overload. */
  boolean mayBeTestedBy(Trial trial) {
    return isTestedBy(trial)
        || (hasTrigger(trial)
            && trial.operations().stream().map(Operation::plainName).anyMatch(names::contains));
  }

  private boolean hasTrigger(Trial trial) {
    // The two attempts of a request overlap, but those of a listener do not.
    boolean sequential =
        trial.kind() == Trial.Kind.RETRY && caller.entry().kind() == EntryPoint.Kind.LISTENER;
    // A crash makes a queue run its handler again.
    boolean redelivers =
        trial.kind() == Trial.Kind.CRASH
            && fault.trigger() == FaultKind.Trigger.REDELIVERY
            && caller.entry().kind() != EntryPoint.Kind.LISTENER;
    return (redelivers || Verification.trialsFor(fault).contains(trial.kind()))
        && !(sequential && fault.trigger() == FaultKind.Trigger.RACE)
        && (fault != FaultKind.JOB_ON_EVERY_REPLICA || names.containsAll(trial.operations()));
  }

  /**
   * Returns whether an alarm fits the fault. Only a line tells which request of a pair is at fault,
   * or which overload of a service method has run.
   */
  boolean explains(Sighting seen) {
    Trial trial = seen.trial();
    boolean certain =
        fault == FaultKind.UNHANDLED_DUPLICATE
            ? showsRefusedInsert(seen)
            : seen.alarm().certainty() == Alarm.Certainty.FINDING;
    if (!certain
        || overwritesOtherTable(seen)
        || seen.check() == Check.DEADLOCK
        || !hasTrigger(trial)
        || !agreesOnRepetition(seen)
        || (fault == FaultKind.CHECK_THEN_INSERT
            && seen.isLostUpdate()
            && !hasTable(seen.alarm()))) {
      return false;
    }
    return hasLine(seen.alarm())
        ? mayBeTestedBy(trial)
        : isTestedBy(trial)
            && !seen.isPair()
            && (hasTable(seen.alarm())
                || overwritesTable(seen)
                || (fault == FaultKind.JOB_ON_EVERY_REPLICA && seen.shows(fault)));
  }

  /**
   * Returns whether a unique key has refused a second insert. The refusal alone is only a note.
   * With an effect before the insert, the trace shows a check-then-insert that leaves no duplicate
   * row.
   */
  private boolean showsRefusedInsert(Sighting seen) {
    return seen.shows(FaultKind.UNHANDLED_DUPLICATE)
        || (seen.alarm().certainty() == Alarm.Certainty.FINDING
            && seen.shows(FaultKind.CHECK_THEN_INSERT)
            && changesInTables(seen.alarm()).noneMatch(each -> each.column().isEmpty()));
  }

  /** Only a line or the overwritten table tells which of several suspicions causes a finding. */
  boolean isToldApart(Sighting seen, List<SuspectedOperation> others) {
    return hasLine(seen.alarm())
        || others.stream()
            .filter(other -> other.explains(seen))
            .allMatch(other -> overwritesTable(seen) && !other.overwritesTable(seen));
  }

  /** One kind of trial shows both lost and repeated effects, which are different faults. */
  private boolean agreesOnRepetition(Sighting seen) {

    boolean repeated =
        seen.check() == Check.RETRY
            || seen.shows(FaultKind.UNSAFE_RETRY)
            || seen.shows(FaultKind.CONSUMER_NOT_IDEMPOTENT);
    return (fault == FaultKind.UNSAFE_RETRY || fault.trigger() == FaultKind.Trigger.REDELIVERY)
        ? repeated
        : !repeated || seen.check() != Check.REDELIVERY;
  }

  /** Only the steps of the anomaly count, because a request also runs its correct lines. */
  boolean hasLine(Alarm alarm) {
    List<String> marked =
        alarm.steps().stream().filter(Alarm.Step::marked).map(Alarm.Step::place).toList();
    return Stream.concat(
            alarm.origins().stream(),
            alarm.places().stream().filter(each -> marked.contains(each.toString())))
        .anyMatch(place ->
            caller.locations().stream()
                .anyMatch(at -> at.line() == place.line() && isIn(place, at)));
  }

  /** A lost update changes a column, whereas an insert after a stale check adds a whole row. */
  private boolean hasTable(Alarm alarm) {
    return changesInTables(alarm)
        .anyMatch(each ->
            fault
                != (each.column().isEmpty() ? FaultKind.LOST_UPDATE : FaultKind.CHECK_THEN_INSERT));
  }

  private Stream<Alarm.Change> changesInTables(Alarm alarm) {
    List<String> tables = caller.tables().stream().map(SuspectedOperation::stemOf).toList();
    return alarm.changes().stream().filter(each -> tables.contains(stemOf(each.subject())));
  }

  /** Two requests that store one value, such as a sold seat, leave no difference in that table. */
  boolean overwritesTable(Sighting seen) {
    return fault == FaultKind.LOST_UPDATE && overwritesAny(seen, caller.tables().stream());
  }

  /**
   * Returns whether an update is lost in another table of the source. A line does not tell the
   * table, because one query can load several entities.
   */
  boolean overwritesOtherTable(Sighting seen) {
    return fault == FaultKind.LOST_UPDATE
        && seen.isLostUpdate()
        && !overwritesTable(seen)
        && overwritesAny(seen, review.tables());
  }

  private static boolean overwritesAny(Sighting seen, Stream<String> tables) {
    List<String> updated =
        seen.alarm().steps().stream()
            .filter(step -> step.marked() && !step.updates().isEmpty())
            .map(step -> stemOf(step.updates()))
            .toList();
    return tables.map(SuspectedOperation::stemOf).anyMatch(updated::contains);
  }

  /** Returns the same text for an entity such as OrderLine and its table shop.order_lines. */
  private static String stemOf(String table) {
    return table.toLowerCase(Locale.ROOT).replaceAll(".*\\.|_", "").replaceFirst("(entity|s)$", "");
  }

  private static boolean isIn(Place place, Location location) {
    return location.file().replace('\\', '/').endsWith("/" + place.path());
  }
}
