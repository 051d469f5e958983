package dev.synod.review.application.rules;

import dev.synod.core.effect.Action;
import dev.synod.core.effect.Trait;
import dev.synod.core.fault.Advice;
import dev.synod.core.fault.FaultKind;
import dev.synod.review.application.operation.Effect;
import dev.synod.review.application.operation.EntryPoint;
import dev.synod.review.application.operation.Operation;
import dev.synod.review.application.operation.Target;
import dev.synod.review.application.trace.Tables;
import dev.synod.review.application.trace.TracedService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the rows that are read and then written without a version or a lock. */
final class LostUpdates {

  private final Tables tables;
  private final Safeguards safeguards;
  private final Exclusion exclusion;
  private final Map<String, List<Update>> updatesByTable = new HashMap<>();

  private record Update(EntryPoint entry, Effect write) {
    /** Returns the columns that the update computes, or else all that it changes. */
    Stream<String> columns(boolean all) {
      return write.has(Trait.RELATIVE)
          ? write.rows().values().keySet().stream()
          : changes().filter(each -> all || each.computed()).map(each -> each.old().field());
    }

    boolean assigns(String column) {
      return column.isEmpty()
          || write.rows().values().containsKey(column)
          || changes().anyMatch(each -> each.old().field().equals(column));
    }

    Stream<Target.Change> changes() {
      return write.rows().changes().stream();
    }
  }

  LostUpdates(TracedService service, Safeguards safeguards, Exclusion exclusion) {
    this.exclusion = exclusion;
    this.tables = service.tables();
    this.safeguards = safeguards;
    for (Operation operation : service.operations()) {
      operation
          .all(Action.UPDATE)
          .forEach(write ->
              updatesByTable
                  .computeIfAbsent(write.rows().table(), table -> new ArrayList<>())
                  .add(new Update(operation.entry(), write)));
    }
    // Two entry points for each statement suffice to find a rival of any operation.
    for (List<Update> updates : updatesByTable.values()) {
      Map<List<Object>, Set<EntryPoint>> entries = new HashMap<>();
      updates.removeIf(each -> {
        Set<EntryPoint> known =
            entries.computeIfAbsent(
                List.of(
                    each.write.location(),
                    each.write.rows().values().keySet(),
                    each.write.has(Trait.RELATIVE),
                    each.changes()
                        .map(change ->
                            List.of(change.old().field(), change.computed(), change.constant()))
                        .toList()),
                any -> new HashSet<>());
        return known.size() > 1 || !known.add(each.entry);
      });
    }
  }

  /** Finds the changes that depend on the old value. */
  Stream<Match> dependentChanges(Operation operation) {
    return unversioned(operation)
        .flatMap(write ->
            write.rows().changes().stream()
                .flatMap(change ->
                    harmOf(operation, write, change)
                        .map(harm -> match(operation, write, change, harm))
                        .stream()))
        .flatMap(exclusion::unlessExcluded);
  }

  /**
   * Finds the conditional updates after which an operation continues even if no row has changed.
   */
  Stream<Match> ignoredRowCounts(Operation operation) {
    return operation
        .all(each ->
            each.has(Trait.EXCLUSIVE)
                && each.is(Action.UPDATE)
                && !operation.is(EntryPoint.Kind.JOB)
                && (!each.rows().changes().isEmpty() || each.has(Trait.RELATIVE))
                && operation.after(each).noneMatch(later -> later.guards().contains(each.result())))
        .flatMap(write -> ignoredRowCount(operation, write));
  }

  private Stream<Match> ignoredRowCount(Operation operation, Effect write) {
    Optional<Effect> read =
        operation
            .before(write)
            .filter(each -> each.is(Action.READ) && each.sharesTableWith(write))
            .findFirst();
    Stream<Match> match =
        operation
            .after(write)
            .filter(later ->
                (later.is(Action.SEND) || safeguards.accumulates(later))
                    && !later.inputs().contains(write.result()))
            // An update of a range of rows, such as a shift of positions, may rightly find none.
            .filter(any ->
                !write.rows().changes().isEmpty()
                    || write.rows().key().containsKey(tables.primaryKey(write.rows().table()))
                    || operation.sourcesOf(write.guards()).anyMatch(write::sharesTableWith))
            .map(later ->
                "The loser of a race still reaches "
                    + later.name()
                    + (later.rows().table().isEmpty() ? "" : " of " + later.rows().table())
                    + ".")
            .findFirst()
            .or(() ->
                Optional.of("The loser of a race succeeds without its change.")
                    .filter(any ->
                        write.has(Trait.UNCHECKED)
                            && write.rows().changes().stream().anyMatch(Target.Change::computed)))
            .stream()
            .map(harm ->
                new Match(
                        FaultKind.LOST_UPDATE,
                        write.rows().table(),
                        write.location(),
                        operation,
                        List.of(read.orElse(write), write),
                        write.name() + " is conditional, but nothing checks its row count. " + harm)
                    .decidedIn(read.orElse(write).scope())
                    .advising(Advice.of(FaultKind.EMPTY_WRITE)));
    return read.isPresent() ? match.flatMap(exclusion::unlessLocked) : match;
  }

  private Stream<Effect> unversioned(Operation operation) {
    return operation
        .all(Action.UPDATE)
        .filter(write ->
            !write.rows().changes().isEmpty()
                && (write.has(Trait.HANDWRITTEN) || !tables.hasVersion(write.rows().table())));
  }

  private Stream<Update> rivalsOf(Operation operation, Effect write) {
    return updatesByTable.getOrDefault(write.rows().table(), List.of()).stream()
        .filter(each -> !each.entry.name().equals(operation.entry().name()));
  }

  private Optional<String> harmOf(Operation operation, Effect write, Target.Change change) {
    if (operation.is(EntryPoint.Kind.JOB)
        && rivalsOf(operation, write).noneMatch(each -> each.assigns(change.old().field()))) {
      return Optional.empty();
    }
    if (change.computed()) {
      return Optional.of("One of two concurrent changes is lost.");
    }
    if (!change.checked() || change.constant().isEmpty()) {
      return Optional.empty();
    }
    Optional<Effect> repeated =
        operation
            .around(write)
            .filter(each ->
                each.guards().contains(change.old())
                    && operation.overlap() != Operation.Overlap.NO
                    && (each.is(Action.SEND) || safeguards.accumulates(each)))
            .findFirst();
    if (repeated.isPresent() || change.constant().matches("(?i)true|false")) {
      return repeated.map(
          each -> "Two operations can both pass the check, and both reach " + each.name() + ".");
    }
    Predicate<Target.Change> conflicts =
        other ->
            other.old().field().equals(change.old().field())
                && !other.constant().equals(change.constant());
    return rivalsOf(operation, write)
        .filter(each -> each.changes().anyMatch(conflicts))
        .findFirst()
        .map(each ->
            "After the check, it overwrites a state that " + each.entry.name() + " has set.");
  }

  /**
   * Finds the updates that write back fields which another operation changes. Between two edits by
   * users, the last write may win, so the row needs a counter, a slow writer or an automatic one.
   */
  Stream<Match> wholeRowWrites(Operation operation) {
    Set<String> decided = new HashSet<>();
    List<Match> matches = new ArrayList<>();
    for (Effect write : unversioned(operation).toList()) {
      String table = write.rows().table();
      if (!decided.contains(table)
          && tables.updatesWholeRow(table)
          && (write.has(Trait.MANAGED) || !write.rows().complete())) {
        List<Match> races = undoneChanges(operation, write).toList();
        // A lock around this write says nothing about a later write to the same table.
        if (races.isEmpty()
            || matches.addAll(races.stream().flatMap(exclusion::unlessExcluded).toList())) {
          decided.add(table);
        }
      }
    }
    return matches.stream();
  }

  private Stream<Match> undoneChanges(Operation operation, Effect write) {
    Target.Change change = write.rows().changes().getFirst();
    boolean exposed =
        operation.isConsumer()
            || operation
                .all(Action.CALL)
                .anyMatch(each ->
                    each.index() > change.old().effect()
                        && (each.index() < write.index()
                            || each.scope().transaction().isPresent()));
    List<Target.Change> own =
        operation
            .all(write::sharesTableWith)
            .flatMap(each -> each.rows().changes().stream())
            .toList();
    Set<String> reported = new HashSet<>(own.stream().map(each -> each.old().field()).toList());
    // Of two operations that compute in Java, each is reported for its own column.
    boolean computes = own.stream().anyMatch(Target.Change::computed);
    return rivalsOf(operation, write)
        .filter(rival -> !computes || rival.write.has(Trait.RELATIVE))
        .flatMap(rival ->
            rival
                .columns(exposed)
                .filter(reported::add)
                .map(column -> {
                  String field = fieldOf(write, column);
                  return match(
                          operation,
                          write,
                          change,
                          "Writing the whole row undoes the change of %s by %s."
                              .formatted(field, rival.entry.name()))
                      .about(field);
                }));
  }

  private Match match(Operation operation, Effect write, Target.Change change, String harm) {
    String table = write.rows().table();
    String field =
        change.old().field().isEmpty()
            ? "A value in " + table
            : fieldOf(write, change.old().field());
    return new Match(
            FaultKind.LOST_UPDATE,
            write.has(Trait.REDIS) ? write.scope().name() : table,
            change.location(),
            operation,
            List.of(operation.effects().get(change.old().effect()), write),
            field
                + " is read and written without a version or a lock. "
                + harm
                + (tables.hasPassiveVersion(table)
                    ? " @Version has no effect without an OptimisticLockerInnerInterceptor."
                    : ""))
        .about(fieldOf(write, change.old().field()));
  }

  private String fieldOf(Effect write, String column) {
    String table = write.rows().table();
    return column.isEmpty() ? table : table + "." + tables.fieldOf(table, column);
  }
}
