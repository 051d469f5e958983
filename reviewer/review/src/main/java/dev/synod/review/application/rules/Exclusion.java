package dev.synod.review.application.rules;

import dev.synod.core.effect.Action;
import dev.synod.core.effect.Trait;
import dev.synod.review.application.operation.Effect;
import dev.synod.review.application.operation.EntryPoint;
import dev.synod.review.application.operation.Operation;
import dev.synod.review.application.operation.Scope;
import dev.synod.review.application.rules.RowRelations.Cover;
import dev.synod.review.application.trace.Tables;
import dev.synod.review.application.trace.TracedService;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Decides whether a lock, a version, an isolation level or a claim excludes concurrent executions.
 */
final class Exclusion {
  private final Tables tables;
  private final boolean replicated;
  private final Consumer<Effect> unverified;

  /** MySQL loses updates at REPEATABLE READ, where PostgreSQL rejects the second writer. */
  private final boolean mysql;

  /**
   * Creates the check for a service.
   *
   * @param unverified gets each lock that is trusted although it is not known to protect its row
   */
  Exclusion(TracedService service, Consumer<Effect> unverified) {
    this.unverified = unverified;
    tables = service.tables();
    mysql =
        service.service().dependencies().stream()
            .anyMatch(each -> each.startsWith("mysql-connector"));
    replicated = service.service().replicas().filter(each -> each.count() > 1).isPresent();
  }

  /**
   * Returns whether anything keeps two executions with equal arguments from both having an effect.
   */
  boolean excludesEqualRuns(Operation operation, Effect effect) {
    return effect.has(Trait.EXCLUSIVE)
        || isIsolated(effect)
        || locksAt(operation, effect).findAny().isPresent();
  }

  /**
   * Returns a race between a read and a write, which are the effects of the match, unless it is
   * excluded.
   */
  Stream<Match> unlessExcluded(Match race) {
    return race.effects().getLast().has(Trait.EXCLUSIVE) ? Stream.empty() : unlessLocked(race);
  }

  /** The same as {@link #unlessExcluded}, without regard to the condition of the write itself. */
  Stream<Match> unlessLocked(Match race) {
    Effect read = race.effects().getFirst();
    Effect write = race.effects().getLast();
    if (isIsolated(write)) {
      return Stream.empty();
    }
    RowRelations rows = new RowRelations(race.operation(), tables);
    Map<Cover, Effect> locks = new EnumMap<>(Cover.class);
    locksAt(race.operation(), write)
        .filter(lock -> !isLate(lock, read) && !isOfJob(race.operation(), lock))
        .forEach(lock -> locks.putIfAbsent(cover(rows, lock, race), lock));
    if (locks.containsKey(Cover.YES)) {
      return Stream.empty();
    }
    if (locks.containsKey(Cover.UNKNOWN)) {
      unverified.accept(locks.get(Cover.UNKNOWN));
      return Stream.empty();
    }
    return Stream.of(
        race.doubting(
            Optional.ofNullable(locks.get(Cover.PERHAPS)).stream()
                .map(lock ->
                    "This is harmless if the row determines the key of " + lock.name() + ".")
                .toList()));
  }

  /** The lock that selects a replica for a job does not exclude requests. */
  private static boolean isOfJob(Operation operation, Effect lock) {
    return operation.overlap() == Operation.Overlap.NO
        && lock.is(Action.LOCK)
        && !lock.scope().isWithin(Scope.Kind.METHOD);
  }

  /**
   * A lock is unverified if the write's own method takes it in one branch, or only after the read.
   */
  private static Cover cover(RowRelations rows, Effect lock, Match race) {
    Effect read = race.effects().getFirst();
    Scope write = race.effects().getLast().scope();
    Cover cover = rows.cover(rowOf(race.operation(), lock), read);
    boolean conditional =
        lock.scope()
            .nearest(Scope.Kind.CHOICE, Scope.Kind.METHOD)
            .filter(choice ->
                !write.isWithin(choice)
                    && choice.nearest(Scope.Kind.METHOD).filter(write::isWithin).isPresent())
            .isPresent();
    boolean late = lock.is(Action.READ) && follows(lock, read);
    return cover == Cover.YES && (late || (conditional && lock.index() != read.index()))
        ? Cover.UNKNOWN
        : cover;
  }

  /** A lock must precede the read, unless it loads the row again. */
  private static boolean isLate(Effect lock, Effect read) {
    return follows(lock, read)
        && (lock.is(Action.LOCK) || (lock.is(Action.READ) && !lock.sharesTableWith(read)));
  }

  private static boolean follows(Effect lock, Effect read) {
    return lock.index() > read.index() && !read.has(Trait.LAZY);
  }

  private static Effect rowOf(Operation operation, Effect lock) {
    return lock.rows().changes().stream()
        .findFirst()
        .map(change -> operation.effects().get(change.old().effect()))
        .orElse(lock);
  }

  private boolean isIsolated(Effect effect) {
    return effect
        .scope()
        .transaction()
        .filter(each ->
            each.has(Scope.Flag.SERIALIZABLE)
                || (each.has(Scope.Flag.REPEATABLE_READ) && effect.is(Action.UPDATE) && !mysql))
        .isPresent();
  }

  /** Returns the locks, locking reads, claims and versioned updates that apply to an effect. */
  private Stream<Effect> locksAt(Operation operation, Effect effect) {
    Optional<Scope> transaction = effect.scope().transaction();
    return Stream.of(
            operation.locksAt(effect).filter(lock -> excludes(operation, lock, effect)),
            operation.all(each ->
                each.has(Trait.EXCLUSIVE)
                    && each.is(Action.READ)
                    && each.index() < effect.index()
                    && each.scope().leadsTo(effect.scope())
                    && (operation.is(EntryPoint.Kind.METHOD)
                        || each.scope()
                            .transaction()
                            .filter(effect.scope()::isWithin)
                            .isPresent())),
            claimsOf(operation, effect),
            operation.all(each ->
                each.is(Action.UPDATE)
                    && effect.isWrite()
                    && transaction.isPresent()
                    && !each.has(Trait.HANDWRITTEN)
                    && tables.hasVersion(each.rows().table())
                    && each.scope().transaction().equals(transaction)))
        .flatMap(all -> all);
  }

  /** A key that is never released only marks a request or a run. */
  private boolean excludes(Operation operation, Effect lock, Effect effect) {
    boolean marker =
        lock.has(Trait.REDIS)
            && effect.changesAmount()
            && !operation.is(EntryPoint.Kind.JOB)
            && operation.after(lock).noneMatch(each -> each.has(Trait.REDIS));
    return !marker
        && (!lock.has(Trait.LOCAL) || lock.scope().transaction().isPresent() || !replicated);
  }

  /**
   * Returns the writes on whose result an effect depends. A write that has found no row claims
   * nothing.
   */
  static Stream<Effect> claimsOf(Operation operation, Effect effect) {
    return operation
        .sourcesOf(effect.guards())
        .filter(each ->
            each.is(Action.UPDATE)
                || each.is(Action.DELETE)
                || (each.is(Action.INSERT) && each.has(Trait.EXCLUSIVE)))
        .filter(each -> !effect.guards().contains(each.result().absent()));
  }
}
