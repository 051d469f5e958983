package dev.synod.repairs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.driver.recheck.HuntRecord;
import dev.synod.driver.recheck.Recheck;
import dev.synod.driver.report.ConfirmedFault;
import dev.synod.driver.report.Report;
import dev.synod.driver.report.ReportJson;
import dev.synod.junit.hunt.result.Alarm;
import dev.synod.junit.hunt.result.Entry;
import dev.synod.junit.hunt.result.Focus;
import dev.synod.testing.Integration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Reviews and hunts one project on PostgreSQL, whose faults the usual trials would not show. */
@Integration
@Timeout(value = 1, unit = TimeUnit.HOURS)
class IndirectTrialsTest {

  /** The broker cannot deliver a record without a JSON converter, and a refusal has status 200. */
  private static final String DESK =
      """
      sql: insert into wallet values ('ann', 0);
      record Paid(String eventId, String item) {}
      @KafkaListener(topics = "paid") @Transactional void onPaid(Paid event) {
        jdbc.update("insert into sale (item) values (?)", event.item());
      }
      @PostMapping("/credits") void credit() {
        jdbc.update("update wallet set balance = balance + 5 where customer = 'ann'");
      }
      @PostMapping("/debits") String debit() {
        int old = jdbc.queryForObject("select balance from wallet where customer = 'ann'", int.class);
        if (old < 5) return "refused";
        jdbc.update("update wallet set balance = ? where customer = 'ann'", old - 5);
        return "done";
      }
      sql: insert into points values ('ann', 0);
      @PostMapping("/openings") void open() {
        jdbc.update("update points set total = 1 where customer = 'ann' and total = 0");
        jdbc.update("update points set total = total + 10 where customer = 'ann'");
      }
      @PostMapping("/doublings") void twice() {
        jdbc.update("update points set total = total * 2 where customer = 'ann' and total > 0");
      }
      test: post("/openings"); post("/doublings");
      test: desk.onPaid(new Desk.Paid("e1", "hat")); post("/credits"); post("/debits");
      """;

  private static Report report;
  private static HuntRecord record;
  private static Recheck.Run repaired;

  @BeforeAll
  static void hunt() throws IOException, InterruptedException {
    Path root = RepairsTest.newDirectory();
    ShopProject project = ShopProject.of(DESK, root.resolve("desk"));
    ShopProject changed =
        ShopProject.of(
            DESK.replace("void open()", "@Transactional void open()"), root.resolve("changed"));
    new Focus(List.of("POST /openings", "POST /doublings"))
        .write(Files.createDirectory(changed.directory().resolve("target")));
    ProjectHunts.run(List.of(project, changed), Files.createDirectory(root.resolve("target")));
    report = ProjectHunts.reportOf(project);
    record = ProjectHunts.recordOf(project);
    repaired = ProjectHunts.recheckOf(changed);
  }

  @Test
  void directCallsOfAListenerConfirmItsRepeatedEffect() {
    JsonNode json = ReportJson.of(report, report.outcome(true));

    assertThat(json.get("suspicions").valueStream())
        .filteredOn(each -> each.toString().contains("consumer-not-idempotent"))
        .extracting(each -> each.get("status").asString())
        .containsExactly("confirmed");
    assertThat(json.get("findings").valueStream())
        .filteredOn(each -> each.get("fault").asString().endsWith(":consumer-not-idempotent"))
        .singleElement()
        .satisfies(each -> assertThat(each.get("message").asString()).contains("called twice"));
  }

  /** The first pair fails only where both calls write, and the second only in the earlier state. */
  @ParameterizedTest
  @CsvSource({"POST /credits, POST /debits", "POST /openings, POST /doublings"})
  void twoWritersOfARowRaceInBothStates(String first, String second) {
    assertThat(report.result().all(Entry.Tried.class))
        .filteredOn(each -> each.trial().operations().containsAll(List.of(first, second)))
        .flatMap(Entry.Tried::alarms)
        .extracting(Alarm::certainty)
        .contains(Alarm.Certainty.FINDING);
  }

  @Test
  void theRepairOfAFaultThatOnlyTheEarlierStateShowsIsFixed() {
    List<ConfirmedFault> faults =
        record.faults().stream()
            .filter(fault ->
                fault.evidence().stream()
                    .anyMatch(each -> each.trial().operations().contains("POST /doublings")))
            .toList();

    assertThat(faults)
        .isNotEmpty()
        .map(fault -> Recheck.of(fault, record, repaired))
        .allSatisfy(
            each -> assertThat(each.result()).as(each.toString()).isEqualTo(Recheck.Result.FIXED));
  }
}
