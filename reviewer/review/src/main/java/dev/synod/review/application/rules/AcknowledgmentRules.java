package dev.synod.review.application.rules;

import dev.synod.core.effect.Action;
import dev.synod.core.effect.Trait;
import dev.synod.core.fault.Advice;
import dev.synod.core.fault.Fact;
import dev.synod.core.fault.FaultKind;
import dev.synod.review.application.operation.Effect;
import dev.synod.review.application.operation.EntryPoint;
import dev.synod.review.application.operation.Operation;
import dev.synod.review.application.operation.Scope;
import dev.synod.review.application.operation.Target;
import dev.synod.review.application.trace.TracedService;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The faults that lose or repeat the work of an acknowledged message or request. */
record AcknowledgmentRules(TracedService service, Safeguards safeguards) {

  private static boolean isWork(Effect effect) {
    return effect.isWrite()
        || (effect.isOutbound() && !effect.scope().isWithin(Scope.Kind.AFTER_COMMIT));
  }

  Stream<Match> workInExecutor(Operation operation) {
    if ((operation.is(EntryPoint.Kind.JOB)
            && operation.effects().stream().noneMatch(Safeguards::isResumed))
        || operation.is(EntryPoint.Kind.METHOD)) {
      return Stream.empty();
    }
    return operation
        .all(Action.ASYNC)
        .filter(start -> !start.has(Trait.AWAITED))
        // The rule for sends after the commit reports such a listener.
        .filter(start ->
            !start.scope().isWithin(Scope.Kind.AFTER_COMMIT)
                || operation
                    .all(Effect::isOutbound)
                    .noneMatch(each -> each.scope().isWithin(start.scope())))
        .filter(start ->
            operation
                .all(Action.ACKNOWLEDGE)
                .noneMatch(each -> each.scope().isWithin(start.scope())))
        .filter(start ->
            start.scope().outward().filter(each -> each.kind() == Scope.Kind.ASYNC).count() == 1)
        .flatMap(start ->
            safeguards
                .unrepeated(
                    operation,
                    each ->
                        isWork(each)
                            && !service.resumed().contains(each.location())
                            && each.scope().isWithin(start.scope()))
                .sorted(Comparator.comparing(Effect::isWrite))
                .limit(1)
                .map(work -> workInExecutor(operation, start, work)));
  }

  private static Match workInExecutor(Operation operation, Effect start, Effect work) {

    String problem =
        "The %s while %s waits in the executor of %s, whose queue is only in memory%s."
            .formatted(
                operation.is(EntryPoint.Kind.LISTENER)
                    ? "message is acknowledged"
                    : operation.is(EntryPoint.Kind.ROUTE) ? "request succeeds" : "handler returns",
                work.name(),
                start.name(),
                start.has(Trait.UNBOUNDED) ? " and has no limit" : "");
    return new Match(
        FaultKind.WORK_IN_MEMORY,
        work.isOutbound() ? work.client() : start.client(),
        start.location(),
        operation,
        List.of(work),
        problem);
  }

  Stream<Match> earlyAcknowledgment(Operation operation) {
    return operation
        .all(each -> each.is(Action.ACKNOWLEDGE) && !each.handlesFailure())
        .flatMap(early ->
            operation
                .around(early)
                .filter(work -> isWork(work) && !work.handlesFailure())
                .filter(work ->
                    work.index() > early.index()
                        || (work.isWrite()
                            && early.scope().transaction().isPresent()
                            && !early.has(Trait.CUMULATIVE)))
                .limit(1)
                .map(work ->
                    new Match(
                        FaultKind.WORK_IN_MEMORY,
                        early.client(),
                        operation,
                        early,
                        "The message is acknowledged before " + work.name() + " is complete.")));
  }

  /** Finds the maps through which one request passes data to another. */
  Stream<Match> stateInMemory(Operation operation) {
    String problem =
        " passes data to other operations, but other replicas do not see it, and a restart loses"
            + " it.";
    return operation
        .all(each ->
            each.is(Action.REMEMBER)
                && operation.is(EntryPoint.Kind.ROUTE)
                && !isCache(operation, each))
        .filter(put ->
            service.operations().stream()
                .anyMatch(other ->
                    recalls(other.effects().stream(), put)
                        && !other.entry().equals(operation.entry())))
        .map(put ->
            new Match(
                FaultKind.STATE_IN_MEMORY,
                put.client(),
                operation,
                put,
                "The field " + put.name() + problem));
  }

  private static boolean recalls(Stream<Effect> effects, Effect put) {
    return effects.anyMatch(each ->
        each.is(Action.RECALL)
            && each.name().equals(put.name())
            && each.client().equals(put.client()));
  }

  /** A cache is filled after a miss, or with what another system has returned. */
  private static boolean isCache(Operation operation, Effect put) {
    return recalls(operation.before(put), put)
        || operation
            .sourcesOf(put.inputs())
            .anyMatch(each -> each.target() instanceof Target.Remote);
  }

  /** Mail has no idempotency key, so no design can avoid that a crash repeats a mail. */
  Stream<Match> consumerNotIdempotent(Operation operation) {
    return operation
        .all(each ->
            (Safeguards.isResumed(each) ? !each.is(Action.MAIL) : operation.isConsumer())
                && safeguards.accumulates(each)
                && !safeguards.detectsRepetition(operation, each))
        .sorted(Comparator.comparing(Doubts::suggestsLog))
        .map(effect -> repetition(operation, effect));
  }

  private static Match repetition(Operation operation, Effect effect) {
    String reason =
        effect.scope().isWithin(Scope.Kind.COMMITS_ONCE)
            ? "runs again after a rollback, which undoes only its own transaction"
            : Safeguards.isResumed(effect)
                ? "runs again after a failure"
                : effect.guards().isEmpty() || !effect.is(Action.CALL)
                    ? "does not recognize a processed message"
                    : "has committed no record of the call if it crashes";
    FaultKind kind =
        operation.is(EntryPoint.Kind.ROUTE)
            ? FaultKind.UNSAFE_RETRY
            : FaultKind.CONSUMER_NOT_IDEMPOTENT;
    Match match =
        new Match(
                kind,
                effect.scope().name(),
                operation,
                effect,
                "%s %s, so %s takes effect twice."
                    .formatted(operation.entry().name(), reason, effect.name()))
            .decidedIn(effect.scope().outward().toList().getLast());
    // An outbox alone would store the mail twice.
    return effect.is(Action.MAIL) ? match.advising(Advice.of(kind, Fact.ROWS, Fact.MAIL)) : match;
  }

  /** Finds the jobs that mark a row as done although its send has failed. */
  Stream<Match> rowDropped(Operation job) {
    String problem = " can fail unnoticed, and the job then marks or deletes its row anyway.";
    return job.all(
            each -> job.is(EntryPoint.Kind.JOB) && each.isOutbound() && !each.handlesFailure())
        .flatMap(send ->
            send.scope()
                .outward()
                .filter(block -> block.has(Scope.Flag.SWALLOWS) && marksRowAfter(job, send, block))
                .limit(1)
                .map(block ->
                    new Match(
                        FaultKind.MESSAGE_DROPPED,
                        block.name(),
                        job,
                        send,
                        send.name() + problem)));
  }

  private static boolean marksRowAfter(Operation job, Effect send, Scope block) {
    return job.after(send)
        .filter(each ->
            each.isWrite()
                && !each.is(Action.INSERT)
                && job.sourcesOf(send.inputs()).anyMatch(each::sharesTableWith))
        .limit(1)
        .anyMatch(each -> !each.scope().isWithin(block));
  }

  Stream<Match> messageDropped(Operation operation) {
    return safeguards
        .unrepeated(operation, each -> operation.isConsumer() && isWork(each))
        .flatMap(work -> messageDropped(operation, work).stream())
        .limit(1);
  }

  /**
   * A failure that skips a manual acknowledgment keeps the message, unless a later one covers it.
   */
  private static Optional<Match> messageDropped(Operation operation, Effect work) {
    List<Effect> manual =
        operation.all(each -> each.is(Action.ACKNOWLEDGE) && !each.has(Trait.CUMULATIVE)).toList();
    String problem =
        " catches every failure of "
            + work.name()
            + (operation.is(EntryPoint.Kind.LISTENER)
                ? ", so the message is consumed without its effect."
                : ", so the handler succeeds without its effect.");
    return work.scope()
        .outward()
        .takeWhile(each -> each.kind() != Scope.Kind.ASYNC)
        .filter(each -> each.has(Scope.Flag.SWALLOWS) && !each.isWithin(Scope.Kind.RETRY))
        .findFirst()
        .filter(block ->
            manual.isEmpty()
                || manual.stream()
                    .anyMatch(each -> each.index() > work.index() && !each.scope().isWithin(block)))
        // Only JPA marks the transaction for a rollback when a statement fails.
        .filter(block -> !work.has(Trait.MANAGED) || block.transaction().isEmpty())
        .map(block ->
            new Match(
                FaultKind.MESSAGE_DROPPED,
                block.name(),
                block.location(),
                operation,
                List.of(work),
                block.name() + problem));
  }
}
