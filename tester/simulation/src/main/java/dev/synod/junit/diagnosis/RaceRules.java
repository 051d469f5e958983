package dev.synod.junit.diagnosis;

import static dev.synod.junit.diagnosis.Diagnosis.found;

import dev.synod.core.fault.FaultKind;
import dev.synod.core.sql.SqlShape;
import dev.synod.core.sql.SqlShape.Verb;
import dev.synod.junit.fault.Fault;
import dev.synod.junit.outcome.Difference;
import dev.synod.junit.trace.Event;
import dev.synod.junit.trace.Trace;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Recognizes the anomalies of concurrent threads. Nearly all of them begin with a read that misses
 * another thread's write, and differ in what the reader does next.
 *
 * @param differences from the nearest serial order; empty if the run was compared with none
 */
record RaceRules(List<Trace.Line> lines, List<Access> accesses, List<Difference> differences) {

  private static final long POLL_NANOS = 100_000_000;
  private static final Pattern TIMESTAMP = Pattern.compile("'\\d{4}-\\d\\d-\\d\\d[ T]\\d\\d:");
  private static final Pattern STATUS = Pattern.compile("status|state|flag|^is_|deleted");

  Optional<Diagnosis> find() {
    return deadlock()
        .or(() -> afterMissedWrite(this::staleCache))
        .or(this::pause)
        .or(() -> afterMissedWrite(this::earlyUnlock))
        .or(this::lockTakenOver)
        .or(() -> afterMissedWrite(this::duplicateWork))
        .or(() -> afterMissedWrite(this::skippedRow))
        .or(() -> lostUpdate(write -> differingColumns(write).findAny().isPresent()))
        .or(() -> lostUpdate(write -> true))
        .or(() -> afterMissedWrite(this::omittedUpdate))
        .or(() -> afterMissedWrite(this::lateAction))
        .or(() -> afterMissedWrite(this::staleDecision))
        .or(() -> afterMissedWrite(new RefusalRules(lines, accesses)::find))
        .or(() -> afterMissedWrite(new RefusalRules(lines, accesses)::emptyWrite))
        .or(() -> afterMissedWrite(this::readSkew));
  }

  private Optional<Diagnosis> afterMissedWrite(
      BiFunction<Access, Access, Optional<Diagnosis>> rule) {
    for (Access read : accesses) {
      for (Access write : accesses) {
        Optional<Diagnosis> found = read.misses(write) ? rule.apply(read, write) : Optional.empty();
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Diagnosis> deadlock() {
    return line(
            0,
            line ->
                line.event() instanceof Event.Statement statement
                    && statement.result() instanceof Event.Result.Failed failed
                    && (failed.sqlState().equals("40P01")
                        // MySQL and H2 use one SQLState for deadlocks and serialization failures.
                        || failed.message().toLowerCase(Locale.ROOT).contains("deadlock")))
        .flatMap(at ->
            found(FaultKind.DEADLOCK, "The database aborted " + lines.get(at).thread() + ".", at));
  }

  /** A pause that survives shrinking is needed for its length, not only for the order. */
  private Optional<Diagnosis> pause() {
    return line(0, line -> line.event() instanceof Event.Injected one && one.fault() == Fault.PAUSE)
        .flatMap(at -> {
          String paused = lines.get(at).thread();
          Optional<Access> late = next(paused, at, Access::changes);
          return late.filter(own ->
                  accesses.stream()
                      .anyMatch(
                          other -> other.at() > at && other.at() < own.at() && other.changes()))
              .flatMap(own ->
                  found(
                      FaultKind.EXPIRED_LEASE,
                      "Another thread took over while %s was paused, and %s still wrote afterward."
                          .formatted(paused, paused),
                      at,
                      own.at()));
        });
  }

  /** Finds a pause during which another thread acquired a lock of Synod's that the first held. */
  private Optional<Diagnosis> lockTakenOver() {
    return line(0, line -> line.event() instanceof Event.Injected one && one.fault() == Fault.PAUSE)
        .flatMap(at -> {
          String paused = lines.get(at).thread();
          return line(at, line -> !line.thread().equals(paused) && heldBefore(paused, at, line))
              .flatMap(takeover ->
                  found(
                      FaultKind.EXPIRED_LEASE,
                      "%s acquired the lock while %s was paused."
                          .formatted(lines.get(takeover).thread(), paused),
                      at,
                      takeover));
        });
  }

  private boolean heldBefore(String thread, int at, Trace.Line acquisition) {
    return acquisition.event() instanceof Event.Call put
        && put.target() == Event.Target.STORE
        && put.changed()
        && call(thread, 0, own -> own.changed() && own.what().equals(put.what()))
            .filter(held -> held < at)
            .isPresent();
  }

  private Optional<Diagnosis> staleCache(Access read, Access write) {
    return call(read.thread(), read.at(), call -> call.target() == Event.Target.CACHE)
        .filter(put -> next(read.thread(), read.at(), Access::changes).isEmpty())
        .flatMap(put ->
            found(
                FaultKind.STALE_CACHE,
                "%s cached a value from before the commit of %s."
                    .formatted(read.thread(), write.thread()),
                read.at(),
                write.at(),
                put));
  }

  /**
   * Both threads begin with the same call, which acquires a lock, and the writer makes another one
   * before the reader's and before its own commit.
   */
  private Optional<Diagnosis> earlyUnlock(Access read, Access write) {
    int began =
        accesses.stream()
            .filter(each -> each.thread().equals(write.thread()) && each.end() == write.end())
            .findFirst()
            .orElse(write)
            .at();
    Optional<Integer> acquired =
        call(
                write.thread(),
                0,
                call ->
                    call.target() == Event.Target.SERVICE || call.target() == Event.Target.REDIS)
            .filter(at -> at < began);
    if (acquired.isEmpty() || !(lines.get(acquired.get()).event() instanceof Event.Call lock)) {
      return Optional.empty();
    }
    // The arguments of the two calls differ if they name the owner.
    String operation = lock.what().split("[({]", 2)[0];
    return call(write.thread(), began, call -> !call.what().startsWith(operation))
        .filter(released ->
            call(read.thread(), released, call -> call.what().startsWith(operation))
                .filter(again -> again < read.at() && again < write.end())
                .isPresent())
        .flatMap(released ->
            found(
                FaultKind.UNLOCK_BEFORE_COMMIT,
                "%s let %s in before its own change to %s was committed."
                    .formatted(write.thread(), read.thread(), write.shape().table()),
                write.at(),
                released,
                read.at()));
  }

  /**
   * Returns the message that the thread of a statement is handling. Two different messages are
   * different work.
   */
  private Optional<Event> messageOf(Access access) {
    return lines.subList(0, access.at()).reversed().stream()
        .filter(each -> each.thread().equals(access.thread()))
        .map(each -> each.event())
        .filter(Event.Delivery.class::isInstance)
        .findFirst();
  }

  private Optional<Diagnosis> duplicateWork(Access read, Access write) {
    for (int at = read.at(); at < lines.size(); at++) {
      if (lines.get(at).thread().equals(read.thread())
          && lines.get(at).event() instanceof Event.Call own
          && own.changed()
          && own.target().hasEffects()) {
        Optional<Integer> same = call(write.thread(), 0, call -> call.what().equals(own.what()));
        if (same.isPresent()
            && !read.isEmpty()
            && Stream.of(read, write).flatMap(each -> messageOf(each).stream()).distinct().count()
                < 2
            && write.shape().verb() != Verb.INSERT) {
          return found(
              FaultKind.DUPLICATE_WORK,
              "%s and %s found the same work, and both did it."
                  .formatted(read.thread(), write.thread()),
              read.at(),
              at,
              same.get());
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Diagnosis> skippedRow(Access read, Access write) {
    boolean overtaken =
        read.shape().lowerBound()
            && !read.isEmpty()
            && write.shape().verb() == Verb.INSERT
            && write.at() < read.at()
            && accesses.stream()
                .anyMatch(later ->
                    read.concerns(later) && !read.misses(later) && later.at() > write.at());
    return overtaken
        ? found(
            FaultKind.SKIPPED_ROW,
            "%s read a later row of %s before %s had committed an earlier one."
                .formatted(read.thread(), write.shape().table(), write.thread()),
            write.at(),
            read.at())
        : Optional.empty();
  }

  /**
   * Only a query that returned the row can be the source of the value. The columns of a join may
   * belong to another table, so any join with a result is the second choice.
   */
  private Optional<Diagnosis> lostUpdate(Predicate<Access> relevant) {
    return afterMissedWrite((read, write) ->
            relevant.test(write) && read.returnedRowOf(write)
                ? lostUpdate(read, write)
                : Optional.empty())
        .or(() ->
            afterMissedWrite((read, write) ->
                relevant.test(write) && read.shape().tables().size() > 1 && !read.isEmpty()
                    ? lostUpdate(read, write)
                    : Optional.empty()));
  }

  private Optional<Diagnosis> lostUpdate(Access read, Access write) {
    String story =
        "%s read a row of %s without the update by %s, and then overwrote that update."
            .formatted(read.thread(), write.shape().table(), write.thread());
    return next(
            read.thread(),
            Math.max(read.at(), write.at()),
            own -> !lostColumns(read, write, own).isEmpty())
        .map(own -> staleWrite(FaultKind.LOST_UPDATE, story, read, write, own));
  }

  private static List<String> lostColumns(Access read, Access write, Access own) {
    if (!own.changes() || !isSameTable(own, write) || !own.shape().mayShareRows(write.shape())) {
      return List.of();
    }
    return own.shape().assignments().entrySet().stream()
        .filter(set -> losesValue(set.getKey(), set.getValue(), write.shape()))
        .map(Map.Entry::getKey)
        .filter(
            column -> !read.returnedValueOf(write, column) || !read.returnedValueOf(own, column))
        .toList();
  }

  /** An ORM reads a detached entity again to save it, and sends no UPDATE if the row is equal. */
  private Optional<Diagnosis> omittedUpdate(Access read, Access write) {
    List<String> columns =
        differingColumns(write)
            .filter(
                column -> isQuantity(column, write.shape()) && !read.returnedValueOf(write, column))
            .toList();
    if (read.isEmpty()
        || columns.isEmpty()
        || next(read.thread(), read.at(), own -> own.shape().writes() && isSameTable(own, write))
            .isPresent()) {
      return Optional.empty();
    }
    String story =
        ("%s read %s.%s without the update by %s, and saved nothing, probably because it"
                + " computed the same value.")
            .formatted(read.thread(), write.shape().table(), columns.getFirst(), write.thread());
    // The other thread's UPDATE shows which line saves the entity.
    return next(
            read.thread(),
            write.end(),
            again ->
                again.concerns(write)
                    && lines.get(again.at()).place().equals(lines.get(write.at()).place()))
        .map(again -> staleWrite(FaultKind.LOST_UPDATE, story, read, write, again));
  }

  private Stream<String> differingColumns(Access write) {
    return differences.stream()
        .filter(
            each -> each.part() == Difference.Part.ROW && each.kind() == Difference.Kind.CHANGED)
        .filter(each -> SqlShape.name(each.subject()).equals(write.shape().table()))
        .flatMap(each -> each.columns().stream().map(column -> SqlShape.name(column.name())))
        .filter(write.shape().assignments()::containsKey);
  }

  private Diagnosis staleWrite(
      FaultKind anomaly, String story, Access read, Access write, Access own) {
    return new Diagnosis(
        anomaly, story + snapshot(read, write), List.of(read.at(), write.at(), own.at()));
  }

  private static boolean isQuantity(String column, SqlShape update) {
    return update.assignments().getOrDefault(column, "").matches("-?[\\d.]+")
        && !STATUS.matcher(column).find();
  }

  /**
   * Nobody misses an overwritten timestamp. If both writers set the same status, nothing is lost
   * either: the fault is that both of them passed the check.
   */
  private static boolean losesValue(String column, String value, SqlShape other) {
    String theirs = other.assignments().get(column);
    if (theirs == null || !SqlShape.isLiteral(value) || TIMESTAMP.matcher(value).find()) {
      return false;
    }
    return isQuantity(column, other) || !value.equals(theirs);
  }

  /**
   * The reader acts after the other thread has committed. A write to the same table is the clearest
   * sign of that, even if it has found its row gone.
   */
  private Optional<Diagnosis> lateAction(Access read, Access write) {
    return next(read.thread(), read.at(), Access::changes)
        .flatMap(any ->
            next(
                read.thread(),
                Math.max(read.at(), write.end()),
                own -> own.shape().writes() && isSameTable(own, write)))
        .flatMap(own -> decision(read, write, own));
  }

  /** Each of two threads writes after a read that the other's write would have changed. */
  private Optional<Diagnosis> staleDecision(Access read, Access write) {
    Predicate<Access> conflicts =
        own ->
            own.changes()
                && (own.at() > write.end()
                    || accesses.stream()
                        .anyMatch(theirs ->
                            theirs.thread().equals(write.thread()) && theirs.misses(own)));
    return next(read.thread(), read.at(), conflicts.and(own -> isSameTable(own, write)))
        .or(() -> next(read.thread(), read.at(), conflicts))
        .flatMap(own -> decision(read, write, own));
  }

  /**
   * Whether the reader had committed its own change before the writer came to the table. What it
   * does later, such as the next task of a thread pool, does not rest on that read.
   */
  private boolean hadFinished(Access read, Access write) {
    return next(read.thread(), read.at(), own -> own.changes() && isSameTable(own, write))
        .filter(own ->
            accesses.stream()
                .filter(each -> each.thread().equals(write.thread()) && each.touches(write))
                .allMatch(theirs -> theirs.snapshot() > own.end()))
        .isPresent();
  }

  private Optional<Diagnosis> decision(Access read, Access write, Access own) {
    if (hadFinished(read, write)) {
      return Optional.empty();
    }
    boolean skew =
        own.shape().verb() != Verb.INSERT
            && write.shape().verb() != Verb.INSERT
            && isSameTable(own, write)
            && accesses.stream()
                .filter(each -> each.at() == own.at())
                .noneMatch(each -> each.shape().mayShareRows(write.shape()));
    String story =
        skew
            ? "%s and %s each changed a row of %s that the other's decision depended on."
                .formatted(read.thread(), write.thread(), write.shape().table())
            : "%s checked %s without seeing the change by %s, and acted on that result."
                .formatted(read.thread(), write.shape().table(), write.thread());
    boolean needsLock = skew || racesWithDeletion(read, write);
    FaultKind anomaly = needsLock ? FaultKind.WRITE_SKEW : FaultKind.CHECK_THEN_INSERT;
    return Optional.of(staleWrite(anomaly, story, read, write, own));
  }

  /**
   * Returns whether a check has missed a deletion or precedes one, and no duplicate was inserted.
   * The repair of a check-then-act is a unique key, which cannot refuse a DELETE.
   */
  private boolean racesWithDeletion(Access read, Access write) {
    List<String> threads = List.of(read.thread(), write.thread());
    List<Access> both = accesses.stream().filter(each -> threads.contains(each.thread())).toList();
    Predicate<Access> isMissed = theirs -> both.stream().anyMatch(check -> check.misses(theirs));
    List<Access> inserts =
        both.stream().filter(each -> each.changes() && each.shape().verb() == Verb.INSERT).toList();
    Predicate<Access> isDuplicate =
        theirs ->
            isMissed.test(theirs)
                && inserts.stream()
                    .anyMatch(
                        own -> !own.thread().equals(theirs.thread()) && isSameTable(own, theirs));
    Predicate<Access> followsCheck =
        own -> own.thread().equals(read.thread()) && own.at() > read.at();
    return both.stream()
            .filter(each -> each.changes() && each.shape().verb() == Verb.DELETE)
            .anyMatch(isMissed.or(followsCheck))
        && inserts.stream().noneMatch(isDuplicate);
  }

  /** Without this, a query that follows a commit and returns the old rows looks impossible. */
  private static String snapshot(Access read, Access write) {
    return read.at() < write.end()
        ? ""
        : " The query used its transaction's snapshot, which is older than the commit of %s."
            .formatted(write.thread());
  }

  private static boolean isSameTable(Access one, Access other) {
    return one.shape().table().equals(other.shape().table());
  }

  private Optional<Diagnosis> readSkew(Access read, Access write) {
    for (Access other : accesses) {
      for (Access seen : accesses) {
        if (other.thread().equals(read.thread())
            && seen.thread().equals(write.thread())
            && other.concerns(seen)
            && !other.misses(seen)
            && !areSeparatePolls(read, other)) {
          return found(
              FaultKind.READ_SKEW,
              "%s saw one change by %s, but not another.".formatted(read.thread(), write.thread()),
              read.at(),
              write.at(),
              other.at());
        }
      }
    }
    return Optional.empty();
  }

  /** A poller that finds a change in a later round has not combined two states. */
  private boolean areSeparatePolls(Access one, Access other) {
    long apart = Math.abs(lines.get(one.at()).nanos() - lines.get(other.at()).nanos());
    return apart >= POLL_NANOS
        && one.end() != other.end()
        && one.shape().tables().equals(other.shape().tables())
        && one.shape().mayShareRows(other.shape());
  }

  /** A thread's first committed statement after a position that has a property. */
  private Optional<Access> next(String thread, int after, Predicate<Access> matches) {
    return accesses.stream()
        .filter(each -> each.thread().equals(thread) && each.at() > after && each.committed())
        .filter(matches)
        .findFirst();
  }

  private Optional<Integer> call(String thread, int from, Predicate<Event.Call> matches) {
    return line(
        from,
        line ->
            line.thread().equals(thread)
                && line.event() instanceof Event.Call call
                && call.changed()
                && matches.test(call));
  }

  private Optional<Integer> line(int from, Predicate<Trace.Line> matches) {
    return IntStream.range(from, lines.size())
        .filter(at -> matches.test(lines.get(at)))
        .boxed()
        .findFirst();
  }
}
