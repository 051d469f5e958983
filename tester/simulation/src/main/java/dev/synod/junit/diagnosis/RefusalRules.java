package dev.synod.junit.diagnosis;

import dev.synod.core.fault.FaultKind;
import dev.synod.core.sql.SqlShape.Verb;
import dev.synod.junit.trace.Event;
import dev.synod.junit.trace.Trace;
import java.util.List;
import java.util.Optional;

/** Recognizes races in which the database kept the data correct by refusing the slower request. */
record RefusalRules(List<Trace.Line> lines, List<Access> accesses) {

  /** Returns the refusal that followed a read which missed this write. */
  Optional<Diagnosis> find(Access read, Access write) {
    String table = write.shape().table();
    for (int at = Math.max(read.at(), write.at()); at < lines.size(); at++) {
      if (lines.get(at).thread().equals(read.thread())
          && lines.get(at).event() instanceof Event.Statement statement
          && statement.shapes().stream()
              .anyMatch(shape -> shape.writes() && shape.table().equals(table))) {
        boolean duplicate = write.shape().verb() == Verb.INSERT && isDuplicate(statement.result());
        if (duplicate || isConflict(statement.result(), at)) {
          return Diagnosis.found(
              duplicate ? FaultKind.UNHANDLED_DUPLICATE : FaultKind.REFUSED_UPDATE,
              "%s read %s without seeing the change by %s, and its own write was refused."
                  .formatted(read.thread(), table, write.thread()),
              read.at(),
              write.at(),
              at);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the write that found the row of this read changed, if its thread neither gave up nor
   * read the row again.
   */
  Optional<Diagnosis> emptyWrite(Access read, Access write) {
    List<Access> later =
        accesses.stream()
            .filter(own -> own.thread().equals(read.thread()) && own.touches(write))
            .filter(own -> own.at() > Math.max(read.at(), write.at()))
            .toList();
    if (later.isEmpty() || later.stream().anyMatch(own -> own.reads() || own.changes())) {
      return Optional.empty();
    }
    Access own = later.getFirst();
    Verb verb = own.shape().verb();
    boolean deleted = write.shape().verb() == Verb.DELETE;
    return read.returnedRowOf(write)
            && write.shape().verb() != Verb.INSERT
            && (verb == Verb.UPDATE || verb == Verb.DELETE)
            && own.committed()
        ? Diagnosis.found(
            FaultKind.EMPTY_WRITE,
            "%s read a row of %s that %s %s. Its own %s then found 0 rows, but it did not fail."
                .formatted(
                    read.thread(),
                    write.shape().table(),
                    write.thread(),
                    deleted ? "deleted" : "changed",
                    verb),
            read.at(),
            write.at(),
            own.at())
        : Optional.empty();
  }

  /** MySQL and MariaDB use one SQLState for all constraints. */
  static boolean isDuplicate(Event.Result result) {
    return result instanceof Event.Result.Failed failed
        && (failed.sqlState().equals("23505") || failed.message().contains("Duplicate entry"));
  }

  /** A version check shows as a write of no rows, after which the transaction or request fails. */
  private boolean isConflict(Event.Result result, int at) {
    return result instanceof Event.Result.Failed failed
        ? failed.sqlState().equals("40001")
        : accesses.stream()
            .anyMatch(own ->
                own.at() == at
                    && own.isEmpty()
                    && (!own.committed() || isLastOfFailedRequest(own)));
  }

  private boolean isLastOfFailedRequest(Access own) {
    return lines.subList(own.end() + 1, lines.size()).stream()
        .filter(line -> line.thread().equals(own.thread()))
        .map(Trace.Line::event)
        .filter(event -> event instanceof Event.Statement || event instanceof Event.Response)
        .findFirst()
        .filter(event -> event instanceof Event.Response response && !response.succeeded())
        .isPresent();
  }
}
