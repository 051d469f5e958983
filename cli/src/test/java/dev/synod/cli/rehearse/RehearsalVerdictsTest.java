package dev.synod.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.evidence.DesignReport;
import dev.synod.cli.terminal.PageText;
import dev.synod.cli.terminal.Terminal;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.DesignDocument;
import dev.synod.design.rehearsal.RehearsalResult;
import dev.synod.design.rehearsal.RehearsalResult.DataClass;
import dev.synod.design.rehearsal.RehearsalResult.Failure;
import dev.synod.design.rehearsal.RehearsalResult.Finding;
import dev.synod.design.rehearsal.RehearsalResult.Hit;
import dev.synod.design.rehearsal.RehearsalResult.Instruction;
import dev.synod.design.rehearsal.RehearsalResult.Loss;
import dev.synod.design.rehearsal.RehearsalResult.Pause;
import dev.synod.design.rehearsal.RehearsalResult.Target;
import dev.synod.design.rehearsal.RehearsalResult.Verdict;
import dev.synod.pages.design.RehearsalParts;
import dev.synod.testing.Large;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RehearsalVerdictsTest {

  private static final RehearsalResult RESULT =
      new RehearsalResult(
          "abc",
          "2026-01-01",
          3,
          List.of(),
          List.of(),
          List.of(
              new Instruction("", "Set up", Verdict.HOLDS, null),
              new Instruction("redis", "Back up", Verdict.VIOLATED, "line 7:\nno <disk>")),
          List.of(
              new Failure(
                  "zone a killed",
                  List.of(
                      new Pause(
                          "carts",
                          4.2,
                          5.0,
                          null,
                          Verdict.HOLDS,
                          new Target(Hit.PRIMARY, List.of("redis-1")),
                          new Loss(37, 26, Verdict.VIOLATED))))),
          List.of(
              new DataClass(
                  "carts",
                  1_204,
                  List.of(new Finding("staleness", Verdict.UNKNOWN, "no read was answered")))),
          null);

  @Test
  void theTerminalHasAllVerdictsWithTheirExplanations() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(out);
    Terminal terminal = new Terminal(stream, stream, Map.of(), false);

    PageText.print(RehearsalParts.verdicts(RESULT), "  ", terminal);
    terminal.flush();

    assertThat(out.toString(StandardCharsets.UTF_8))
        .isEqualTo(
            """

            Runbook procedures
              holds     Set up
              violated  Back up redis
                        line 7:
                        no <disk>

              Fault          Data class  Primary             Downtime  Predicted  Allowed\
              Lost writes
              zone a killed  carts       redis-1 (affected)     4.2 s      5.0 s        –\
                       37  violated

            carts, 1,204 operations
              unknown   staleness
                        no read was answered
            """);
  }

  @Test
  @Large
  void aViolationLeadsThePageWhichKeepsItsSimulation(@TempDir Path folder) throws Exception {
    Path out = folder.resolve("out");
    Synod.run("design", Synod.idleExample(folder), "-o", out.toString(), "--prove", "--seeds", "1");
    Design design = DesignDocument.read(out.resolve("design.yaml"));
    DesignReport report = new DesignReport(out, design);

    assertThat(report.saved())
        .isEqualTo(Files.readString(out.resolve("report.html")))
        .contains("Simulation scope", "has not been rehearsed");
    String page = report.withRehearsal(RESULT);
    assertThat(page.substring(0, page.indexOf("<details class=\"chapter\"")))
        .contains(
            "✗ Violated in the rehearsal: Back up redis.", "inconclusive: no read was answered")
        .doesNotContain("Feasible");
    assertThat(page)
        .contains("✗ violated</span> Back up redis", "<pre>line 7:\nno &lt;disk&gt;</pre>")
        .contains("zone a killed", "<h3>carts, 1,204 operations</h3>", "Simulation scope")
        .containsOnlyOnce("<pre>no read was answered")
        .doesNotContain("has not been rehearsed");
  }

  @Test
  void aResultOfAnEarlierReleaseOpens(@TempDir Path folder) throws Exception {
    RehearsalResult result =
        RehearsalResult.read(
            Files.writeString(
                folder.resolve("rehearsal.yaml"),
                """
                inputHash: abc
                date: 2026-01-01
                minutes: 3
                failures:
                  - name: zone a killed
                    pauses: [{dataClass: carts, seconds: 4.2, verdict: holds}]
                classes:
                  - {id: carts, calls: 9, findings: [{guarantee: survival, verdict: holds}]}
                """));

    assertThat(RehearsalParts.headline(result)).isEqualTo("All rehearsal checks passed.");
    assertThat(RehearsalParts.verdicts(result)).isNotEmpty();
  }

  @Test
  void aRehearsalThatCheckedNoDataIsUnknown() {
    List<Instruction> setUp = List.of(new Instruction("", "Set up", Verdict.HOLDS, null));

    assertThat(
            new RehearsalResult("", "", 1, List.of(), List.of(), setUp, List.of(), List.of(), null)
                .verdict())
        .isEqualTo(Verdict.UNKNOWN);
  }
}
