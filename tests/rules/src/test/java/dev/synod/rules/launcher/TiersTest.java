package dev.synod.rules.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.rules.launcher.TrialProject.Run;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./synod test} with the real Maven and the real parent POM, on a few small modules. */
@RequiresTool("sh")
class TiersTest {

  private static final String MODULE =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <parent>
          <groupId>dev.synod</groupId>
          <artifactId>synod</artifactId>
          <version>${revision}</version>
          <relativePath>../../pom.xml</relativePath>
        </parent>
        <artifactId>%s</artifactId>
        <dependencies>%s</dependencies>
      </project>
      """;

  private static final String DEPENDENCY =
      "<dependency><groupId>dev.synod</groupId><artifactId>%s</artifactId>"
          + "<version>${revision}</version></dependency>";

  private static final String FAILS = "@Test void fails() { Assertions.fail(\"broken\"); }";
  private static final String PASSES = "@Test void passes() {}";

  private static final String AWAITS_THIRD =
      """
      @Test @Timeout(600) void awaits() throws Exception {
        var report = new java.io.File("../third/target/surefire-reports/TEST-third.ThirdTest.xml");
        while (!report.exists()) Thread.sleep(50);
      }
      """;

  @TempDir private Path folder;

  private TrialProject project;

  @BeforeEach
  void createProject() throws IOException {
    project = TrialProject.create(folder.toRealPath());
    project.environment().putAll(System.getenv());
    project.environment().put("SYNOD_JAVA_HOME", System.getProperty("java.home"));
    for (String file :
        List.of(
            "mvnw",
            "build/launcher/module-directory",
            "build/launcher/TestsLast.java",
            "pom.xml",
            ".mvn/jvm.config",
            ".mvn/wrapper/maven-wrapper.properties",
            "tests/support/src/main/java/dev/synod/testing/CpuProfile.java",
            "tests/support/src/main/java/dev/synod/testing/Summary.java")) {
      project.copy(file);
    }
    project.write("build/launcher/test-programs", "install_test_programs() { :; }");
    project.write(".mvn/maven.config", "-Dmaven.repo.local=" + repository());
  }

  @Test
  void aFailureOrACrashFailsTheRunButSkipsNoOtherTest() throws IOException {
    module("first", "", FAILS + "@Test @Tag(\"soak\") void soaks() {}");
    module("second", "first", PASSES + "@Tag(\"integration\")" + FAILS);
    module("third", "second", "@Test @Tag(\"integration\") void halts() { System.exit(3); }");
    modules("first", "second", "third");

    Run run = project.run("test", "--all", "-P!analysis");

    assertThat(run.status()).as(run.output()).isEqualTo(1);
    assertThat(run.output())
        .contains("Failed: FirstTest fails", "Failed: SecondTest fails", "VM crash")
        .endsWith("1 passed, 3 failed, 0 skipped\n");
    assertThat(project.root().resolve("lab/second/target/failsafe-reports"))
        .isDirectoryContaining("glob:**TEST-second.SecondTest.xml");
  }

  @Test
  void aModuleIsTestedAlongsideItsDependentsButWithoutItsDependencies() throws IOException {
    module("first", "", FAILS);
    module("second", "first", AWAITS_THIRD + "@Tag(\"integration\")" + FAILS);
    module("third", "second", PASSES);
    modules("first", "second", "third");

    Run run = project.run("test", "--module", "lab/second/");

    assertThat(run.status()).as(run.output() + run.errors()).isZero();
    assertThat(run.output()).endsWith("2 passed, 0 failed, 0 skipped\n");
  }

  @Test
  @RequiresTool("git")
  void aChangeSelectsItsModuleItsDependentsTheTestsThatNameItAndTheRules() throws Exception {
    module("first", "", FAILS);
    module("second", "first", PASSES);
    module("third", "second", PASSES);
    modules("first", "second", "third");
    String test = "package %s; import org.junit.jupiter.api.*; class %s { %s }";
    project.write(
        "lab/first/src/test/java/first/PageTest.java",
        test.formatted("first", "PageTest", "String page = \"../../docs/a b.md\";" + PASSES));
    project.write(
        "lab/first/src/test/java/dev/synod/rules/RulesTest.java",
        test.formatted(
            "dev.synod.rules", "RulesTest", "@Tag(\"integration\") @Tag(\"rules\")" + PASSES));
    project.write(".gitignore", "target/\n.synod/\n");
    assertThat(project.run("test", "--changed").errors()).contains("requires a Git checkout");
    commitAll();
    project.write("docs/a b.md", "# A page");
    project.write("lab/second/src/main/resources/text.txt", "new");
    commitAll();

    Run run = project.run("test", "--changed");

    assertThat(run.errors()).contains("and lab/second, lab/third\n");
    assertThat(run.output()).endsWith("4 passed, 0 failed, 0 skipped\n");
    assertThat(project.run("test", "--changed=yesterday"))
        .isEqualTo(
            new Run(
                2, "", "synod: test: yesterday is not a commit; name one with --changed=COMMIT\n"));
  }

  private void commitAll() throws Exception {
    String script =
        "git init -q && git add -A && git -c user.name=test -c user.email=test@example.org commit"
            + " -qm test";
    var git = new ProcessBuilder("sh", "-c", script).directory(project.root().toFile()).start();
    assertThat(git.waitFor()).isZero();
  }

  @Test
  void staticAnalysisRejectsANullDereference() throws IOException {
    module("first", "", PASSES);
    modules("first");
    project.write(
        "lab/first/src/main/java/dev/synod/Careless.java",
        """
        package dev.synod;

        final class Careless {
          int length(@org.jspecify.annotations.Nullable String text) {
            return text.length();
          }
        }
        """);

    Run run = project.run("test", "--all");

    assertThat(run.status()).isEqualTo(1);
    assertThat(run.output()).contains("[NullAway] dereferenced expression");
  }

  private void module(String name, String dependency, String tests) throws IOException {
    String dependencies = dependency.isEmpty() ? "" : DEPENDENCY.formatted(dependency);
    String type = Character.toUpperCase(name.charAt(0)) + name.substring(1) + "Test";
    project.write("lab/" + name + "/pom.xml", MODULE.formatted(name, dependencies));
    project.write(
        "lab/%s/src/test/java/%s/%s.java".formatted(name, name, type),
        "package %s; import org.junit.jupiter.api.*; class %s { %s }".formatted(name, type, tests));
  }

  private void modules(String... names) throws IOException {
    String list = "<module>lab/" + String.join("</module><module>lab/", names) + "</module>";
    String pom = Files.readString(project.root().resolve("pom.xml"));
    project.write("pom.xml", pom.replaceFirst("(?s)(?<=<modules>).*?(?=</modules>)", list));
  }

  private static String repository() {
    return System.getProperty("synod.maven.repository");
  }
}
