package dev.synod.consumers;

import static dev.synod.consumers.GuideProject.PASSING_SEED;
import static dev.synod.consumers.GuideProject.find;
import static dev.synod.consumers.GuideProject.snippet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Essential;
import dev.synod.testing.Integration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual with Maven, which runs on JDK 17 and tests on a newer JDK. */
@Integration
@Essential
class MavenTest {

  private GuideProject project;

  @BeforeEach
  void createTheProject(@TempDir Path directory) throws IOException {
    project = GuideProject.in(directory);
  }

  @AfterEach
  void unlink() throws IOException {
    project.unlink();
  }

  @Test
  void aProjectForJava17ShowsTheReportAndRunsOneSeed() throws Exception {
    project.write("pom.xml", pom(snippet("### Maven") + snippet("### Maven toolchain")));

    project.assertReport(test(), "target");
    assertThat(project.release("target/classes/Limiter.class")).isEqualTo(17);

    Run passing = test(PASSING_SEED);
    assertThat(passing.output()).contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
    assertThat(passing.status()).isZero();
  }

  /** Merges the snippets into a project that has JUnit, as a reader does. */
  private static String pom(String snippets) throws IOException {
    String build = Files.readString(Path.of("../../../pom.xml"));
    return """
    <project>
      <modelVersion>4.0.0</modelVersion>
      %s
      <properties>%s</properties>
      <dependencies>%s</dependencies>
      <build>
        <pluginManagement><plugins>%s</plugins></pluginManagement>
        %s
      </build>
    </project>
    """
        .formatted(
            Jars.coordinates("example", "limiter", "1"),
            contents("properties", snippets),
            Jars.dependency("org.junit.jupiter", "junit-jupiter", Jars.version("junit-jupiter"))
                + contents("dependencies", snippets),
            plugin("resources", build) + plugin("compiler", build) + plugin("surefire", build),
            contents("build", snippets));
  }

  private static String contents(String element, String xml) {
    StringBuilder contents = new StringBuilder();
    String[] parts = xml.split("</?" + element + ">", -1);
    for (int index = 1; index < parts.length; index += 2) {
      contents.append(parts[index]);
    }
    return contents.toString();
  }

  /** Selects the version that the running build has downloaded. */
  private static String plugin(String name, String build) {
    String artifact = "maven-" + name + "-plugin";
    String version = find(artifact + "</artifactId>\\s*<version>(.*)<", build);
    if (version.startsWith("${")) {
      version = contents(find("\\{(.*)}", version), build);
    }
    return "<plugin>"
        + Jars.coordinates("org.apache.maven.plugins", artifact, version)
        + "</plugin>";
  }

  private Run test(String... options) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("synod.maven.home"), "bin", "mvn").toString());
    command.addAll(List.of("--batch-mode", "--offline", "test", "-Dtest=LimiterTest"));
    command.add("-Dmaven.repo.local=" + project.repository());
    command.addAll(List.of(options));
    return Run.of(
        project.directory(),
        Map.of(
            "JAVA_HOME",
            Jdk17.home().toString(),
            "JAVA" + Runtime.version().feature() + "_HOME",
            System.getProperty("java.home")),
        command);
  }
}
