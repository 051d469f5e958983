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
import dev.synod.design.requirements.DataClass.Objectives;
import dev.synod.design.requirements.Requirements;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Looks for a design within the budget, and says what costs most if there is none. Tolerance of a
 * lost node that nobody asked for counts less than the budget.
 */
record BudgetSearch(Requirements requirements, Infrastructure infrastructure, double budget) {

  private static final String KEY = "budget.costPerMonth";

  /** Smaller savings are not worth a requirement. */
  private static final double NOTABLE = 0.9;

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
    for (Map.Entry<String, UnaryOperator<DataClass>> each : relaxations().entrySet()) {
      List<DataClass> relaxed = requirements.dataClasses().stream().map(each.getValue()).toList();
      double bill =
          relaxed.equals(requirements.dataClasses())
              ? Double.POSITIVE_INFINITY
              : DesignChoice.bill(
                  RecordCodec.with(Requirements.class, requirements, "dataClasses", relaxed),
                  infrastructure);
      most = bill < least ? each.getKey() : most;
      least = Math.min(least, bill);
    }
    return most == null
        ? "its machines are the cheapest known ones for this load: if yours cost less, list them in"
            + " nodes.types"
        : "%s costs most: without it, a design costs %s"
            .formatted(most, Formatting.plain(Formatting.rounded(least, 2)));
  }

  /** The requirements that can cost more copies or machines, single ones first. */
  private static Map<String, UnaryOperator<DataClass>> relaxations() {
    Map<String, UnaryOperator<DataClass>> all = new LinkedHashMap<>();
    all.put(
        Constraints.NODE_FAILURES,
        durability(old -> new Durability(old.rpoSeconds(), old.rtoSeconds(), 0, old.byzantine())));
    all.put(
        "durability.byzantine",
        durability(
            old -> new Durability(old.rpoSeconds(), old.rtoSeconds(), old.nodeFailures(), null)));
    all.put(
        "durability.rpoSeconds",
        durability(
            old -> new Durability(null, old.rtoSeconds(), old.nodeFailures(), old.byzantine())));
    all.put(
        "durability.rtoSeconds",
        durability(
            old -> new Durability(old.rpoSeconds(), null, old.nodeFailures(), old.byzantine())));
    all.put(
        "slo.availability",
        slo(old -> new Objectives(old.read(), old.write(), null, old.partitionAvailability())));
    all.put(
        "slo.partitionAvailability",
        slo(old -> new Objectives(old.read(), old.write(), old.availability(), null)));
    all.put(
        "slo.read",
        slo(old ->
            new Objectives(null, old.write(), old.availability(), old.partitionAvailability())));
    all.put(
        "slo.write",
        slo(old ->
            new Objectives(old.read(), null, old.availability(), old.partitionAvailability())));
    all.put("durability", durability(old -> new Durability(null, null, 0, null)));
    return all;
  }

  private static UnaryOperator<DataClass> durability(UnaryOperator<Durability> change) {
    return data ->
        data.durability() == null
            ? data
            : RecordCodec.with(
                DataClass.class, data, "durability", change.apply(data.durability()));
  }

  private static UnaryOperator<DataClass> slo(UnaryOperator<Objectives> change) {
    return data ->
        data.slo() == null
            ? data
            : RecordCodec.with(DataClass.class, data, "slo", change.apply(data.slo()));
  }
}
