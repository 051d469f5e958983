package dev.synod.inspection.server;

import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** How soon a finding causes a failure. */
public sealed interface Urgency {

  Urgency NOW = new Now();
  Urgency RISK = new Risk();

  /** Orders by the time until the failure. A critical limit precedes those that can wait. */
  Comparator<Urgency> MOST_URGENT_FIRST =
      Comparator.comparing((Urgency each) -> !each.critical()).thenComparingDouble(Urgency::order);

  /** Whether an operator has to act, whatever the requirements are. */
  boolean critical();

  /** Operations are failing or hanging. */
  record Now() implements Urgency {
    @Override
    public boolean critical() {
      return true;
    }
  }

  /**
   * A limit is reached without any further fault.
   *
   * @param days until then; null if the rate of consumption is unknown
   */
  record Soon(@Nullable Double days, boolean critical) implements Urgency {

    private static final double CRITICAL_DAYS = 30;

    /** A resource that runs out, which is critical within a month or if little of it is left. */
    public static Soon exhausted(@Nullable Double days, boolean littleLeft) {
      return new Soon(days, littleLeft || (days != null && days <= CRITICAL_DAYS));
    }
  }

  /** Nothing fails until something else does. */
  record Risk() implements Urgency {
    @Override
    public boolean critical() {
      return false;
    }
  }

  private double order() {
    return switch (this) {
      case Now now -> -1;
      case Soon soon -> Objects.requireNonNullElse(soon.days(), Double.MAX_VALUE);
      case Risk risk -> Double.POSITIVE_INFINITY;
    };
  }
}
