package dev.synod.pages.design;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.design.architecture.Basis;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Design.Conflict;
import dev.synod.design.architecture.Design.NamedQuantity;
import dev.synod.design.architecture.Design.Status;
import dev.synod.design.architecture.Design.Subject;
import dev.synod.pages.SampleDesign;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DesignSummaryTest {

  private static final Design SHOP = SampleDesign.shop();

  /** The shop, whose requirements conflict. */
  private static Design infeasible(List<Conflict> conflicts) {
    Design.Header header = SHOP.design();
    return new Design(
        SHOP.apiVersion(),
        new Design.Header(
            header.system(), Status.INFEASIBLE, header.inputHash(), header.toolVersion(), 1),
        SHOP.inputs(),
        SHOP.environment(),
        List.of(),
        List.of(),
        conflicts,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        null);
  }

  private static Conflict conflict(String id, NamedQuantity... numbers) {
    return new Conflict(
        Subject.DATA_CLASS,
        id,
        List.of("slo.write.p99Ms", "durability.rpoSeconds.region"),
        "no news travels faster than its link",
        "clients in eu-west cannot know sooner",
        List.of(numbers));
  }

  @Test
  void summaryHasMachinesAndCost() {
    assertThat(DesignSummary.of(SHOP).answer())
        .isEqualTo(
            "Feasible so far, with 3 items open: 9 machines in 4 regions for 2,410 US dollars a"
                + " month.");
  }

  @Test
  void classSummariesAreShort() {
    assertThat(DesignSummary.of(SHOP).classes())
        .containsExactly(
            new ClassSummary(
                "inventory",
                "PostgreSQL 18.1",
                "5 in 3 regions",
                "any region or 2 machines",
                "about 2.2 s",
                "1.7–209 ms",
                "89–296 ms",
                "never",
                "–"),
            new ClassSummary(
                "orders",
                "PostgreSQL 18.1",
                "3 in 3 regions",
                "any region",
                "about 2 s",
                "–",
                "82–289 ms",
                "never",
                "–"),
            new ClassSummary(
                "baskets",
                "Valkey inventory 9.0",
                "5 in 5 regions",
                "any region, losing its last writes",
                "none",
                "1.0–1.3 ms",
                "5.2–6.4 ms",
                "0.1 % after 80 ms",
                "unavailable 5 hours a year (99.942 %; 99.99 % asked)"));
  }

  @Test
  void nextStepsAreInOrder() {
    assertThat(DesignSummary.of(SHOP).nextSteps())
        .containsExactly(
            "Decide yourselves what this design leaves open: wishes, catalogue and checkout.",
            "Check the assumption clock-drift: at 90,000 ppm another design is better.",
            "Order 9 machines: 4 in ca-central-1; 2 each in eu-west-1, us-west-1; 1 in sa-east-1.",
            "Set up PostgreSQL and Valkey inventory as build/README.md says.",
            "Rehearse the loss of the leader of inventory: operations should go on after about 2.2"
                + " s.");
  }

  @Test
  void infeasibleDesignNamesRequirementsToRelax() {
    DesignSummary summary =
        DesignSummary.of(
            infeasible(
                List.of(
                    conflict(
                        "ledger",
                        new NamedQuantity("slo.write.p99Ms", 40, "ms", Basis.MEASURED_INPUT),
                        new NamedQuantity("the least possible", 70.4, "ms", Basis.THEOREM)),
                    conflict("seats"))));

    assertThat(summary.answer())
        .isEqualTo("Infeasible: what is required of ledger and seats cannot be met.");
    assertThat(summary.nextSteps())
        .containsExactly(
            "For ledger, relax slo.write.p99Ms or durability.rpoSeconds.region (slo.write.p99Ms: 40"
                + " ms; the least possible: 70.4 ms).",
            "For seats, relax slo.write.p99Ms or durability.rpoSeconds.region.");
  }

  @Test
  void thereAreNeverMoreThanFiveSteps() {
    List<Conflict> conflicts =
        IntStream.rangeClosed(1, 7).mapToObj(number -> conflict("class-" + number)).toList();
    DesignSummary summary = DesignSummary.of(infeasible(conflicts));

    assertThat(summary.nextSteps()).hasSize(5).endsWith("Resolve the other 3 conflicts.");
    assertThat(summary.answer())
        .isEqualTo(
            "Infeasible: what is required of class-1, class-2, class-3, class-4 and 3 more cannot"
                + " be met.");
  }
}
