package dev.synod.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.pages.QuorumSummary.Capacity;
import dev.synod.pages.QuorumSummary.Failure;
import dev.synod.pages.QuorumSummary.Measures;
import dev.synod.pages.QuorumSummary.Node;
import dev.synod.pages.QuorumSummary.RunnerUp;
import dev.synod.pages.QuorumSummary.Search;
import dev.synod.pages.QuorumSummary.Side;
import dev.synod.pages.QuorumSummary.Use;
import dev.synod.report.Dom;
import dev.synod.report.html.Page;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QuorumReportTest {

  private static final Dom PAGE = Dom.parse(QuorumPage.of(summary()).html());

  private static QuorumSummary summary() {
    return summary(
        new Side("a + b", 2, 1, List.of(new Use(List.of("a"), 0.5), new Use(List.of("b"), 0.5))));
  }

  private static QuorumSummary summary(Side reads) {
    return new QuorumSummary(
        reads,
        new Side("a*b", 1, 0, List.of(new Use(List.of("a", "b"), 1))),
        "load",
        0.0001833,
        new Measures(0.0001833, 5455, 2.5, 3.1),
        List.of(new Node("a", 1, 999.96), new Node("b", 0.5, 12.34)),
        List.of(new Capacity(0, 2000, 2000), new Capacity(1, 6000, 6000)),
        List.of(new Failure(0.001, 1e-6, 2e-3), new Failure(1, 1, 1)),
        new Search(74, true, List.of(new RunnerUp("a", 0.0002))));
  }

  @Test
  void summaryHasTheCapacity() {
    assertThat(PAGE.texts("//header/p"))
        .containsExactly(
            "Synod quorums",
            "With the strategy that minimizes load, the capacity is 5,455 operations/s.",
            "Reads: a + b",
            "Writes: a*b",
            "2 minimal read quorums, 1 minimal write quorum.",
            "Fault tolerance: 1 node for reads, 0 nodes for writes.");
    assertThat(PAGE.texts("(//section[@id='strategy']//tbody)[1]/tr/td[1]"))
        .containsExactly("1.833e-4", "5,455", "2.5", "3.1");
  }

  @Test
  void numbersHaveNoTrailingZeros() {
    assertThat(PAGE.texts("//section[@id='nodes']//tbody/tr/td[2]"))
        .containsExactly("1,000", "12.34");
    assertThat(PAGE.texts("//section[@id='search']//thead//th"))
        .containsExactly("Next best read quorums", "Load");
    assertThat(PAGE.texts("//section[@id='search']//td")).containsExactly("2.000e-4");
  }

  @Test
  void coincidingCurvesAreMerged() {
    assertThat(PAGE.texts("//section[@id='capacity']//li"))
        .containsExactly("this strategy, the optimal strategy for each read fraction");
    assertThat(PAGE.texts("//section[@id='failure']//li"))
        .containsExactly("no read quorum", "no write quorum");
    assertThat(PAGE.texts("//section[@id='capacity']//*[@class='tick-word']")).endsWith("6,000");
  }

  @Test
  void everyQuorumOfTheStrategyIsListed() {
    List<String> nodes = IntStream.range(10, 60).mapToObj(number -> "n" + number).toList();
    List<Use> uses = nodes.stream().map(node -> new Use(List.of(node), 0.02)).toList();
    Page page = QuorumPage.of(summary(new Side("any", 50, 49, uses)));

    assertThat(Dom.parse(page.html()).texts("//table[caption='Read quorums']/tbody/tr/th"))
        .isEqualTo(nodes);
  }
}
