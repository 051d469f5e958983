package dev.synod.rules.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.rules.packages.Packages.Run;
import dev.synod.testing.RequiresTool;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher builds the command on a machine that has no module of Synod in its repository. */
class FirstBuildTest {

  @TempDir private Path folder;

  @Test
  @RequiresTool("sh")
  void theCommandBuildsFromTheModulesAloneWithoutTheirTests() throws Exception {
    Packages.copyPoms(folder);

    Run run =
        Packages.maven(
            folder, "-o", "-Dexec.skip", "-Dmaven.test.skip=true", "-pl", "cli", "-am", "package");

    assertThat(run.status()).as(run.output()).isZero();
    assertThat(folder.resolve("cli/target/lib")).isDirectoryContaining("glob:**synod-store-h2*");
  }
}
