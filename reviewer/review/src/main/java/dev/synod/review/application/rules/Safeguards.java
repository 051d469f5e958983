package dev.synod.review.application.rules;

import dev.synod.core.effect.Action;
import dev.synod.core.effect.Trait;
import dev.synod.review.application.operation.Effect;
import dev.synod.review.application.operation.EntryPoint;
import dev.synod.review.application.operation.Operation;
import dev.synod.review.application.operation.Origin;
import dev.synod.review.application.operation.Scope;
import dev.synod.review.application.operation.Symbol;
import dev.synod.review.application.operation.Target;
import dev.synod.review.application.syntax.JavaType;
import dev.synod.review.application.syntax.SourceType;
import dev.synod.review.application.trace.Tables;
import dev.synod.review.application.trace.TracedService;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Recognizes the code that makes a repetition or a lost effect harmless. */
final class Safeguards {

  private final Tables tables;
  private final List<Operation> jobs;

  /** The classes with an exception handler for a duplicate key. */
  private final List<SourceType> conflictHandlers;

  Safeguards(TracedService service) {
    conflictHandlers =
        service
            .program()
            .types()
            .filter(type ->
                type.annotations().all().stream()
                        .anyMatch(each -> each.name().contains("Controller"))
                    && type.methods().anyMatch(Safeguards::handlesDuplicate))
            .toList();
    tables = service.tables();

    jobs = service.operations().stream().filter(each -> each.is(EntryPoint.Kind.JOB)).toList();
  }

  /**
   * Returns whether a job that reads a written table has the same effect, as an outbox relay does.
   */
  boolean isRepeatedByJob(Operation operation, Effect effect) {
    List<Effect> writes =
        operation
            .around(effect)
            .filter(each ->
                each.isWrite() && (!each.is(Action.DELETE) || operation.is(EntryPoint.Kind.JOB)))
            .toList();
    for (Operation job : jobs) {
      Predicate<Effect> same =
          each ->
              each.location().equals(effect.location())
                  || (each.is(Action.SEND) && effect.is(Action.SEND) && relays(job, each, writes));
      // A job that neither marks the rows nor sends what was stored only shares a client.
      Predicate<Effect> drains =
          read ->
              job.all(Effect::isWrite).anyMatch(read::sharesTableWith)
                  || (effect.is(Action.SEND)
                      && operation
                          .sourcesOf(effect.inputs())
                          .filter(Effect::isWrite)
                          .anyMatch(read::sharesTableWith));
      if (job.all(same).findAny().isPresent()
          && job.all(Action.READ)
              .limit(2)
              .filter(drains)
              .anyMatch(read -> writes.stream().anyMatch(read::sharesTableWith))) {
        return true;
      }
    }
    return false;
  }

  /** Returns the effects of a kind whose loss matters, and that no job repeats. */
  Stream<Effect> unrepeated(Operation operation, Predicate<Effect> kind) {
    return operation
        .all(kind)
        .filter(each -> !each.handlesFailure() && !isRepeatedByJob(operation, each))
        .sorted(Comparator.comparing(Doubts::suggestsLog));
  }

  /** Returns whether a second execution of an effect adds to the first. */
  boolean accumulates(Effect effect) {
    if ((effect.has(Trait.REPEATABLE) && !effect.has(Trait.VARYING)) || effect.handlesFailure()) {
      return false;
    }
    return switch (effect.action()) {
      case MAIL -> true;
      case DURABLE -> effect.has(Trait.VARYING);
      case CALL ->
          effect.isOutbound()
              && effect.target() instanceof Target.Remote remote
              && remote.verb().equals("POST");
      case INSERT -> !rejectsRepetition(effect);
      case UPDATE -> effect.changesAmount();
      default -> false;
    };
  }

  /** Returns whether an operation notices that an earlier execution has had an effect. */
  boolean detectsRepetition(Operation operation, Effect effect) {
    if (isCoveredByKey(effect)) {
      return true;
    }
    // A mark that commits after a call is missing when a crash follows the call.
    boolean unmarked =
        effect.is(Action.CALL)
            && operation
                .before(effect)
                .noneMatch(each ->
                    each.has(Trait.REDIS)
                        || (each.isWrite()
                            && each.scope()
                                .transaction()
                                .filter(effect.scope()::isWithin)
                                .isEmpty()));
    return !unmarked && checksMark(operation, effect);
  }

  private boolean checksMark(Operation operation, Effect effect) {
    return Exclusion.claimsOf(operation, effect).findAny().isPresent()
        || effect.guards().stream().anyMatch(tested -> changesOutcome(operation, tested))
        || operation
            .before(effect)
            .anyMatch(each -> each.is(Action.DELETE) && each.sharesTableWith(effect))
        || operation
            .around(effect)
            .anyMatch(each ->
                each.is(Action.INSERT)
                    && !each.has(Trait.REPEATABLE)
                    && rejectsRepetition(each)
                    && (each.index() < effect.index()
                        || (effect.isWrite() && effect.scope().transaction().isPresent())));
  }

  /**
   * Returns whether a library's idempotency key covers an effect. A key that commits with a
   * transaction is lost in a rollback, and so covers only the changes of that transaction.
   */
  private static boolean isCoveredByKey(Effect effect) {
    return effect.scope().isWithin(Scope.Kind.ONCE)
        || effect
            .scope()
            .outward()
            .anyMatch(each ->
                each.kind() == Scope.Kind.COMMITS_ONCE
                    && (effect.scope().isWithin(Scope.Kind.AFTER_COMMIT)
                        || ((effect.isWrite() || effect.is(Action.DURABLE))
                            && each.transaction().equals(effect.scope().transaction()))));
  }

  /** Returns whether a library runs an effect again after a failure, and only then. */
  static boolean isResumed(Effect effect) {
    return effect.scope().isWithin(Scope.Kind.REPEATED)
        || effect.scope().isWithin(Scope.Kind.COMMITS_ONCE);
  }

  /** Whether the operation writes what a condition tests, other than an amount. */
  private static boolean changesOutcome(Operation operation, Origin tested) {
    Effect read = operation.effects().get(tested.effect());
    if (!read.is(Action.READ)) {
      return read.has(Trait.REDIS);
    }
    return operation
        .all(each -> !each.is(Action.READ) && each.sharesTableWith(read))
        .anyMatch(write ->
            (write.rows().changes().isEmpty() && !write.has(Trait.RELATIVE))
                || write.rows().changes().stream()
                    .anyMatch(change ->
                        !change.computed()
                            && (change.old().equals(tested)
                                || read.rows().tested().contains(change.old().field()))));
  }

  /** Whether a job sends what it has read from a table into which an operation inserts. */
  private static boolean relays(Operation job, Effect send, List<Effect> writes) {
    return job.sourcesOf(send.inputs())
        .anyMatch(read ->
            writes.stream().anyMatch(each -> each.is(Action.INSERT) && each.sharesTableWith(read)));
  }

  /** Whether an insert has a unique key whose values are the same in a repetition. */
  private boolean rejectsRepetition(Effect insert) {
    Target.Rows rows = insert.rows();
    return rows.values().getOrDefault(tables.primaryKey(rows.table()), Symbol.UNKNOWN).hasSources()
        || tables.uniqueKeysOf(rows.table()).stream()
            .anyMatch(key ->
                key.stream()
                    .noneMatch(
                        column -> rows.values().getOrDefault(column, Symbol.UNKNOWN).varies()));
  }

  /** Returns whether the application has chosen the response of a route to a duplicate key. */
  boolean reportsDuplicate(Operation operation) {
    return operation.is(EntryPoint.Kind.ROUTE)
        && conflictHandlers.stream()
            .anyMatch(type ->
                type.type().name().equals(operation.entry().type())
                    || type.annotations().all().stream()
                        .anyMatch(each -> each.name().endsWith("ControllerAdvice")));
  }

  private static boolean handlesDuplicate(SourceType.Method method) {
    return method.annotations().find("ExceptionHandler").stream()
        .flatMap(each ->
            Stream.concat(
                each.classes("value", "exception"),
                IntStream.range(0, method.arity())
                    .mapToObj(at -> method.parameterType(at, JavaType.UNKNOWN))))
        .anyMatch(
            type -> type.simpleName().matches("(DataIntegrityViolation|DuplicateKey)Exception"));
  }
}
