package dev.synod.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.deployment.runbook.ReadmeSection;
import dev.synod.design.rehearsal.RehearsalResult;
import dev.synod.design.rehearsal.RehearsalResult.Hit;
import dev.synod.design.rehearsal.RehearsalResult.Instruction;
import dev.synod.design.rehearsal.RehearsalResult.Verdict;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * One sound and two sabotaged rehearsals, which mostly wait and therefore run at the same time.
 * {@link SabotageTest} has those of all engines.
 */
@RequiresTool({"mmdebstrap", "ip"})
@EnabledOnOs(value = OS.LINUX, disabledReason = "a rehearsal needs Linux namespaces")
@EnabledIfSystemProperty(
    named = "user.name",
    matches = "root",
    disabledReason = "a rehearsal needs root")
@Order(1) // it mostly waits, while other tests work
class RehearseTest {

  private static final String CLASS =
      """
        - id: %s
          ops:
            - {id: look, kind: read, rate: 50}
            - {id: join, kind: insert, rate: 5}
            - {id: save, kind: write, rate: 5}
            - {id: leave, kind: delete, rate: 1}
          invariants:
            - {id: %<s-mail, expr: unique(%<s.mail), type: unique, ops: [join, save]}
          durability: {rpoSeconds: {zone: 5}, rtoSeconds: {zone: 120}}
      """;

  private static final List<Sabotage> SABOTAGES =
      List.of(
          Sabotage.of("customers", "survival", "[1-9]\\d* lost, oldest .*; the RPO is 5 s")
              .statement("join", "if redis", "redis.set_repl(redis.REPL_AOF)\nif redis"),
          Sabotage.of("members", "members-mail", "same mail")
              .statement("save", ".*'HGET', KEYS.2.*\n", ""),
          Sabotage.of("guests", "guests-mail", "after leave")
              .statement("leave", ".*'HDEL'.*\n", ""));

  /** Deletes a row on whichever node is the primary. */
  private static final String DELETE =
      "for n in 1 2 3; do sh cli.sh -h redis-sentinel-\\$n DEL /shop/notes/%s || true; done";

  private record Run(RehearsedDesign design, Process process) {

    RehearsalResult result() throws Exception {
      return design.result(process);
    }
  }

  private static final List<Process> PROCESSES = new ArrayList<>();

  private static Run sound;
  private static Run sabotaged;
  private static Run maintained;

  @BeforeAll
  static void startRehearsals(@TempDir Path folder) throws Exception {
    sound =
        start(
            RehearsedDesign.of(folder.resolve("sound"), "Redis", CLASS.formatted("customers")),
            "primary");
    sabotaged = start(withFaultyStatements(folder.resolve("sabotaged")), "redis-sentinel-1");
    maintained = start(withFaultyReadme(folder.resolve("maintained")), "replace,restore");
  }

  private static Run start(RehearsedDesign design, String only) throws IOException {
    PROCESSES.add(design.start(only));
    return new Run(design, PROCESSES.getLast());
  }

  @AfterAll
  static void stopRehearsals() {
    PROCESSES.forEach(Process::destroy);
    PROCESSES.forEach(process -> process.onExit().join());
  }

  private static RehearsedDesign withFaultyStatements(Path folder) throws IOException {
    RehearsedDesign design =
        RehearsedDesign.of(
            folder,
            "Redis",
            SABOTAGES.stream()
                .map(each -> CLASS.formatted(each.dataClass()))
                .collect(Collectors.joining()));
    for (Sabotage each : SABOTAGES) {
      each.apply(design, "redis-sentinel");
    }
    return design;
  }

  /** All commands succeed, but each section loses a row that sorts before those lost earlier. */
  private static RehearsedDesign withFaultyReadme(Path folder) throws IOException {
    RehearsedDesign design =
        RehearsedDesign.of(
            folder,
            "Redis",
            """
              - id: notes
                ops: [{id: look, kind: read, rate: 5}, {id: save, kind: write, rate: 5}]
                durability: {rpoSeconds: {zone: 5}, rtoSeconds: {zone: 120}}
            """);
    String readme = "build/README.md";
    design.edit(
        readme,
        text ->
            text.replaceFirst(
                "(?s)section: replace.*?sentinel.conf", "$0; " + DELETE.formatted("hot-4")));
    design.edit(
        readme,
        text -> text.replaceFirst("sh cli.sh --rdb", DELETE.formatted("hot-3") + " >&2; $0"));
    design.edit(readme, text -> text.replace("sh restore.sh backup.rdb", "true"));
    return design;
  }

  @Test
  void aSoundSystemLosesWritesOnlyWithinItsRpo() throws Exception {
    RehearsalResult result = sound.result();

    assertThat(result.verdict()).as(RehearsalResult.write(result)).isEqualTo(Verdict.HOLDS);
    assertThat(result.failures())
        .hasSize(2)
        .extracting(failure -> failure.pauses().getFirst().target())
        .allMatch(target -> target != null && target.hit() == Hit.PRIMARY);
    assertThat(RehearsedDesign.finding(result, "customers", "survival").explanation())
        .containsPattern("^[\\d,]+ acknowledged, [1-9]\\d* lost, oldest \\d.\\d s\n");
    Path checked = sound.design().folder().resolve("rehearsal/customers.linearizable.jsonl");
    assertThat(Synod.run("check", checked.toString()).status()).isZero();
  }

  @Test
  void lostWritesAndFaultyStatementsAreFound() throws Exception {
    RehearsalResult result = sabotaged.result();

    assertThat(result.instructions()).allMatch(each -> each.verdict() == Verdict.HOLDS);
    assertThat(SABOTAGES).allSatisfy(each -> each.assertDetected(result));
    assertThat(RehearsedDesign.violated(result))
        .containsExactly("survival", "members-mail", "guests-mail");
    assertThat(Files.readString(sabotaged.design().folder().resolve("report.html")))
        .contains(
            "✗ Violated in the rehearsal: survival of customers", "redis-sentinel-1 (affected)")
        .doesNotContain("Feasible");
  }

  @Test
  void aReplacementABackupAndARestoreThatLoseRowsAreFound() throws Exception {
    RehearsalResult result = maintained.result();

    assertLost(RehearsedDesign.instruction(result, ReadmeSection.REPLACE), "hot-4");
    assertLost(RehearsedDesign.instruction(result, ReadmeSection.BACK_UP), "hot-3");
    assertLost(RehearsedDesign.instruction(result, ReadmeSection.RESTORE), "hot-1");
  }

  private static void assertLost(Instruction instruction, String key) {
    assertThat(instruction.verdict()).as(instruction.section()).isEqualTo(Verdict.VIOLATED);
    assertThat(instruction.explanation()).startsWith("notes " + key).endsWith(" to {}");
  }
}
