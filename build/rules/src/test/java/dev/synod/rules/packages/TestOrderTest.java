package dev.synod.rules.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.rules.packages.Packages.Run;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./synod test} with the real Maven, in a project of two empty modules. */
class TestOrderTest {

  private static final String MODULE =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <parent>
          <groupId>dev.synod</groupId>
          <artifactId>synod</artifactId>
          <version>%s</version>
        </parent>
        <artifactId>%s</artifactId>
        %s
      </project>
      """;

  private static final String FAILING_TESTS =
      "<properties><failIfNoTests>true</failIfNoTests></properties>";

  private static final String USES_UPSTREAM_AND_CHECKS_FORMAT =
      """
      <dependencies>
        <dependency>
          <groupId>dev.synod</groupId>
          <artifactId>upstream</artifactId>
          <version>${project.version}</version>
        </dependency>
      </dependencies>
      <build><plugins><plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution><phase>verify</phase><goals><goal>exec</goal></goals></execution>
        </executions>
      </plugin></plugins></build>
      """;

  @TempDir private Path project;

  @Test
  @RequiresTool("mvn")
  void allModulesAreBuiltBeforeAnyIsTestedAndAFailureFailsTheRunButSkipsNoTest() throws Exception {
    createProject();
    String repository = "-Dmaven.repo.local=" + System.getProperty("synod.maven.repository");
    String verbose = "MAVEN_OPTS=-Dorg.slf4j.simpleLogger.defaultLogLevel=info " + repository;

    Run run = Packages.run(project, List.of("env", verbose, "./synod", "test", "--quick", "-o"));

    assertThat(run.status()).as(run.output()).isEqualTo(1);
    assertThat(run.output())
        .containsOnlyOnce("(default-test) @ upstream")
        .containsOnlyOnce("(default-test) @ downstream")
        .containsSubsequence("(default-jar) @ downstream", "(default-test) @ upstream")
        .containsSubsequence("(default-test) @ downstream", "formatter: check")
        .contains("on project upstream: No tests to run");
  }

  private void createProject() throws IOException {
    for (String file :
        List.of(
            "synod",
            ".mvn/jvm.config",
            "build/launcher/find-jdk",
            "build/launcher/launch",
            "build/launcher/SharedCheckers.java",
            "build/launcher/BuildThenTest.java")) {
      Path copy = project.resolve(file);
      Files.createDirectories(copy.getParent());
      Files.copy(Packages.sources().resolve(file), copy, StandardCopyOption.COPY_ATTRIBUTES);
    }
    Files.writeString(project.resolve("build/launcher/format"), "echo formatter: $1");
    String pom = Files.readString(Packages.sources().resolve("pom.xml"));
    String modules = "<modules><module>upstream</module><module>downstream</module></modules>";
    Files.writeString(
        project.resolve("pom.xml"), pom.replaceFirst("(?s)<modules>.*?</modules>", modules));
    String version = pom.replaceFirst("(?s).*?<version>(.*?)</version>.*", "$1");
    write("upstream", MODULE.formatted(version, "upstream", FAILING_TESTS));
    write("downstream", MODULE.formatted(version, "downstream", USES_UPSTREAM_AND_CHECKS_FORMAT));
  }

  private void write(String module, String pom) throws IOException {
    Files.writeString(Files.createDirectory(project.resolve(module)).resolve("pom.xml"), pom);
  }
}
