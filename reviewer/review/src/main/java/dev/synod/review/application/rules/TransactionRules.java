package dev.synod.review.application.rules;

import dev.synod.core.effect.Action;
import dev.synod.core.effect.Trait;
import dev.synod.core.fault.FaultKind;
import dev.synod.review.application.operation.Effect;
import dev.synod.review.application.operation.EntryPoint;
import dev.synod.review.application.operation.Operation;
import dev.synod.review.application.operation.Scope;
import dev.synod.review.application.operation.Target;
import dev.synod.review.application.syntax.JavaType;
import dev.synod.review.application.syntax.SourceType;
import dev.synod.review.application.trace.TracedService;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** The faults in the extent of a transaction. */
record TransactionRules(TracedService service) {

  private String exhaustingRequests() {
    OptionalInt size = service.service().poolSize();
    boolean setInCode =
        service.factories().stream()
            .anyMatch(each -> each.returnType(JavaType.UNKNOWN).name().endsWith("DataSource"));
    return size.isPresent() && !setInCode
        ? size.getAsInt() + " concurrent requests"
        : "As many requests as there are connections";
  }

  /**
   * Returns the transaction whose JDBC connection a request holds. The threads of jobs and
   * listeners are usually fewer than the connections.
   */
  private Optional<Scope> holderAt(Operation operation, Effect effect) {
    return effect
        .scope()
        .nearest(Scope.Kind.TRANSACTION)
        .filter(any -> !operation.is(EntryPoint.Kind.JOB) && !operation.isConsumer())
        .filter(holder ->
            connectsLazily()
                ? operation
                    .before(effect)
                    .anyMatch(each -> isOfJdbc(each) && each.scope().isWithin(holder))
                : service.operations().stream()
                    .flatMap(each -> each.effects().stream())
                    .anyMatch(TransactionRules::isOfJdbc));
  }

  private static boolean isOfJdbc(Effect effect) {
    return effect.target() instanceof Target.Rows
        && Stream.of(Trait.MONGODB, Trait.REDIS, Trait.DYNAMODB).noneMatch(effect::has);
  }

  /** Whether a transaction takes its connection only at the first statement. */
  private boolean connectsLazily() {
    String key = "spring.jpa.properties.hibernate.connection.provider_disables_autocommit";
    return service.service().properties().first(key).equals(Optional.of("true"))
        || service.factories().stream()
            .anyMatch(
                each -> each.owner().resolve("LazyConnectionDataSourceProxy").name().contains("."));
  }

  Stream<Match> nestedTransaction(Operation operation) {
    return operation
        .all(inner ->
            inner.is(Action.BEGIN)
                && !inner.scope().isWithin(Scope.Kind.ASYNC)
                && holderAt(operation, inner).isPresent())
        .map(inner -> {
          String problem =
              "%s waits for a second connection while %s holds the first. %s deadlock the pool."
                  .formatted(
                      inner.name(),
                      holderAt(operation, inner).orElseThrow().name(),
                      exhaustingRequests());
          return new Match(FaultKind.NESTED_TRANSACTION, inner.name(), operation, inner, problem)
              .decidedIn(holderAt(operation, inner).orElseThrow());
        });
  }

  /** Finds the inner transactions that write a row which a suspended transaction has locked. */
  Stream<Match> selfDeadlock(Operation operation) {
    RowRelations rows = new RowRelations(operation, service.tables());
    return operation
        .all(each -> each.is(Action.BEGIN) && each.scope().transaction().isPresent())
        .flatMap(inner -> {
          Optional<Scope> outer = inner.scope().transaction();
          List<Effect> locks =
              operation
                  .before(inner)
                  .filter(each ->
                      each.scope().transaction().equals(outer)
                          && (each.is(Action.READ)
                              ? each.has(Trait.EXCLUSIVE)
                              : each.is(Action.UPDATE) && !each.has(Trait.MANAGED)))
                  .toList();
          return operation
              .after(inner)
              .takeWhile(each -> !each.is(Action.COMMIT))
              .filter(each -> each.isWrite() && !each.is(Action.INSERT))
              .flatMap(write ->
                  locks.stream()
                      .filter(lock ->
                          lock.sharesTableWith(write)
                              && !rows.areUnrelated(lock.arguments(), write.arguments()))
                      .map(lock -> selfDeadlock(operation, inner, lock, write)))
              .limit(1);
        });
  }

  private static Match selfDeadlock(Operation operation, Effect inner, Effect lock, Effect write) {
    String problem =
        "%s, in a new transaction, waits for the row that %s has locked in the suspended one."
            .formatted(write.name(), lock.name());
    return new Match(
        FaultKind.NESTED_TRANSACTION,
        inner.name(),
        inner.location(),
        operation,
        List.of(lock, write),
        problem + " One execution deadlocks.");
  }

  Stream<Match> callInTransaction(Operation operation) {
    return operation
        .all(each ->
            (each.is(Action.CALL) || each.is(Action.MAIL))
                && !each.has(Trait.UNSENT)
                && !each.has(Trait.BUFFERED))
        .filter(call -> !call.name().endsWith("Async") && holderAt(operation, call).isPresent())
        .map(call -> {
          String problem =
              "%s holds a connection while %s waits for another system. %s exhaust the pool."
                  .formatted(
                      holderAt(operation, call).orElseThrow().name(),
                      call.name(),
                      exhaustingRequests());
          return new Match(
                  FaultKind.CALL_IN_TRANSACTION,
                  call.client(),
                  operation,
                  call,
                  problem
                      + (call.has(Trait.ADDITIVE) ? " A rollback leaves the object behind." : ""))
              .decidedIn(holderAt(operation, call).orElseThrow());
        });
  }

  Stream<Match> noTransactionManager(Operation operation) {
    String problem = "@Transactional has no effect on MongoDB without a MongoTransactionManager.";
    return operation
        .all(each ->
            each.isWrite() && each.has(Trait.MONGODB) && each.scope().transaction().isPresent())
        .limit(1)
        .filter(
            any -> service.factories().stream().noneMatch(TransactionRules::mayCreateMongoManager))
        .map(write ->
            new Match(
                FaultKind.NO_TRANSACTION_MANAGER,
                "MongoDB",
                write.scope().transaction().orElseThrow().location(),
                operation,
                List.of(write),
                problem));
  }

  /** The factory returns a transaction manager, and names or imports that of MongoDB. */
  private static boolean mayCreateMongoManager(SourceType.Method factory) {
    String result = factory.returnType(JavaType.UNKNOWN).simpleName();
    return result.endsWith("TransactionManager")
        && Stream.of("MongoTransactionManager", "ReactiveMongoTransactionManager")
            .anyMatch(
                name -> result.equals(name) || !factory.owner().resolve(name).name().equals(name));
  }

  Stream<Match> noTransaction(Operation operation) {
    if (operation.all(Action.BEGIN).anyMatch(each -> each.has(Trait.MANUAL))) {
      return Stream.empty();
    }
    List<Effect> writes =
        operation
            .all(each -> each.isWrite() && isOfJdbc(each) && each.scope().transaction().isEmpty())
            .filter(each -> !each.rows().table().isEmpty())
            .filter(each ->
                Stream.of(Scope.Kind.CATCH, Scope.Kind.AFTER_COMMIT)
                    .noneMatch(each.scope()::isWithin))
            .toList();
    return writes.stream()
        .flatMap(second ->
            writes.stream()
                .filter(first -> belongTogether(operation, first, second))
                .limit(1)
                .map(first -> noTransaction(operation, first, second)))
        .sorted(
            Comparator.comparing(each -> each.effects().stream().anyMatch(Doubts::suggestsLog)));
  }

  /**
   * Writes belong together if an annotation says so, or if a request moves an amount or adds or
   * deletes related rows.
   */
  private static boolean belongTogether(Operation operation, Effect first, Effect second) {
    if (first.index() >= second.index()
        || !first.scope().leadsTo(second.scope())
        || (first.location().equals(second.location()) && !first.is(second.action()))) {
      return false;
    }
    boolean parentAndChild =
        first.is(second.action()) && !first.is(Action.UPDATE) && !first.sharesTableWith(second);
    boolean oneRequest =
        operation.is(EntryPoint.Kind.ROUTE)
            && first
                .scope()
                .nearest(Scope.Kind.ASYNC)
                .equals(second.scope().nearest(Scope.Kind.ASYNC));
    return second
        .scope()
        .nearest(Scope.Kind.BYPASSED)
        .map(first.scope()::isWithin)
        .orElse(oneRequest && (parentAndChild || first.changesAmount() || second.changesAmount()));
  }

  private static Match noTransaction(Operation operation, Effect first, Effect second) {
    Optional<Scope> bypassed = second.scope().nearest(Scope.Kind.BYPASSED);
    Scope method =
        bypassed
            .or(() -> second.scope().outward().filter(first.scope()::isWithin).findFirst())
            .orElseThrow();
    String reason =
        bypassed.isEmpty()
            ? ""
            : ", because a call within the bean bypasses @Transactional on " + method.name();
    return new Match(
        FaultKind.NO_TRANSACTION,
        method.name(),
        bypassed
            .map(Scope::location)
            .orElse(second.scope().lineSeenFrom(first.scope(), second.location())),
        operation,
        List.of(first, second),
        "%s and %s commit separately%s.".formatted(first.name(), second.name(), reason));
  }

  /**
   * Finds the tasks and outbox records that share a transaction with none of the operation's
   * writes.
   */
  Stream<Match> taskOutsideTransaction(Operation operation) {
    return operation
        .all(each ->
            joinsTransaction(each)
                && !each.handlesFailure()
                && !each.scope().isWithin(Scope.Kind.AFTER_COMMIT)
                && !(operation.isConsumer() && each.guards().isEmpty()))
        .flatMap(task -> {
          List<Effect> writes =
              operation
                  .around(task)
                  .filter(each -> each.isWrite() && !each.handlesFailure())
                  .toList();
          Optional<Scope> own = task.scope().transaction();
          return writes.stream()
              .limit(1)
              .filter(any ->
                  own.isEmpty()
                      || writes.stream().noneMatch(each -> each.scope().transaction().equals(own)))
              .map(write -> noTransaction(operation, write, task));
        });
  }

  private static boolean joinsTransaction(Effect effect) {
    return effect.is(Action.DURABLE)
        && effect.has(Trait.TRANSACTIONAL)
        && !effect.has(Trait.MANUAL);
  }

  private static boolean isOfJpa(Effect effect) {
    return effect.isWrite() && effect.has(Trait.MANAGED);
  }

  /** Plain JDBC commits such a write when it restores auto-commit, so only JPA loses the write. */
  Stream<Match> writeAfterCommit(Operation operation) {
    String problem = " joins a transaction that has committed, so the change is lost.";
    return operation
        .all(each ->
            (isOfJpa(each) || joinsTransaction(each))
                && each.scope().isWithin(Scope.Kind.AFTER_COMMIT))
        // With open-in-view, a later transaction flushes the change.
        .filter(write -> operation.after(write).noneMatch(each -> each.is(Action.BEGIN)))
        .flatMap(write ->
            write
                .scope()
                .nearest(Scope.Kind.AFTER_COMMIT, Scope.Kind.TRANSACTION, Scope.Kind.SUSPENDED)
                .map(listener ->
                    new Match(
                        FaultKind.WRITE_AFTER_COMMIT,
                        listener.name(),
                        operation,
                        write,
                        write.name() + problem))
                .stream());
  }

  Stream<Match> rollbackOnly(Operation operation) {
    String problem = " is caught within the transaction, which can then only roll back.";
    return operation
        .all(TransactionRules::isOfJpa)
        .flatMap(write ->
            write
                .scope()
                .outward()
                .filter(block ->
                    block.has(Scope.Flag.RECOVERS_FROM_CONFLICT)
                        && write.scope().transaction().filter(block::isWithin).isPresent())
                .map(block ->
                    new Match(
                        FaultKind.ROLLBACK_ONLY,
                        block.name(),
                        operation,
                        write,
                        "A conflict of " + write.name() + problem)));
  }
}
