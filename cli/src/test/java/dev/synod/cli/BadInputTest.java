package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod.Outcome;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever is wrong with the input, one line says so, and nothing that was there is lost. */
class BadInputTest {

  private static final Path REQUIREMENTS = Path.of("../designer/design/src/test/resources/broken");
  private static final Path HISTORIES = Path.of("src/test/resources/broken");

  private static final String DESIGN = "apiVersion: synod/v1\ndesign: {}\n";
  private static final String REPORT =
      "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<title>shop – Synod</title>";

  @TempDir private Path folder;
  private Path out;

  @BeforeEach
  void initialValueIsDetected() throws IOException {
    out = Files.createDirectories(folder.resolve("out"));
    Files.writeString(out.resolve("design.yaml"), DESIGN);
    Files.writeString(out.resolve("report.html"), REPORT);
  }

  private void assertRefused(String message, String... arguments) throws IOException {
    Outcome outcome = Synod.run(arguments);

    assertThat(outcome.err()).isEqualTo("synod: " + message + "\n");
    assertThat(outcome.out()).isEmpty();
    assertThat(outcome.status()).isEqualTo(2);
    assertThat(Files.readString(out.resolve("design.yaml"))).isEqualTo(DESIGN);
    assertThat(Files.readString(out.resolve("report.html"))).isEqualTo(REPORT);
    assertThat(out.toFile().list()).containsExactlyInAnyOrder("design.yaml", "report.html");
  }

  /** The file, and what its error says after the name of its folder. */
  private static Stream<Arguments> files(Path folder, String ending, String expectedEnding)
      throws IOException {
    List<Arguments> files = new ArrayList<>();
    try (Stream<Path> all = Files.list(folder)) {
      for (Path file : all.sorted().toList()) {
        String name = file.getFileName().toString();
        if (name.endsWith(ending) && !name.endsWith(".expected")) {
          String stem = name.substring(0, name.length() - ending.length());
          Path expected = folder.resolve(stem + expectedEnding);
          files.add(Arguments.of(file, Files.readString(expected).strip()));
        }
      }
    }
    assertThat(files).hasSizeGreaterThan(30);
    return files.stream();
  }

  static Stream<Arguments> requirements() throws IOException {
    return files(REQUIREMENTS, ".yaml", ".expected");
  }

  @ParameterizedTest
  @MethodSource("requirements")
  @Large
  void brokenRequirements(Path file, String expected) throws IOException {
    String name = file.getFileName().toString();
    String prefix = expected.startsWith(name) ? REQUIREMENTS + "/" : "";

    assertRefused(prefix + expected, "design", file.toString(), "-o", out.toString());
  }

  @Test
  void eachProblemOfADocumentHasALine() throws IOException {
    String file =
        written(
            "two.yaml",
            Files.readString(Path.of(Synod.example("one-region")))
                .replace("seed: 1", "seed: one")
                .replace("nodes:", "notes:"));

    assertThat(Synod.run("design", file, "-o", out.toString()).err().lines())
        .hasSize(2)
        .allMatch(line -> line.startsWith("synod: " + file + ":"));
  }

  static Stream<Arguments> histories() throws IOException {
    return files(HISTORIES, "", ".expected");
  }

  @ParameterizedTest
  @MethodSource("histories")
  @Large
  void brokenHistories(Path file, String expected) throws IOException {
    assertThat(expected).containsPattern(": (found .*,|unrecognized history format .*;) expected ");

    assertRefused(HISTORIES + "/" + expected, "check", file.toString(), "-o", out.toString());
  }

  // ---- histories that are not worth a file of their own

  private String written(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  @Test
  @Large
  void overlongLineIsRefused() throws IOException {
    String file = written("long.jsonl", "{\"key\":\"" + "x".repeat(20_000_000));

    Outcome outcome = Synod.run("check", file, "-o", out.toString());

    assertThat(outcome.status()).isEqualTo(2);
    assertThat(outcome.err())
        .matches("synod: .*long.jsonl:1:[0-9]+: found .*, expected .*\n")
        .hasSizeLessThan(folder.toString().length() + 300);
  }

  @Test
  @Large
  void nestingWithoutEnd() throws IOException {
    String json = written("deep.jsonl", "{\"value\":" + "[".repeat(1_000_000));
    String edn = written("deep.edn", "{:value " + "[".repeat(1_000_000));

    for (String file : List.of(json, edn)) {
      Outcome outcome = Synod.run("check", file);
      assertThat(outcome.status()).isEqualTo(2);
      assertThat(outcome.err()).matches("synod: .*deep.*:1:[0-9]+: found .*, expected .*\n");
    }
  }

  @Test
  void missingFilesAreRefused() throws IOException {
    String missing = folder.resolve("missing").toString();

    assertRefused(missing + ": cannot read file: no such file or directory", "check", missing);
    assertRefused(
        folder
            + ": no history file found in this directory; expected one of history.edn,"
            + " history.txt, history.json, history.bincode, jepsen.log",
        "check",
        folder.toString());
    assertRefused(missing + ": no such file", "design", missing, "-o", out.toString());
    assertRefused(
        folder + "/requirements.yaml: no such file. Create it with ./synod init",
        "design",
        folder.toString(),
        "-o",
        out.toString());
    assertRefused(
        missing + ".yaml: no such file", "prove", missing + ".yaml", "-o", out.toString());
    assertRefused(
        folder + ": cannot read file: is a directory",
        "prove",
        "raft",
        "--merge",
        folder.toString(),
        "-o",
        out.toString());
  }

  @Test
  void lineBreakInANameIsEscaped() throws IOException {
    assertRefused(
        "a\\u000ab\\u001b[31m: cannot read file: no such file or directory",
        "check",
        "a\nb\u001b[31m");
  }

  @Test
  void overlongNameIsRefused() throws IOException {
    assertRefused(
        "n".repeat(300) + ": cannot read file: File name too long", "check", "n".repeat(300));
  }

  // ---- where results go

  @Test
  void fileInPlaceOfTheFolderIsRefused() throws IOException {
    String taken = written("taken", "something");
    String message = taken + ": not a directory";

    assertRefused(message, "design", Synod.example("one-region"), "-o", taken);
    assertRefused(message, "prove", "raft", "--seeds", "1", "-o", taken);
    assertRefused(message, "check", HISTORIES.resolve("../holds.jsonl").toString(), "-o", taken);
    assertThat(Files.readString(Path.of(taken))).isEqualTo("something");
  }

  @Test
  void fileInPlaceOfAParentFolderIsRefused() throws IOException {
    String inside = written("taken", "something") + "/deeper";

    assertThat(Synod.run("prove", "raft", "--seeds", "1", "-o", inside).err())
        .startsWith("synod: " + inside + ": cannot write to directory: ")
        .hasLineCount(1);
  }

  @Test
  void folderInPlaceOfAFileIsRefused() throws IOException {
    Path taken = Files.createDirectories(folder.resolve("other/report.html/x"));
    String other = folder.resolve("other").toString();

    Outcome outcome = Synod.run("prove", "raft", "--seeds", "1", "-o", other);

    assertThat(outcome.status()).isEqualTo(2);
    assertThat(outcome.err())
        .isEqualTo("synod: " + taken.getParent() + ": cannot write file: is a directory\n");
    assertThat(folder.resolve("other").toFile().list()).containsExactly("report.html");
  }

  @Test
  void unwritableResultsAreAnError() throws IOException {
    String nowhere = folder.resolve("no/where").toString();

    assertRefused(
        nowhere + ": cannot write file: no such file or directory",
        "prove",
        "raft",
        "--seeds",
        "3",
        "--results",
        nowhere,
        "-o",
        out.toString());
    assertRefused(
        folder + ": cannot read file: is a directory",
        "prove",
        "raft",
        "--seeds",
        "3",
        "--results",
        folder.toString(),
        "-o",
        out.toString());
  }

  // ---- results of campaigns

  @Test
  void brokenResultsFileIsRefusedAndKept() throws IOException {
    String other = written("other", "synod-results: 2\nbuild: x\nscenario: raft\n");

    assertRefused(
        other + ": found no 'first-seed' line, expected one",
        "prove",
        "raft",
        "--seeds",
        "3",
        "--results",
        other,
        "-o",
        out.toString());
    assertRefused(
        other + ": found no 'first-seed' line, expected one",
        "prove",
        "raft",
        "--merge",
        other,
        "-o",
        out.toString());
    assertThat(Files.readString(Path.of(other)))
        .isEqualTo("synod-results: 2\nbuild: x\nscenario: raft\n");

    String text = written("text", "dear diary\n");
    assertRefused(
        text + ":1: found 'dear diary', expected synod-results: 2",
        "prove",
        "raft",
        "--seeds",
        "3",
        "--results",
        text,
        "-o",
        out.toString());
  }

  // ---- designs

  private String design(String find, String replace) throws IOException {
    String text = Files.readString(Path.of("src/test/resources/design.yaml"));
    assertThat(text).contains(find);
    return written("design.yaml", text.replace(find, replace));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "electionTimeoutMs: {min: 100, | electionTimeoutMs: {min: 300,"
            + " | :49:24: min 300.0 must not exceed max 200.0",
        "leader: 0 | leader: 7" + " | :37:5: leader 7 is not one of the replicas",
        "electionQuorum: 2 | electionQuorum: two | :45:21: found the string \"two\", expected an"
            + " integer >= 1 and <= 64",
        "claims: [linearizable] | claims: [perfect]"
            + " | :72:12: unknown value \"perfect\"; expected one of linearizable, sequential,"
            + " causal-convergence, causal-memory, causal, pram, read-your-writes,"
            + " monotonic-reads, writes-follow-reads, monotonic-writes, strong-eventual, eventual",
        "apiVersion: synod/v1 | apiVersion: synod/v2"
            + " | :1:13: found the string \"synod/v2\", expected synod/v1",
        "p50Ms: 1.871 | p50Ms: -1"
            + " | :58:14: found the number -1, expected a number >= 0 and <="
            + " 1000000000000000",
        "heartbeatMs: 10 | heartbeatMs: 90"
            + " | : class stock: heartbeat-nanos: found 90000000, expected 1 to 50000000"
      })
  void brokenDesigns(String find, String replace, String message) throws IOException {
    String file = design(find, replace);

    assertRefused(file + message, "prove", file, "--seeds", "1", "-o", out.toString());
  }

  @Test
  void unknownClassIsRefused() throws IOException {
    assertRefused(
        "--class: unknown data class \"orders\"; expected \"stock\"",
        "prove",
        "src/test/resources/design.yaml",
        "--class",
        "orders",
        "-o",
        out.toString());
  }
}
