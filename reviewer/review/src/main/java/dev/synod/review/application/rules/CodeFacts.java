package dev.synod.review.application.rules;

import dev.synod.core.effect.Action;
import dev.synod.core.effect.Trait;
import dev.synod.core.fault.Fact;
import dev.synod.review.application.operation.Effect;
import dev.synod.review.application.operation.Operation;
import dev.synod.review.application.operation.Target;
import dev.synod.review.application.project.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Derives from an operation the facts by which the catalog selects repairs. */
public final class CodeFacts {
  private CodeFacts() {}

  /** Returns the facts about a fault that may lie in any effect of an operation. */
  public static List<Fact> of(Service service, Operation operation) {
    List<Fact> facts = ofEntry(service, operation);
    operation
        .all(each -> each.isWrite() || each.isOutbound())
        .forEach(each -> facts.add(effectOf(each)));
    operation.all(Effect::isWrite).forEach(each -> facts.add(storeOf(each)));
    return facts;
  }

  /** Returns the facts about some effects, of which the last does the harm. */
  static List<Fact> of(Service service, Operation operation, List<Effect> atFault) {
    List<Fact> facts = ofEntry(service, operation);
    facts.add(effectOf(atFault.getLast()));
    Stream.concat(atFault.stream(), operation.all(Effect::isWrite))
        .filter(each -> each.target() instanceof Target.Rows)
        .limit(1)
        .forEach(each ->
            facts.add(
                atFault.getLast().has(Trait.REDIS) && !atFault.getLast().is(Action.UNLOCK)
                    ? Fact.REDIS
                    : storeOf(each)));
    return facts;
  }

  private static List<Fact> ofEntry(Service service, Operation operation) {
    return new ArrayList<>(
        List.of(
            service.dependencies().contains("synod-spring-boot-starter")
                ? Fact.STARTER
                : Fact.NO_STARTER,
            switch (operation.entry().kind()) {
              case ROUTE, METHOD -> Fact.REQUEST;
              case LISTENER -> Fact.LISTENER;
              case JOB -> Fact.JOB;
              case TASK -> Fact.TASK;
              case STEP, COMPENSATION -> Fact.STEP;
            }));
  }

  static Fact effectOf(Effect effect) {
    return switch (effect.action()) {
      case CALL -> Fact.CALL;
      case SEND -> Fact.MESSAGE;
      case MAIL -> Fact.MAIL;
      default -> Fact.ROWS;
    };
  }

  private static Fact storeOf(Effect access) {
    if (access.has(Trait.MONGODB) || access.has(Trait.DYNAMODB)) {
      return access.has(Trait.MONGODB) ? Fact.MONGODB : Fact.DYNAMODB;
    }
    return access.has(Trait.MANAGED) ? Fact.JPA : Fact.SQL;
  }
}
