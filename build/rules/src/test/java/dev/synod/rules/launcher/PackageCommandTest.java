package dev.synod.rules.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.rules.launcher.TrialProject.Run;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RequiresTool("sh")
class PackageCommandTest {
  @TempDir private Path folder;

  private TrialProject project;

  @BeforeEach
  void createProject() throws IOException {
    project = TrialProject.create(folder.toRealPath());
  }

  @Test
  void packagesAreMadeOfTheLibrariesThatTheBomLists() throws IOException {
    project.write(
        "build/bom/pom.xml",
        """
        <project>
          <artifactId>synod-bom</artifactId>
              <artifactId>synod-core</artifactId>
              <artifactId>synod-time</artifactId>
        </project>
        """);
    Run run = project.run("package", "-o", "there");

    assertThat(run.status()).isZero();
    assertThat(run.output()).contains("|%1$s|%1$s/there|".formatted(project.root()));
    assertThat(project.builds())
        .hasSize(2)
        .last()
        .asString()
        .contains("-pl :synod-core,:synod-time, -am package source:jar-no-fork javadoc:jar");
    assertThat(project.run("package", "there").errors())
        .isEqualTo(
            "synod: package: unknown option there; use -o DIR, --version V, --sources URL, --sign"
                + " or --twice\n");
  }

  @Test
  void releaseIsBuiltFromACopyWithItsVersion() throws IOException {
    project.write(
        "build/bom/pom.xml", "<project>\n  <version>0.1.0-SNAPSHOT</version>\n</project>\n");
    project.write("core/pom.xml", "<version>0.1.0-SNAPSHOT</version><version>2</version>");
    project.maven("cat build/bom/pom.xml core/pom.xml >&2; exit 1");

    Run run = project.run("package", "--version", "1.0.0");

    assertThat(run.status()).isEqualTo(2);
    assertThat(run.errors())
        .contains("  <version>1.0.0</version>\n", "<version>1.0.0</version><version>2</version>");
    assertThat(project.root().resolve("build/bom/pom.xml")).content().contains("SNAPSHOT");
  }
}
