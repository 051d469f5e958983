package dev.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BudgetTest {

  private static final String TABLE =
      """
      jdk 25
      # stage module MB servers JVMs builds
      first core 100 0 ~1 0
      essential cli 900 2 0 0
      total all 1000 2 1 0
      """;

  @TempDir private Path project;
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  private Budget budget(String table) {
    return new Budget(
        table.lines().toList(), "first", new PrintStream(printed, true, StandardCharsets.UTF_8));
  }

  private void report(String module, String lines) throws IOException {
    Path directory = Files.createDirectories(project.resolve(module + "/target/stage-reports"));
    Files.writeString(directory.resolve("1.tsv"), lines);
  }

  private String text() {
    return printed.toString(StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @CsvSource({"110000000, 25, true", "110000001, 25, false", "110000001, 21, true"})
  void aModuleFailsAboveTenPercentOnTheJdkOfTheTable(long bytes, int jdk, boolean passes)
      throws IOException {
    report("core", "bytes\tSmall#x\t1000000\nbytes\tBig#x\t" + (bytes - 1_000_000));

    assertThat(budget(TABLE).check(project, jdk)).isEqualTo(passes);
    assertThat(text().matches("(?s).*core used 111 MB.*110 MB  Big#x.*1 MB  Small#x.*"))
        .isEqualTo(bytes > 110_000_000);
  }

  @Test
  void anUnstableFigureIsOnlyReported() throws IOException {
    report("core", "jvms\tA#x\t1\njvms\tA#x\t1");

    assertThat(budget(TABLE).check(project, 25)).isTrue();
    assertThat(text()).contains("core used 2 JVMs", "(only reported)");
  }

  @Test
  void aFurtherServerAModuleWithoutARowAndARowWithoutAReportFail() throws IOException {
    assertThat(budget(TABLE).check(project, 25)).isFalse();
    report("core", "servers\tA#x\t1");
    assertThat(budget(TABLE).check(project, 25)).isFalse();
    report("core", "bytes\tA#x\t1");
    report("lab/new", "bytes\tB#x\t1");
    assertThat(budget(TABLE).check(project, 25)).isFalse();

    assertThat(text()).contains("core has reported no cost", "1 servers  A#x", "lab/new used 1 MB");
  }

  @Test
  void budgetMovesBetweenModulesButTheTotalStays() throws IOException {
    report("core", "bytes\tA#x\t200000000");
    String raised = TABLE.replace("core 100", "core 200");

    assertThatThrownBy(() -> budget(raised)).hasMessageContaining("exceed the total by 100 MB");
    assertThat(budget(raised.replace("cli 900", "cli 800")).check(project, 25)).isTrue();
  }

  @Test
  void anyWhitespaceIsAcceptedAndAMalformedLineIsNamed() throws IOException {
    report("core", "bytes\tA#x\t1");

    assertThat(
            budget("\uFEFF" + TABLE.replace(" ", " \t").replace("\n", " \r\n")).check(project, 25))
        .isTrue();
    assertThatThrownBy(() -> budget(TABLE.replace("100 0", "1,00 0")))
        .hasMessageStartingWith("line 3: expected");
    assertThatThrownBy(() -> budget(TABLE.replace("jdk 25", "")))
        .hasMessageContaining("JDK is missing");
  }
}
