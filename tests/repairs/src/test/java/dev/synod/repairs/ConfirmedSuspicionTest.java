package dev.synod.repairs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.driver.report.Report;
import dev.synod.driver.report.ReportJson;
import dev.synod.testing.Integration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Reviews and hunts one project on PostgreSQL, whose fault must have one ID in both. */
@Integration
@Timeout(value = 1, unit = TimeUnit.HOURS)
class ConfirmedSuspicionTest {

  /** Without a JSON converter, the broker cannot deliver the record. */
  private static final String DESK =
      """
      record Paid(String eventId, String item) {}
      @KafkaListener(topics = "paid") @Transactional void onPaid(Paid event) {
        jdbc.update("insert into sale (item) values (?)", event.item());
      }
      test: desk.onPaid(new Desk.Paid("e1", "hat"));
      """;

  @Test
  void directCallsOfAListenerConfirmItsRepeatedEffect() throws IOException, InterruptedException {
    Path root = RepairsTest.newDirectory();
    ShopProject project = ShopProject.of(DESK, root.resolve("desk"));
    ProjectHunts.run(List.of(project), Files.createDirectory(root.resolve("target")));

    Report report = ProjectHunts.reportOf(project);
    JsonNode json = ReportJson.of(report, report.outcome(true));

    assertThat(json.at("/suspicions/0/status").asString()).isEqualTo("confirmed");
    assertThat(json.at("/findings/0/fault").asString()).endsWith(":consumer-not-idempotent");
    assertThat(json.at("/findings/0/message").asString()).contains("called twice");
  }
}
