package dev.synod.advisor.transaction;

import dev.synod.core.guarantee.Isolation;
import dev.synod.design.architecture.Deployment;
import dev.synod.design.architecture.Quantity;
import dev.synod.design.architecture.TransactionDesign.Pattern;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The texts about patterns in a design. */
final class PatternTexts {

  private PatternTexts() {}

  /** A constant in lower case, with spaces. */
  static String words(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** The reasons for a pattern, and its conditions. */
  static List<String> reasons(
      Pattern pattern, List<PlannedStep> parts, SagaPlan saga, boolean isolated) {
    String places =
        Objections.deployments(parts).stream()
            .map(Deployment::id)
            .collect(Collectors.joining(", "));
    return switch (pattern) {
      case INDEPENDENT -> List.of("Neither atomicity nor isolation is required.");
      case LOCAL ->
          List.of(
              "One transaction of %s covers all steps, with this isolation: %s."
                  .formatted(places, level(parts.getFirst().ability().isolation())),
              "It covers what they change there, but no calls to other services.");
      case SAGA ->
          List.of(
              "No isolation is required, and the steps commit one by one in %s.".formatted(places),
              saga.pivot() < 0
                  ? "Every step is retried until it succeeds."
                  : "%s is the pivot: steps before it can be compensated, steps after it are"
                          .formatted(parts.get(saga.pivot()).name())
                      + " retried until they succeed.",
              "Steps and compensations may run again after a crash: each needs an idempotency key,"
                  + " and the saga's progress is stored before each of them.");
      case TWO_PHASE_COMMIT ->
          List.of(
              "Each deployment can prepare its part and commit it later: %s.".formatted(places),
              isolated
                  ? "Reads hold locks until the end: the deployments have no common order or"
                      + " snapshot."
                  : "Some steps cannot be undone, so none may commit alone.");
      case ESCROW ->
          List.of(
              "The invariants are bounds on quantities, and a remote leader takes too long.",
              "Each region holds a share of the quantity, in a row whose leader is there, and takes"
                  + " only from it; shares are balanced beforehand.");
    };
  }

  /** A level of isolation in words. */
  static String level(@Nullable Isolation isolation) {
    return isolation == null ? "none" : isolation.id();
  }

  /** The anomalies that others may see, and possible failures. */
  static List<String> anomalies(Pattern pattern, List<PlannedStep> parts, SagaPlan saga) {
    return switch (pattern) {
      case INDEPENDENT ->
          parts.size() == 1
              ? List.of()
              : List.of("If a step fails, the steps before it stay committed.");
      case LOCAL -> List.of();
      case SAGA -> saga.anomalies();
      case TWO_PHASE_COMMIT -> List.of(blocking(parts));
      case ESCROW ->
          List.of(
              "A region that has used up its share refuses, although others have some left:"
                  + " transfer a part of theirs.",
              "Only a query of all regions returns the total.");
    };
  }

  private static String blocking(List<PlannedStep> parts) {
    List<Quantity> failovers =
        parts.stream().map(part -> part.design().failover()).filter(Objects::nonNull).toList();
    String rest =
        failovers.size() < parts.size()
            ? "its machine is back."
            : "another one has read its log: at least %s ms, the longest failover of these classes."
                .formatted(failovers.stream().mapToDouble(Quantity::value).max().orElse(0));
    return "If the coordinator is lost after the steps are prepared, their rows stay locked until "
        + rest;
  }

  /** Why a pattern that would do as well is not the chosen one. */
  static String drawback(Pattern pattern, Pattern chosen) {
    if (chosen == Pattern.INDEPENDENT) {
      return "It does more than is required.";
    }
    return switch (pattern) {
      case INDEPENDENT, LOCAL -> "It would also work.";
      case SAGA -> "It would also work, but others would see its steps one by one.";
      case TWO_PHASE_COMMIT ->
          "It would also work, but takes two more rounds, and locks remain when the coordinator is"
              + " lost.";
      case ESCROW -> "It would also work, but a region may run out while others have some left.";
    };
  }
}
