package dev.synod.consumers;

import static dev.synod.consumers.GuideProject.PASSING_SEED;
import static dev.synod.consumers.GuideProject.find;
import static dev.synod.consumers.GuideProject.snippet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual with Gradle, which runs on JDK 17 and tests on the JDK of this build. */
@RequiresTool("gradle")
@Essential
class GradleTest {

  /** The builds share a daemon, because starting one takes most of the time. */
  @TempDir private static Path gradleHome;

  private GuideProject project;

  @BeforeEach
  void createTheProject(@TempDir Path directory) throws IOException {
    project = GuideProject.in(directory);
  }

  @AfterEach
  void unlink() throws IOException {
    project.unlink();
  }

  /** Each daemon of the temporary home has a log file that is named after its process. */
  @AfterAll
  static void stopTheDaemons() throws Exception {
    List<ProcessHandle> daemons;
    try (Stream<Path> files = Files.walk(gradleHome, 3)) {
      daemons =
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> name.matches("daemon-\\d+\\.out\\.log"))
              .map(name -> ProcessHandle.of(Long.parseLong(find("(\\d+)", name))))
              .flatMap(Optional::stream)
              .toList();
    }
    if (!daemons.isEmpty()) {
      Run.of(gradleHome, environment(), List.of("gradle", "--stop"));
    }
    for (ProcessHandle daemon : daemons) {
      daemon.onExit().get(1, TimeUnit.MINUTES);
    }
  }

  @Test
  void theGroovySetUpShowsTheReportAndReplaysASeed() throws Exception {
    follow("#### Groovy DSL", "build.gradle");
  }

  /** Gradle's Kotlin compiler takes longer than all other tests of this module. */
  @Test
  @Tag("soak")
  void theKotlinSetUpShowsTheReportAndReplaysASeed() throws Exception {
    follow("#### Kotlin DSL", "build.gradle.kts");
  }

  private void follow(String heading, String script) throws Exception {
    writeBuild(heading, script);

    Run search = test();
    project.assertReport(search, "build");
    assertThat(project.release("build/classes/java/main/Limiter.class")).isEqualTo(17);

    Run passing = test(PASSING_SEED);
    assertThat(passing.status()).as(passing.output()).isZero();
    assertThat(test(PASSING_SEED).output())
        .contains("Reusing configuration cache", ":test UP-TO-DATE");

    String advice = find("to replay: .*(-D\\S+)", search.output());
    project.assertReport(test(advice), "build");
    Run cached = test(advice);
    assertThat(cached.output()).contains("Reusing configuration cache");
    project.assertReport(cached, "build");
  }

  private void writeBuild(String heading, String script) throws IOException {
    project.write(script.replace("build", "settings"), "");
    project.write(
        "gradle.properties",
        """
        org.gradle.configuration-cache=true
        org.gradle.daemon.idletimeout=120000
        org.gradle.java.installations.auto-detect=false
        org.gradle.java.installations.paths=%s
        """
            .formatted(System.getProperty("java.home")));
    project.write(
        script,
        """
        plugins { id("java") }
        repositories { maven { url = uri("%s") } }
        dependencies {
          testImplementation(platform("org.junit:junit-bom:%s"))
          testImplementation("org.junit.jupiter:junit-jupiter")
        }
        """
                .formatted(project.repository().toUri(), Jars.version("junit-jupiter"))
            + snippet(heading)
            + snippet("### Gradle toolchain")
                .replace("(21)", "(" + Runtime.version().feature() + ")"));
  }

  private Run test(String... options) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("gradle", "--offline", "--console=plain", "--warning-mode=fail"));
    command.addAll(List.of("test", "--tests", "LimiterTest"));
    command.addAll(List.of(options));
    Run run = Run.of(project.directory(), environment(), command);
    assertThat(run.output()).doesNotContainIgnoringCase("deprecated");
    return run;
  }

  private static Map<String, String> environment() throws IOException {
    return Map.of("JAVA_HOME", Jdk17.home().toString(), "GRADLE_USER_HOME", gradleHome.toString());
  }
}
