package dev.synod.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.evidence.Evidence;
import dev.synod.core.evidence.Evidence.Latency;
import dev.synod.core.evidence.Evidence.Percentiles;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportTest {

  private static final String PROOF = Report.html(List.of(SampleEvidence.violated()));

  private static final List<Latency> LATENCIES =
      List.of(
          new Latency(
              "ca-central-1",
              "read",
              new Percentiles(0.9, 1.71),
              new Percentiles(0.904, 1.763),
              12_500),
          new Latency(
              "eu-west-1",
              "write",
              new Percentiles(150.7, 161),
              new Percentiles(151.3, 166),
              12_500));

  private static final Evidence INVENTORY = SampleEvidence.holding("inventory", 5, LATENCIES);

  private static final Dom TWO =
      Dom.parse(Report.html(List.of(INVENTORY, SampleEvidence.holding("orders", 3, LATENCIES))));

  @Test
  void claimsHaveVerdicts() {
    assertThat(TWO.texts("(//section[@id='claims']//thead)[1]//th"))
        .containsExactly("Guarantee", "inventory", "orders", "Statement");
    assertThat(TWO.texts("(//section[@id='claims']//tbody)[1]/tr[1]/*"))
        .containsExactly(
            "linearizable",
            "✓ holdsover 1,000 seeds",
            "✓ holdsover 1,000 seeds",
            "Every operation takes effect at one instant between its invocation and its"
                + " completion.Herlihy and Wing, TOPLAS 1990, section 2");
    assertThat(TWO.texts("(//section[@id='claims']//tbody)[1]/tr[3]/*"))
        .containsExactly(
            "progress",
            "? unknown3 seeds ended within the bound",
            "? unknown3 seeds ended within the bound",
            "Once faults have healed, every operation is answered within a bound."
                + "Ongaro 2014, section 3.9");
    assertThat(TWO.texts("(//section[@id='claims']//tbody)[2]/tr[1]/*"))
        .startsWith("inventory", "1,000", "1", "48,211,904", "412,887", "99.73 %");
  }

  @Test
  void predictedAndSimulatedLatenciesAreCompared() {
    assertThat(TWO.texts("(//section[@id='latency']//tbody)[1]/tr[2]/*"))
        .containsExactly("eu-west-1", "write", "151", "151", "+0.4 %", "161", "166", "+3.1 %");
    assertThat(TWO.texts("(//section[@id='latency']//thead)[1]//th"))
        .containsExactly(
            "Region",
            "Operation",
            "p50 predicted",
            "simulated",
            "difference",
            "p99 predicted",
            "simulated",
            "difference");
    assertThat(
            TWO.all("//section[@id='latency']//*[@class='plot-row']/*[@role='img']")
                .get(0)
                .getAttribute("aria-label"))
        .isEqualTo(
            "ca-central-1, read: predicted p50 0.90 ms, p99 1.71 ms;"
                + " simulated p50 0.90 ms, p99 1.76 ms");
  }

  @Test
  void unclaimedGuaranteesHaveNoVerdict() {

    Dom dom = Dom.parse(Report.html(List.of(INVENTORY, fewerFindings(INVENTORY))));

    assertThat(dom.texts("(//section[@id='claims']//tbody)[1]/tr[2]/td[2]"))
        .containsExactly("not claimed");
  }

  private static Evidence fewerFindings(Evidence like) {
    return new Evidence(
        "other",
        like.scenario(),
        1,
        1,
        1,
        1,
        like.faults(),
        like.exercise(),
        like.findings().subList(0, 1),
        List.of(),
        1,
        null);
  }

  @Test
  void faultsWithoutEffectAndActivityAreReported() {
    String section = "//section[@id='faults']";
    assertThat(TWO.texts("(" + section + "//table)[1]//tr[th='clock jump']/td[2]"))
        .containsExactly("planned, without effect");
    assertThat(TWO.texts("(" + section + "//table)[1]//tr[th='clock skew']/td[2]"))
        .containsExactly("no effect on this protocol");
    assertThat(TWO.texts(section + "/p"))
        .contains("Other events: final-reads 1,204, leadership-transfers 31, reconfigurations 0.");
  }

  @Test
  void violationSectionIsComplete() {
    Dom dom = Dom.parse(PROOF);

    assertThat(dom.texts("//header/p[@class='lead']").get(0))
        .startsWith("✗ linearizable is violated, found by 4,711 simulated runs");
    assertThat(dom.texts("//section[@id='violation-0']/h2"))
        .containsExactly("Violation: linearizable");
    assertThat(dom.texts("//pre/code"))
        .containsExactly("./synod prove raft --nodes 5 --seed 4711 --faults partition,crash");
    assertThat(dom.texts("//section[@id='violation-0']//ol/li")).hasSize(2);
    assertThat(dom.text()).contains("The schedule had 17; all others were removed.");
    assertThat(dom.all("//*[local-name()='svg'][@class='spacetime']")).hasSize(1);
    assertThat(dom.all("//*[local-name()='svg'][@class='history']")).hasSize(1);
  }

  @Test
  void faultsWithoutEffectAreMarked() {
    assertThat(Dom.parse(PROOF).texts("//section[@id='faults']//tr[th='clock jump']/td"))
        .containsExactly("0", "planned, without effect");
  }

  @Test
  void checkedHistoryHasASummaryAndAPicture() {
    Dom dom = Dom.parse(Report.html(SampleEvidence.checked()));

    assertThat(dom.texts("//h1")).containsExactly("register.edn");
    assertThat(dom.texts("//header/p[@class='lead']").get(0))
        .isEqualTo("✗ linearizable is violated, over 5 calls.");
    assertThat(dom.texts("//header/dl//dd")).containsExactly("5", "4", "1", "3", "1", "1");
    assertThat(dom.all("//*[local-name()='svg'][@class='history']")).hasSize(1);
  }
}
