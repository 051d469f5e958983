package dev.synod.review.application.rules;

import dev.synod.core.effect.Action;
import dev.synod.core.effect.Trait;
import dev.synod.core.fault.FaultKind;
import dev.synod.review.application.operation.Effect;
import dev.synod.review.application.operation.EntryPoint;
import dev.synod.review.application.operation.Operation;
import dev.synod.review.application.operation.Origin;
import dev.synod.review.application.operation.Scope;
import dev.synod.review.application.operation.Symbol;
import dev.synod.review.application.trace.Tables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The faults that let a database and another system disagree. */
record DeliveryRules(Tables tables, Safeguards safeguards) {

  Stream<Match> dualWrite(Operation operation) {
    Predicate<Effect> external =
        each ->
            (each.isOutbound() && !each.has(Trait.ADDITIVE))
                || (each.has(Trait.REDIS)
                    && each.has(Trait.RELATIVE)
                    && each.scope().transaction().isPresent()
                    && !numbersRow(operation, each));
    return safeguards
        .unrepeated(operation, external)
        .filter(send ->
            !send.scope().isWithin(Scope.Kind.AFTER_COMMIT) && !isCompensated(operation, send))
        .flatMap(send -> dualWrite(operation, send).stream());
  }

  private Optional<Match> dualWrite(Operation operation, Effect send) {
    List<Effect> pending = new ArrayList<>();
    List<Effect> committed = new ArrayList<>();
    operation
        .around(send)
        .filter(each -> each.isWrite() && !each.handlesFailure())
        .filter(
            each -> each.scope().nearest(Scope.Kind.ASYNC).map(send.scope()::isWithin).orElse(true))
        // A row that follows a notification on another thread only records the notification.
        .filter(each -> !send.is(Action.MAIL) || !each.scope().isWithin(Scope.Kind.ASYNC))
        .forEach(write ->
            (write.index() > send.index()
                        || write.scope().transaction().filter(send.scope()::isWithin).isPresent()
                    ? pending
                    : committed)
                .add(write));
    boolean harmful =
        pending.isEmpty()
            ? !committed.isEmpty() && staysLost(operation, send)
            : staysOrphaned(operation, send, pending, committed);
    if (!harmful) {
      return Optional.empty();
    }
    RowRelations rows = new RowRelations(operation, tables);
    Predicate<Effect> unrelated =
        each ->
            Stream.concat(
                    Stream.of(each.arguments()),
                    each.rows().values().values().stream().filter(Symbol::hasSources))
                .allMatch(value -> rows.areUnrelated(value, send.arguments()));
    return (pending.isEmpty() ? committed.reversed() : pending)
        .stream()
            .min(Comparator.comparing(unrelated::test).thenComparing(Doubts::suggestsLog))
            .map(write ->
                dualWrite(operation, send, write, pending.isEmpty())
                    .doubting(
                        unrelated.test(write)
                            ? List.of("The two have no value in common, and may be independent.")
                            : List.of()));
  }

  private static Match dualWrite(
      Operation operation, Effect send, Effect write, boolean committed) {
    String problem =
        committed
            ? send.name()
                + " follows the commit of "
                + write.name()
                + ", and nothing repeats it after a failure."
            : send.name()
                + " takes effect before "
                + write.name()
                + " is committed, and remains if the commit fails.";
    return new Match(
            FaultKind.DUAL_WRITE,
            send.client(),
            send.location(),
            operation,
            List.of(write, send),
            problem)
        .decidedIn(write.scope());
  }

  /** A broker repeats a failed listener, which sends again unless it finds its work done. */
  private boolean staysLost(Operation operation, Effect send) {
    return !send.scope().isWithin(Scope.Kind.ASYNC)
        && (operation.isConsumer()
            ? safeguards.detectsRepetition(operation, send)
            : !send.is(Action.MAIL));
  }

  /**
   * A send is accounted for if a committed row announces it, or if the operation can be repeated.
   */
  private static boolean staysOrphaned(
      Operation operation, Effect send, List<Effect> pending, List<Effect> committed) {
    boolean announced =
        committed.stream().anyMatch(first -> pending.stream().anyMatch(first::sharesTableWith));
    boolean resumable =
        operation.isConsumer()
            || (send.has(Trait.REPEATABLE)
                && operation
                    .sourcesOf(send.inputs())
                    .anyMatch(pending.getFirst()::sharesTableWith));
    // The next attempt completes the transaction, and the rule for consumers checks the key.
    boolean completed =
        (operation.isConsumer() && send.has(Trait.KEYED))
            || (Safeguards.isResumed(send)
                && !operation.is(EntryPoint.Kind.ROUTE)
                && !operation.is(EntryPoint.Kind.METHOD)
                && !send.is(Action.SEND));
    return !announced && !completed && (!resumable || send.scope().transaction().isPresent());
  }

  private static boolean numbersRow(Operation operation, Effect counter) {
    return operation
        .all(Action.INSERT)
        .anyMatch(each -> each.inputs().contains(new Origin(counter.index(), "")));
  }

  private static boolean isCompensated(Operation operation, Effect send) {
    return operation
        .after(send)
        .filter(Effect::handlesFailure)
        .anyMatch(each ->
            each.isWrite()
                ? send.scope().transaction().isEmpty()
                    && !each.is(Action.INSERT)
                    && !send.scope().isWithin(Scope.Kind.ASYNC)
                : each.is(send.action())
                    && !each.is(Action.SEND)
                    && !each.has(Trait.QUERY)
                    && each.client().equals(send.client()));
  }

  Stream<Match> sendAfterCommit(Operation operation) {
    return safeguards
        .unrepeated(operation, Effect::isOutbound)
        .flatMap(send ->
            send.scope()
                .outward()
                .filter(each -> each.kind() == Scope.Kind.AFTER_COMMIT)
                .limit(1)
                .map(listener -> sendAfterCommit(operation, listener, send)));
  }

  private static Match sendAfterCommit(Operation operation, Scope listener, Effect send) {
    String problem =
        "%s reaches %s after the commit, and nothing repeats it after a failure."
            .formatted(listener.name(), send.name());
    return new Match(
        FaultKind.SEND_AFTER_COMMIT,
        send.client(),
        listener.location(),
        operation,
        List.of(send),
        problem);
  }

  private static boolean isUnconfirmed(Effect send) {
    return send.is(Action.SEND) && send.has(Trait.BUFFERED) && !send.has(Trait.AWAITED);
  }

  /** A job may repeat the send of a request, but nothing repeats that of the job. */
  Stream<Match> unconfirmedSend(Operation operation) {
    String problem =
        " only buffers the record, and its result is ignored, so a failure goes unnoticed.";
    return (operation.is(EntryPoint.Kind.JOB)
            ? operation.all(DeliveryRules::isUnconfirmed)
            : safeguards.unrepeated(operation, DeliveryRules::isUnconfirmed))
        .map(send ->
            new Match(
                FaultKind.UNCONFIRMED_SEND, send.client(), operation, send, send.name() + problem));
  }
}
