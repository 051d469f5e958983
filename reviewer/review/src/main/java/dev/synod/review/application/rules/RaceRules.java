package dev.synod.review.application.rules;

import dev.synod.core.effect.Action;
import dev.synod.core.effect.Trait;
import dev.synod.core.fault.FaultKind;
import dev.synod.review.application.operation.Effect;
import dev.synod.review.application.operation.EntryPoint;
import dev.synod.review.application.operation.Operation;
import dev.synod.review.application.operation.Scope;
import dev.synod.review.application.project.Service;
import dev.synod.review.application.trace.TracedService;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The faults in mutual exclusion. */
record RaceRules(TracedService service, Safeguards safeguards, Exclusion exclusion) {

  Stream<Match> unlockBeforeCommit(Operation operation) {
    return operation
        .all(Action.UNLOCK)
        .filter(unlock -> !unlock.has(Trait.TRANSACTIONAL) && !unlock.handlesFailure())
        .flatMap(unlock -> unlockBeforeCommit(operation, unlock).stream());
  }

  private static Optional<Match> unlockBeforeCommit(Operation operation, Effect unlock) {
    Optional<Scope> transaction = unlock.scope().transaction();
    if (transaction.isEmpty()
        || operation.before(unlock).anyMatch(each -> each.has(Trait.EXCLUSIVE))
        || operation.before(unlock).noneMatch(each -> each.is(Action.READ))) {
      return Optional.empty();
    }
    int locked = operation.locksAt(unlock).findFirst().orElse(unlock).index();
    String problem =
        "The lock (%s) is released before %s commits, so the next holder reads the old rows."
            .formatted(unlock.name(), transaction.get().name());
    return operation
        .before(unlock)
        .filter(write ->
            write.isWrite()
                && write.index() > locked
                && write.scope().transaction().equals(transaction))
        .findFirst()
        .map(write ->
            new Match(
                    FaultKind.UNLOCK_BEFORE_COMMIT,
                    unlock.scope().name(),
                    unlock.location(),
                    operation,
                    List.of(write, unlock),
                    problem)
                .decidedIn(transaction.get()));
  }

  /** A relay sends at least once anyway, so its messages count only if replicas are certain. */
  Stream<Match> jobOnEveryReplica(Operation job) {
    Optional<Service.Replicas> replicas = service.service().replicas();
    if (!job.is(EntryPoint.Kind.JOB) || job.overlap() == Operation.Overlap.NO) {
      return Stream.empty();
    }
    String problem =
        replicas
                .map(each -> each.count() + " replicas (" + each.location() + ") run")
                .orElse("All replicas run")
            + " this job without a lock, and each reaches ";
    return job.all(each ->
            safeguards.accumulates(each)
                || (each.is(Action.SEND)
                    && (replicas.isPresent() || !safeguards.isRepeatedByJob(job, each))))
        .filter(each -> !exclusion.excludesEqualRuns(job, each))
        .filter(each ->
            (each.has(Trait.RELATIVE) && each.inputs().isEmpty() && each.isWrite())
                || job.before(each).anyMatch(read -> read.is(Action.READ) || read.is(Action.CALL)))
        .sorted(Comparator.comparing(Doubts::suggestsLog).thenComparing(Effect::isWrite))
        .map(effect ->
            new Match(
                FaultKind.JOB_ON_EVERY_REPLICA,
                job.entry().name(),
                job.entry().location(),
                job,
                List.of(effect),
                problem + effect.name() + "."));
  }
}
