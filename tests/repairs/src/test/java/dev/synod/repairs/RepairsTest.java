package dev.synod.repairs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.synod.core.fault.Repair;
import dev.synod.driver.report.HuntDocument;
import dev.synod.driver.report.Report;
import dev.synod.driver.report.ReportJson;
import dev.synod.repairs.RepairCase.Version;
import dev.synod.review.application.rules.Occurrence;
import dev.synod.testing.Integration;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/**
 * Follows each repair of the catalog. The repaired code must be clean in a review and in a hunt. At
 * least one of the two must print the repair for the faulty code, and report the wrong repair. The
 * projects and their reports remain in {@code target/repairs*}.
 */
class RepairsTest {

  /** Selects cases by their titles. */
  private static final String PROPERTY = "repairs";

  /** All hunts take a quarter of an hour, so the suite has one for each kind of trial. */
  private static final String HUNTED_IN_SUITE =
      "^(LOCK_ROW|INBOX|CLAIM_KEY|TRANSACTIONAL_HANDLER):";

  @Test
  void eachRepairHasACase() throws IOException {
    assertThat(RepairCase.all()).extracting(RepairCase::repair).contains(Repair.values());
  }

  @Large
  @TestFactory
  Stream<DynamicTest> aReviewAcceptsEachRepair() throws IOException {
    return projects(newDirectory(), "").stream()
        .filter(each -> each.version() == Version.REPAIRED || !each.source().isHunted())
        .map(each ->
            dynamicTest(
                each.toString(),
                () -> {
                  if (each.version() == Version.REPAIRED) {
                    assertThat(each.review().warnings()).isEmpty();
                    assertThat(suspected(each)).extracting(Occurrence::problem).isEmpty();
                  } else {
                    assertThat(isReportedByReview(each)).isTrue();
                  }
                }));
  }

  @Integration
  @Scaled
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  @TestFactory
  Stream<DynamicTest> aHuntAcceptsEachRepairAndReportsWhatAReviewMisses()
      throws IOException, InterruptedException {
    Path root = newDirectory();
    List<ShopProject> hunted =
        projects(root, Boolean.getBoolean("synod.soak") ? "" : HUNTED_IN_SUITE).stream()
            .filter(each ->
                each.source().isHunted()
                    && (each.version() == Version.REPAIRED || !isReportedByReview(each)))
            .toList();
    ProjectHunts.run(hunted, Files.createDirectory(root.resolve("target")));
    return hunted.stream().map(each -> dynamicTest(each.toString(), () -> checkHunt(each)));
  }

  private static void checkHunt(ShopProject project) throws IOException {
    if (project.source().isSimulated()) {
      String failure = Files.readString(project.directory().resolve("simulation.txt"));
      if (project.version() != Version.REPAIRED) {
        assertThat(failure).contains(project.source().repair().instructions());
        return;
      }
      assertThat(failure).isEmpty();
    }
    Report report = ProjectHunts.reportOf(project);
    Files.writeString(
        project.directory().resolve("hunt.txt"),
        HuntDocument.text(report.summary(), HuntDocument.complete(report), 160).toString());
    JsonNode json = ReportJson.of(report, report.outcome(true));
    List<JsonNode> all = json.get("findings").valueStream().toList();
    switch (project.version()) {
      case REPAIRED -> {
        assertThat(all)
            .as("findings, questions and server errors")
            .extracting(each -> each.get("id") + " " + each.get("message"))
            .isEmpty();
        assertThat(report.outcome(true))
            .as(report.summary())
            .isEqualTo(Report.Outcome.NO_VIOLATION_FOUND);
      }
      case FAULTY ->
          assertThat(all.stream().flatMap(RepairsTest::fixesOf))
              .as(report.summary())
              .anyMatch(fix -> fix.contains(project.source().repair().instructions()));
      case WRONG -> assertThat(all).as(report.summary()).isNotEmpty();
    }
  }

  private static Stream<String> fixesOf(JsonNode finding) {
    return Stream.concat(
            Stream.of(finding.at("/fixes/0/instruction")), finding.get("otherFixes").valueStream())
        .map(JsonNode::asString);
  }

  private static boolean isReportedByReview(ShopProject project) {
    Repair repair = project.source().repair();
    return suspected(project).stream()
        .map(Occurrence::advice)
        .anyMatch(advice ->
            project.version() == Version.WRONG
                || advice.preferred().contains(repair)
                || advice.alternatives().contains(repair));
  }

  private static List<Occurrence> suspected(ShopProject project) {
    return project.review().all().stream().flatMap(each -> each.occurrences().stream()).toList();
  }

  static Path newDirectory() throws IOException {
    return Files.createTempDirectory(Path.of("target"), "repairs").toRealPath();
  }

  private static List<ShopProject> projects(Path root, String titles) throws IOException {
    Pattern selected = Pattern.compile(System.getProperty(PROPERTY, titles));
    List<ShopProject> projects = new ArrayList<>();
    for (RepairCase each : RepairCase.all()) {
      for (Version version : Version.values()) {
        projects.add(new ShopProject(each, version, root.resolve("case" + projects.size())));
      }
    }
    projects.removeIf(each -> !selected.matcher(each.toString()).find());
    for (ShopProject each : projects) {
      each.write();
    }
    return projects;
  }
}
