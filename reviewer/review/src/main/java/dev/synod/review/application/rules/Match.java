package dev.synod.review.application.rules;

import dev.synod.core.fault.Advice;
import dev.synod.core.fault.FaultKind;
import dev.synod.engines.store.Location;
import dev.synod.review.application.operation.Effect;
import dev.synod.review.application.operation.Operation;
import dev.synod.review.application.operation.Scope;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An operation in which a rule has found its fault.
 *
 * @param cause what one fix changes; matches with the same cause are reported once
 * @param object as in {@link Occurrence}
 * @param effects those at fault; the report shows the path to the last
 * @param advice with only those facts that the effects do not show
 */
record Match(
    FaultKind fault,
    String cause,
    String object,
    Location location,
    Operation operation,
    List<Effect> effects,
    String problem,
    Advice advice,
    List<String> doubts) {

  Match(
      FaultKind fault,
      String cause,
      Location location,
      Operation operation,
      List<Effect> effects,
      String problem) {
    this(
        fault,
        cause,
        objectOf(effects.getLast()),
        location,
        operation,
        effects,
        problem,
        Advice.of(fault),
        List.of());
  }

  Match(FaultKind fault, String cause, Operation operation, Effect effect, String problem) {
    this(fault, cause, effect.location(), operation, List.of(effect), problem);
  }

  Optional<Scope> transaction() {
    return effects.getLast().scope().transaction();
  }

  /** Leaves out the names of variables, which a refactoring changes without any effect. */
  private static String objectOf(Effect effect) {
    return effect.rows().table().isEmpty()
        ? effect.name().substring(effect.name().lastIndexOf('.') + 1)
        : effect.rows().table();
  }

  Match about(String other) {
    return new Match(fault, cause, other, location, operation, effects, problem, advice, doubts);
  }

  /**
   * Returns this match at the line from which a scope, such as a transaction, reaches the last
   * effect.
   */
  Match decidedIn(Scope scope) {
    Effect last = effects.getLast();
    return new Match(
        fault,
        cause,
        object,
        last.scope().lineSeenFrom(scope, last.location()),
        operation,
        effects,
        problem,
        advice,
        doubts);
  }

  Match doubting(List<String> more) {
    return new Match(
        fault,
        cause,
        object,
        location,
        operation,
        effects,
        problem,
        advice,
        Stream.concat(doubts.stream(), more.stream()).distinct().toList());
  }

  Match advising(Advice other) {
    return new Match(fault, cause, object, location, operation, effects, problem, other, doubts);
  }
}
