package dev.synod.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Main;
import dev.synod.cli.Synod;
import dev.synod.deployment.runbook.ReadmeSection;
import dev.synod.design.document.DocumentException;
import dev.synod.design.rehearsal.RehearsalResult;
import dev.synod.design.rehearsal.RehearsalResult.DataClass;
import dev.synod.design.rehearsal.RehearsalResult.Finding;
import dev.synod.design.rehearsal.RehearsalResult.Instruction;
import dev.synod.design.rehearsal.RehearsalResult.Verdict;
import dev.synod.engines.catalog.EngineCatalogue;
import dev.synod.engines.catalog.EngineConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The folder of a design on one engine. */
record RehearsedDesign(Path folder) {

  /**
   * Designs a system.
   *
   * @param data the classes of data, as requirements have them
   */
  static RehearsedDesign of(Path folder, String engine, String data, String... avoided)
      throws IOException {
    List<String> others =
        EngineCatalogue.all().stream()
            .map(EngineConfiguration::engine)
            .distinct()
            .filter(each -> !each.equals(engine))
            .toList();
    Files.createDirectories(folder);
    Path file =
        Files.writeString(
            folder.resolve("requirements.yaml"),
            """
            system: shop
            regions: [us-east-1]
            engines: {have: [%s], avoid: %s}
            dataClasses:
            %s\
            """
                .formatted(
                    engine, Stream.concat(others.stream(), Stream.of(avoided)).toList(), data));
    Path out = folder.resolve("out");
    Synod.Outcome outcome = Synod.run("design", file.toString(), "-o", out.toString());
    assertThat(outcome.status()).as(outcome.err()).isZero();
    return new RehearsedDesign(out);
  }

  /** Changes one of its files. */
  void edit(String file, UnaryOperator<String> change) throws IOException {
    Path path = folder.resolve(file);
    String before = Files.readString(path);
    String after = change.apply(before);
    assertThat(after).isNotEqualTo(before);
    Files.writeString(path, after);
  }

  RehearsalResult rehearse(String only) throws IOException, DocumentException {
    return result(start(only));
  }

  /** Starts a rehearsal in a process of its own, because a process can run only one at a time. */
  Process start(String only) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName(),
            "rehearse",
            folder.toString(),
            "--only",
            only)
        .redirectErrorStream(true)
        .redirectOutput(output().toFile())
        .start();
  }

  /** Waits for the end of a rehearsal. */
  RehearsalResult result(Process rehearsal) throws IOException, DocumentException {
    rehearsal.onExit().join();
    Path result = folder.resolve("rehearsal.yaml");
    assertThat(result).as(Files.readString(output())).exists();
    return RehearsalResult.read(result);
  }

  private Path output() {
    return folder.resolveSibling("rehearse.log");
  }

  /** The verdict on a section of the README. */
  static Instruction instruction(RehearsalResult result, ReadmeSection section) {
    return result.instructions().stream()
        .filter(each -> each.section().equals(section.title()))
        .findFirst()
        .orElseThrow(
            () -> new AssertionError(section + " is missing:\n" + RehearsalResult.write(result)));
  }

  static Finding finding(RehearsalResult result, String dataClass, String guarantee) {
    return result.classes().stream()
        .filter(each -> each.id().equals(dataClass))
        .flatMap(each -> each.findings().stream())
        .filter(each -> each.guarantee().equals(guarantee))
        .findFirst()
        .orElseThrow(
            () -> new AssertionError(guarantee + " is missing:\n" + RehearsalResult.write(result)));
  }

  /** What does not hold. */
  static List<String> violated(RehearsalResult result) {
    return result.classes().stream()
        .map(DataClass::findings)
        .flatMap(List::stream)
        .filter(finding -> finding.verdict() == Verdict.VIOLATED)
        .map(Finding::guarantee)
        .toList();
  }
}
