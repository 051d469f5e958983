package dev.synod.junit.diagnosis;

import static dev.synod.junit.diagnosis.Diagnosis.found;

import dev.synod.core.fault.FaultKind;
import dev.synod.core.sql.SqlShape;
import dev.synod.core.sql.SqlShape.Verb;
import dev.synod.junit.trace.Event;
import dev.synod.junit.trace.Trace;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/**
 * Recognizes races that begin with no query of their own, because the check is a subquery of a
 * write, the row count of an update, or code in the database.
 */
record StatementRules(List<Trace.Line> lines, List<Access> accesses) {

  /** Applications call these to lock, and to get IDs, times and settings. */
  private static final Pattern BUILT_IN =
      Pattern.compile(
          "pg_.*|.*_lock|(next|curr|last|set)val|last_insert_id|.*uuid.*|rand(om)?|now|.*timestamp"
              + "|current_.*|set_config|txid_.*|version|database|sleep");

  Optional<Diagnosis> find() {
    return first(this::subquery)
        .or(() -> first(this::refusedSubquery))
        .or(() -> first(this::updateOrInsert))
        .or(() -> first(this::routine));
  }

  /** Tries a rule on each committed statement and each later one of another thread. */
  private Optional<Diagnosis> first(BiFunction<Access, Integer, Optional<Diagnosis>> rule) {
    for (Access other : accesses) {
      for (int at = other.at() + 1; other.committed() && at < lines.size(); at++) {
        if (lines.get(at).event() instanceof Event.Statement
            && !thread(at).equals(other.thread())) {
          Optional<Diagnosis> found = rule.apply(other, at);
          if (found.isPresent()) {
            return found;
          }
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Diagnosis> subquery(Access write, int at) {
    return committed(at)
        .filter(own -> own.changes() && write.changes() && overlaps(own, write))
        .filter(own -> own.shape().queried().contains(write.shape().table()))
        .flatMap(own ->
            found(
                FaultKind.CHECK_IN_STATEMENT,
                "The query within the %s of %s did not see the change to %s by %s."
                    .formatted(
                        own.shape().verb(), own.thread(), write.shape().table(), write.thread()),
                write.at(),
                at));
  }

  /** Only the unique index knows of a row that the subquery could not yet see. */
  private Optional<Diagnosis> refusedSubquery(Access write, int at) {
    String table = write.shape().table();
    return isRefusedInsert(at, write)
            && write.end() > began(at)
            && shapes(at).stream().anyMatch(shape -> shape.queried().contains(table))
        ? found(
            FaultKind.UNHANDLED_DUPLICATE,
            "The query within the INSERT of %s did not see the row that %s was adding to %s."
                .formatted(thread(at), write.thread(), table),
            write.at(),
            at)
        : Optional.empty();
  }

  /** An update of no rows locks none at READ COMMITTED, so both threads then insert. */
  private Optional<Diagnosis> updateOrInsert(Access write, int at) {
    boolean refused = isRefusedInsert(at, write);
    if (!refused && committed(at).filter(own -> insertsBeside(own, write)).isEmpty()) {
      return Optional.empty();
    }
    return accesses.stream()
        .filter(own -> own.thread().equals(thread(at)) && own.at() < Math.min(at, write.end()))
        .filter(own -> own.shape().verb() == Verb.UPDATE && own.isEmpty() && own.touches(write))
        .findFirst()
        .flatMap(update ->
            found(
                refused ? FaultKind.UNHANDLED_DUPLICATE : FaultKind.CHECK_THEN_INSERT,
                "%s updated 0 rows of %s and then tried to insert one, but %s had just done so."
                    .formatted(thread(at), write.shape().table(), write.thread()),
                update.at(),
                write.at(),
                at));
  }

  private static boolean insertsBeside(Access own, Access write) {
    return own.changes()
        && write.changes()
        && own.shape().verb() == Verb.INSERT
        && write.shape().verb() == Verb.INSERT
        && own.shape().table().equals(write.shape().table());
  }

  /**
   * The body of a routine is unknown. It writes if it has waited for a lock, and must be the cause
   * if nothing else in the run writes.
   */
  private Optional<Diagnosis> routine(Access other, int at) {
    return committed(at)
        .filter(own -> overlaps(own, other))
        .filter(own -> began(at) < at || accesses.stream().noneMatch(Access::changes))
        .flatMap(own -> routineAt(at))
        .filter(name -> routineAt(other.at()).equals(Optional.of(name)))
        .flatMap(name ->
            found(
                FaultKind.CHECK_IN_ROUTINE,
                "%s called %s before the call by %s had committed."
                    .formatted(thread(at), name, other.thread()),
                other.at(),
                at));
  }

  private Optional<String> routineAt(int at) {
    return shapes(at).stream()
        .findFirst()
        .map(SqlShape::routine)
        .filter(name -> !name.isEmpty() && !BUILT_IN.matcher(name).matches());
  }

  private boolean isRefusedInsert(int at, Access write) {
    return RefusalRules.isDuplicate(statement(at).result())
        && write.changes()
        && write.shape().verb() == Verb.INSERT
        && shapes(at).stream()
            .anyMatch(
                own -> own.verb() == Verb.INSERT && own.table().equals(write.shape().table()));
  }

  private boolean overlaps(Access own, Access other) {
    return other.end() > Math.min(own.snapshot(), began(own.at()));
  }

  /** A statement that has waited for a lock took its snapshot before the wait. */
  private int began(int at) {
    int began = at;
    for (int before = at - 1; before >= 0; before--) {
      if (lines.get(before).event() instanceof Event.Statement earlier
          && earlier.connection() == statement(at).connection()) {
        if (!(earlier.result() instanceof Event.Result.Waiting)) {
          break;
        }
        began = before;
      }
    }
    return began;
  }

  private Optional<Access> committed(int at) {
    return accesses.stream().filter(each -> each.at() == at && each.committed()).findFirst();
  }

  private List<SqlShape> shapes(int at) {
    return statement(at).shapes();
  }

  private Event.Statement statement(int at) {
    return (Event.Statement) lines.get(at).event();
  }

  private String thread(int at) {
    return lines.get(at).thread();
  }
}
