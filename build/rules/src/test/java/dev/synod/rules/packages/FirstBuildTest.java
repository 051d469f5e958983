package dev.synod.rules.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.rules.packages.Packages.Run;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher builds the command on a machine that has no module of Synod in its repository. */
class FirstBuildTest {

  @TempDir private Path folder;

  @Test
  @RequiresTool("mvn")
  void theCommandBuildsFromTheModulesAloneWithoutTheirTests() throws Exception {
    copyPoms(Packages.sources(), folder);

    Run run =
        Packages.run(
            folder,
            List.of(
                "mvn",
                "-B",
                "-q",
                "-o",
                "-Dmaven.repo.local=" + System.getProperty("synod.maven.repository"),
                "-Dexec.skip",
                "-Dmaven.test.skip=true",
                "-pl",
                "cli",
                "-am",
                "package"));

    assertThat(run.status()).as(run.output()).isZero();
    assertThat(folder.resolve("cli/target/lib")).isDirectoryContaining("glob:**synod-store-h2*");
  }

  /** Modules without sources make empty jars, so that this takes seconds. */
  private static void copyPoms(Path project, Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(project, 4)) {
      for (Path pom : files.filter(file -> file.endsWith("pom.xml")).toList()) {
        Path copy = folder.resolve(project.relativize(pom));
        Files.createDirectories(copy.getParent());
        Files.copy(pom, copy);
      }
    }
  }
}
