package dev.synod.consumers;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.synod.testing.Integration;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;

/** What a user sees who starts the agent, the starter or tests with synod-junit on JDK 17. */
@Integration
class Java17Test {

  private static final String AGENT_MESSAGE =
      "The Synod agent is disabled, because simulated tests require Java 21 or later and this JVM"
          + " is Java 17.";

  @TempDir private Path directory;

  @Test
  void theAgentSaysWhatItNeedsAndLetsTheProgramRun() throws Exception {
    Run run = java17(List.of(ownClasses()), agent(), Greeting.class.getName());

    assertThat(run.output().lines().filter(line -> !line.startsWith("Picked up ")))
        .containsExactly(AGENT_MESSAGE, "hello");
    assertThat(run.status()).isZero();
    assertThat(Files.readString(Path.of("../../../docs/testing/simulation-spring.md")))
        .contains(AGENT_MESSAGE);
  }

  @Test
  void anApplicationWithTheStarterFailsWithOneSentence() throws Exception {
    Run run = java17(without("synod-junit"), Shop.class.getName());

    assertThat(run.output())
        .containsSubsequence(
            "APPLICATION FAILED TO START",
            "synod-spring-boot-starter requires Java 21 or later, but found Java 17.")
        .doesNotContain("UnsupportedClassVersionError", "\tat ");
    assertThat(run.status()).isEqualTo(1);
  }

  /** Spring tries to load the classes that synod-junit lists in spring.factories for every test. */
  @Test
  void springTestsThatDoNotUseSynodStillRun() throws Exception {
    Run run = java17(without("synod-spring-boot-starter"), agent(), OrdinaryCases.class.getName());

    assertThat(run.output())
        .contains(AGENT_MESSAGE, " 1 tests successful", " 0 tests failed", " 0 containers failed")
        .doesNotContain("UnsupportedClassVersionError");
    assertThat(run.status()).isZero();
  }

  private static String agent() {
    return "-javaagent:" + Jars.of("synod-agent");
  }

  private static Path ownClasses() {
    return Path.of(System.getProperty("synod.build.directory"), "test-classes").toAbsolutePath();
  }

  private static List<Path> without(String artifact) {
    List<Path> classPath = new ArrayList<>(Jars.classPath());
    classPath.remove(Jars.of(artifact));
    // JUnit would load the services of Synod's own test support, which no user has.
    classPath.removeIf(entry -> entry.getFileName().toString().startsWith("synod-testing"));
    classPath.removeIf(entry -> Files.isDirectory(entry) && !entry.equals(ownClasses()));
    return classPath;
  }

  private Run java17(List<Path> classPath, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Jdk17.home().resolve("bin/java").toString());
    command.add("-cp");
    command.add(classPath.stream().map(Path::toString).collect(joining(File.pathSeparator)));
    command.addAll(List.of(arguments));
    return Run.of(directory, Map.of(), command);
  }

  static final class Greeting {
    public static void main(String[] arguments) {
      System.out.println("hello");
    }
  }

  @SpringBootConfiguration
  @EnableAutoConfiguration
  static class Shop {
    @Bean
    String name() {
      return "hats";
    }

    public static void main(String[] arguments) {
      SpringApplication.run(Shop.class, arguments);
    }
  }

  @SpringBootTest(classes = Shop.class)
  static class OrdinaryCases {
    @Test
    void theContextHasItsBean(@Autowired String name) {
      assertThat(name).isEqualTo("hats");
    }

    public static void main(String[] arguments) {
      SummaryGeneratingListener listener = new SummaryGeneratingListener();
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(selectClass(OrdinaryCases.class))
                  .build(),
              listener);
      listener.getSummary().printFailuresTo(new PrintWriter(System.out));
      listener.getSummary().printTo(new PrintWriter(System.out));
    }
  }
}
