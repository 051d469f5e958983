package dev.synod.advisor.advice.rules;

import dev.synod.advisor.evaluation.finding.Observation;
import dev.synod.advisor.plan.Plan;
import dev.synod.design.architecture.Design.Assumption;
import dev.synod.design.architecture.Formatting;
import dev.synod.design.architecture.Quantity;
import dev.synod.design.architecture.Shortfall;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** The assumed numbers that are close to a value at which the design changes, the closest first. */
final class CloseAssumptions {
  /** The margin of a number that may be wrong by a factor of two. */
  private static final double CLOSE = 0.5;

  private CloseAssumptions() {}

  static List<Observation> of(Plan plan) {
    List<Observation> all = new ArrayList<>();
    for (Assumption each : plan.design().assumptions()) {
      Quantity value = each.value();
      Quantity flipsAt = each.flipsAt();
      if (value != null && flipsAt != null && margin(value, flipsAt) <= CLOSE) {
        String name = each.statement();
        all.add(
            Observation.about(
                    List.of(),
                    "%s is assumed to be %s. If it were %s, %s."
                        .formatted(
                            Character.toUpperCase(name.charAt(0)) + name.substring(1),
                            Formatting.quantity(value.value(), value.unit()),
                            Formatting.quantity(
                                Formatting.rounded(
                                    flipsAt.value(),
                                    flipsAt.unit().equals("share") && flipsAt.value() < 0.99
                                        ? 2
                                        : 6),
                                flipsAt.unit()),
                            Objects.requireNonNullElse(each.changes(), "the design would change")))
                .withMargin(margin(value, flipsAt))
                .withBasis(value.basis()));
      }
    }
    return all.stream()
        .sorted(Comparator.comparing(seen -> Objects.requireNonNull(seen.margin())))
        .toList();
  }

  /** An availability of 99.9% is far from one of 99.6%, because the downtime differs much. */
  private static double margin(Quantity value, Quantity flipsAt) {
    double margin = distance(value.value(), flipsAt.value());
    return value.unit().equals(Shortfall.SHARE)
        ? Math.max(margin, distance(1 - value.value(), 1 - flipsAt.value()))
        : margin;
  }

  private static double distance(double one, double other) {
    return 1 - Math.min(one, other) / Math.max(one, other);
  }
}
