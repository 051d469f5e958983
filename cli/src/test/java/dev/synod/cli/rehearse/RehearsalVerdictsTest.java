package dev.synod.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.terminal.PageText;
import dev.synod.cli.terminal.Terminal;
import dev.synod.design.rehearsal.RehearsalResult;
import dev.synod.design.rehearsal.RehearsalResult.DataClass;
import dev.synod.design.rehearsal.RehearsalResult.Failure;
import dev.synod.design.rehearsal.RehearsalResult.Finding;
import dev.synod.design.rehearsal.RehearsalResult.Instruction;
import dev.synod.design.rehearsal.RehearsalResult.Pause;
import dev.synod.design.rehearsal.RehearsalResult.Verdict;
import dev.synod.pages.design.RehearsalParts;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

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
                  "zone a killed", List.of(new Pause("carts", 4.2, 5.0, null, Verdict.HOLDS)))),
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

            Instructions that were followed
              holds     Set up
              violated  Back up redis
                        line 7:
                        no <disk>

              failure        class  paused  predicted  allowed
              zone a killed  carts   4.2 s      5.0 s        –  holds

            carts, 1,204 calls
              unknown   staleness
                        no read was answered
            """);
  }

  @Test
  void thePageHasThemOnce() {
    String page = RehearsalParts.fill("<section id=\"rehearsal\">Not rehearsed.</section>", RESULT);

    assertThat(page)
        .contains("✗ violated</span> Back up redis", "<pre>line 7:\nno &lt;disk&gt;</pre>")
        .contains("zone a killed", "<h3>carts, 1,204 calls</h3>")
        .containsOnlyOnce("no read was answered")
        .doesNotContain("Not rehearsed");
  }
}
