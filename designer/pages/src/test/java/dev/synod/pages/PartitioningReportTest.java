package dev.synod.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.partitioning.cluster.Cluster;
import dev.synod.partitioning.quality.Locations;
import dev.synod.partitioning.quality.Survey;
import dev.synod.partitioning.workload.Workload;
import dev.synod.report.Dom;
import dev.synod.testing.Large;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class PartitioningReportTest {

  private static final Survey SURVEY = SampleSurvey.of(12);
  private static final Dom PAGE = Dom.parse(PartitioningPage.of("ring", "keys.txt", SURVEY).html());

  @Test
  void sectionsHaveTheMeasurements() {
    assertThat(PAGE.texts("//h1")).containsExactly("ring, keys from keys.txt");
    assertThat(PAGE.texts("//section/h2"))
        .containsExactly("Balance", "Rebalancing", "Failures", "Hottest key");
    assertThat(PAGE.texts("//section[@id='balance']//tbody/tr[2]/*"))
        .containsExactly(
            "requests",
            decimal(SURVEY.loadBalance().peakToAverage()),
            decimal(SURVEY.loadBalance().leastToAverage()),
            decimal(SURVEY.loadBalance().deviation()));
    assertThat(PAGE.texts("//section[@id='movement']//tbody/tr[1]/th"))
        .containsExactly("add newcomer");
    assertThat(PAGE.texts("//section[@id='loss']//tbody/tr/td[1]"))
        .containsExactly(
            decimal4(SURVEY.losses().get(0).probability().value()),
            decimal4(SURVEY.losses().get(1).probability().value()),
            "1.0000");
  }

  private static String decimal(double number) {
    return String.format(Locale.ROOT, "%.3f", number);
  }

  private static String decimal4(double number) {
    return String.format(Locale.ROOT, "%.4f", number);
  }

  @Test
  @Large
  void barsAreInDescendingOrder() {
    var bars = PAGE.all("(//section[@id='balance']//figure)[1]//*[local-name()='rect']");

    assertThat(bars).hasSize(12);
    double before = Double.MAX_VALUE;
    for (var bar : bars) {
      double height = Double.parseDouble(bar.getAttribute("height"));
      assertThat(height).isLessThanOrEqualTo(before);
      before = height;
    }
    Dom large = Dom.parse(PartitioningPage.of("ring", "-", SampleSurvey.of(1_000)).html());
    assertThat(large.all("(//section[@id='balance']//figure)[1]//*[local-name()='rect']"))
        .hasSize(400);
  }

  @Test
  @Large
  void equalMeasurementsGiveEqualPages() {
    assertThat(PartitioningPage.of("ring", "x", SampleSurvey.of(5)).html())
        .isEqualTo(PartitioningPage.of("ring", "x", SampleSurvey.of(5)).html());
  }

  /** Keys come from anybody's files. */
  @Test
  void keysAreEscaped() {
    byte[] key = "<script>alert(1)</script>\u202e\u0000".getBytes(StandardCharsets.UTF_8);
    Workload workload = new Workload(List.of(key), new double[] {1});
    Locations locations = Locations.of(Cluster.of(1), 1, 1, index -> new int[] {0});
    String page =
        PartitioningPage.of("<b>", "\"'&", Survey.of(workload, locations, List.of(), List.of(1), 1))
            .html();

    assertThat(page).doesNotContain("<script>").contains("&lt;script&gt;alert(1)");
    assertThat(Dom.parse(page).texts("//h1")).containsExactly("<b>, keys from \"'&");
  }
}
