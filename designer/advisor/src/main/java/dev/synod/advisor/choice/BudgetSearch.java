package dev.synod.advisor.choice;

import dev.synod.advisor.candidate.Constraints;
import dev.synod.advisor.infrastructure.Infrastructure;
import dev.synod.design.architecture.Basis;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Design.Conflict;
import dev.synod.design.architecture.Design.NamedQuantity;
import dev.synod.design.architecture.Formatting;
import dev.synod.design.architecture.Shortfall;
import dev.synod.design.document.RecordCodec;
import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.DataClass.Durability;
import dev.synod.design.requirements.Requirements;
import java.util.List;

/**
 * Looks for a design within the budget, and says what costs most if there is none. Tolerance of a
 * lost node that nobody asked for counts less than the budget.
 */
record BudgetSearch(Requirements requirements, Infrastructure infrastructure, double budget) {

  private static final String KEY = "budget.costPerMonth";

  /** Smaller savings are not worth a requirement. */
  private static final double NOTABLE = 0.9;

  /** The requirements that can cost more copies or machines, single ones first. */
  private static final List<String> COSTLY =
      List.of(
          Constraints.NODE_FAILURES,
          "durability.byzantine",
          "durability.rpoSeconds",
          "durability.rtoSeconds",
          "slo.availability",
          "slo.partitionAvailability",
          "slo.read",
          "slo.write",
          "durability");

  /**
   * The same design if it is within the budget; else the cheapest one, with a conflict if that is
   * not.
   */
  DesignChoice instead(DesignChoice choice) {
    if (choice.bill() <= budget) {
      return choice;
    }
    DesignChoice cheapest = cheaper(choice, DesignChoice.cheapest(requirements, infrastructure, 1));
    if (cheapest.bill() > budget) {
      cheapest = cheaper(cheapest, DesignChoice.cheapest(requirements, infrastructure, 0));
    }
    return cheapest.bill() <= budget ? cheapest : cheapest.withFirst(conflict(cheapest));
  }

  /** The second only if it has as many classes for less money. */
  private static DesignChoice cheaper(DesignChoice one, DesignChoice other) {
    return other.bill() < one.bill() && other.dataClasses().size() >= one.dataClasses().size()
        ? other
        : one;
  }

  private Conflict conflict(DesignChoice cheapest) {
    double least = Formatting.rounded(cheapest.bill(), 2);
    return new Conflict(
        Design.Subject.REQUIREMENT,
        KEY,
        List.of(KEY),
        "no design that was considered is cheaper",
        "%s allows %s US dollars; the cheapest design costs %s%s; %s"
            .formatted(
                KEY,
                Formatting.plain(budget),
                Formatting.plain(least),
                cheapest.conflicts().isEmpty()
                    ? ""
                    : ", without the classes that cannot be designed",
                mostExpensive(cheapest)),
        List.of(
            new NamedQuantity("budget", budget, "US dollars", Basis.MEASURED_INPUT),
            new NamedQuantity("cheapest design", least, "US dollars", Basis.COMPUTED)),
        List.of(new Shortfall(KEY, budget, least, "US dollars")));
  }

  /** The requirement without which a design costs least. */
  private String mostExpensive(DesignChoice cheapest) {
    String most = null;
    double least = NOTABLE * cheapest.bill();
    for (String key : COSTLY) {
      List<DataClass> relaxed =
          requirements.dataClasses().stream().map(data -> without(key, data)).toList();
      double bill =
          relaxed.equals(requirements.dataClasses())
              ? Double.POSITIVE_INFINITY
              : DesignChoice.bill(
                  RecordCodec.with(Requirements.class, requirements, "dataClasses", relaxed),
                  infrastructure);
      most = bill < least ? key : most;
      least = Math.min(least, bill);
    }
    return most == null
        ? "its machines are the cheapest known ones for this load: if yours cost less, list them in"
            + " nodes.types"
        : "%s costs most: without it, a design costs %s"
            .formatted(most, Formatting.plain(Formatting.rounded(least, 2)));
  }

  /** The class without the requirement at a key. */
  private static DataClass without(String key, DataClass data) {
    if (key.startsWith("slo") ? data.slo() == null : data.durability() == null) {
      return data;
    }
    // Where no number of node failures is given, one is assumed.
    Object none =
        switch (key) {
          case Constraints.NODE_FAILURES -> 0;
          case "durability" -> new Durability(null, null, 0, null);
          default -> null;
        };
    return RecordCodec.with(DataClass.class, data, key, none);
  }
}
