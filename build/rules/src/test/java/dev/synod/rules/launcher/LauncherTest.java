package dev.synod.rules.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.rules.launcher.TrialProject.Run;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RequiresTool("sh")
class LauncherTest {
  @TempDir private Path folder;

  private TrialProject project;

  @BeforeEach
  void createProject() throws IOException {
    project = TrialProject.create(folder.toRealPath());
  }

  @Test
  void theFirstUseBuildsAndSaysSoInOneLine() throws IOException {
    Run run = project.run("design", "a b");

    assertThat(run.status()).isZero();
    assertThat(run.errors()).isEqualTo("synod: building (first use) ...\n");
    assertThat(run.output()).contains("|dev.synod.cli.Main|design|a b|").doesNotContain("Maven");
    assertThat(project.builds()).hasSize(1).first().asString().contains("-pl cli -am package");
  }

  @Test
  void theSecondUseDoesNotBuild() throws IOException {
    project.run();
    Run run = project.run();

    assertThat(run.errors()).isEmpty();
    assertThat(project.builds()).hasSize(1);
  }

  @Test
  void changedSourcesAreBuiltAgainIntoAFolderOfTheirOwn() throws IOException {
    String before = project.run().output();
    Path source = project.write("cli/src/main/java/Main.java", "class Main { int changed; }");
    Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(60)));
    Run run = project.run();

    assertThat(run.errors()).isEqualTo("synod: building (sources have changed) ...\n");
    assertThat(run.output()).isNotEqualTo(before);
    for (String output : List.of(before, run.output())) {
      assertThat(Path.of(output.replaceFirst(".*\\|-cp\\|([^|]*)/\\*\\|.*\n", "$1")))
          .isDirectoryContaining("glob:**synod-cli-1.jar")
          .isDirectoryContaining("glob:**picocli.jar");
    }
  }

  @Test
  void aSourceThatChangesDuringTheBuildIsBuiltAgain() throws IOException {
    project.environment().put("MAVEN_SECONDS", "1");
    project.environment().put("MAVEN_TOUCHES", "cli/src/main/java/Main.java");
    project.run();

    assertThat(project.run().errors()).isEqualTo("synod: building (sources have changed) ...\n");
  }

  @Test
  void aBuildThatFailsShowsWhyAndIsTriedAgain() throws IOException {
    project.environment().put("MAVEN_STATUS", "1");
    Run failed = project.run();
    project.environment().remove("MAVEN_STATUS");

    assertThat(failed.status()).isEqualTo(2);
    assertThat(failed.output()).isEmpty();
    assertThat(failed.errors()).endsWith("from Maven\nsynod: the build failed\n");
    assertThat(project.run().status()).isZero();
  }

  @Test
  void theStatusOfTheCommandIsTheStatusOfTheLauncher() throws IOException {
    project.environment().put("STATUS", "3");

    assertThat(project.run("check").status()).isEqualTo(3);
  }

  @Test
  void itRunsInTheUsersFolderAndThroughSymbolicLinks() throws IOException {
    Path elsewhere = Files.createDirectories(folder.resolve("else where"));
    Path link = Files.createSymbolicLink(elsewhere.resolve("link"), Path.of("../project/synod"));
    Path linkToLink = Files.createSymbolicLink(elsewhere.resolve("again"), link);
    Run run = project.run(elsewhere, linkToLink);

    assertThat(run.status()).isZero();
    assertThat(run.output()).contains("in " + elsewhere.toRealPath());
  }

  @Test
  void longCommandsGetTheOptimizingCompiler() throws IOException {
    assertThat(project.run("prove", "raft").output()).doesNotContain("TieredStopAtLevel");
    assertThat(project.run("mcp").output()).doesNotContain("TieredStopAtLevel");
    assertThat(project.run("--help").output()).contains("-XX:TieredStopAtLevel=1");
  }

  /** Java would print a line before the result if it has less memory than the flags mention. */
  @Test
  void checksPrintNothingAboutSmallMemory() throws IOException {
    assertThat(project.run("check", "history.edn").output())
        .contains("-XX:MaxNewSize=", "-Xlog:gc+ergo=off");
  }

  /** Java opens no path with an umlaut in a locale that has only ASCII. */
  @Test
  void aLocaleForAllLettersIsSetWhereThereIsNone() throws IOException {
    Path java = project.jdk("25.0.3").resolve("bin/java");
    project.script(java, "echo \"locale ${LC_ALL:-kept}\"");
    assertThat(project.run().output()).isEqualTo("locale C.UTF-8\n");

    Path locale = project.tools().resolve("locale");
    project.script(
        locale,
        """
        case $1,${LC_ALL:-} in
          -a,*) echo C && echo de_DE.utf8 ;;
          *,de_DE.utf8) echo UTF-8 ;;
          *) echo ANSI_X3.4-1968 ;;
        esac
        """);
    assertThat(project.run().output()).isEqualTo("locale de_DE.utf8\n");

    for (String own : List.of("UTF-8", "ISO-8859-1")) {
      project.script(locale, "echo " + own);
      assertThat(project.run().output()).isEqualTo("locale kept\n");
    }
  }

  @Test
  void withoutMavenThereIsOneClearLineButOnlyIfThereIsSomethingToBuild() throws IOException {
    Path maven = project.tools().resolve("mvn");
    Path hidden = Files.move(maven, folder.resolve("hidden"));
    Run unbuilt = project.run();
    Files.move(hidden, maven);
    project.run();
    Files.delete(maven);

    assertThat(unbuilt.status()).isEqualTo(2);
    assertThat(unbuilt.errors())
        .isEqualTo("synod: mvn is not on the PATH; install Apache Maven 3.8 or newer\n");
    assertThat(project.run().status()).isZero();
  }

  @Test
  void aJdkThatIsTooOldIsRefusedInOneLine() throws IOException {
    for (String version : List.of("17.0.15", "21.0.7", "21", "1.8.0_402")) {
      Path home = project.jdk(version);
      project.environment().put("SYNOD_JAVA_HOME", home.toString());
      Run run = project.run();

      assertThat(run.status()).isEqualTo(2);
      assertThat(run.errors())
          .isEqualTo("synod: SYNOD_JAVA_HOME is " + home + ", which is not JDK 21.0.8 or newer\n");
    }
  }

  @Test
  void whatIsBuiltRunsOnAnyJdk21() throws IOException {
    Path findJdk = project.root().resolve("build/launcher/find-jdk");
    Path home = project.jdk("21.0.1");
    project.environment().put("SYNOD_JAVA_HOME", home.toString());
    Run found = project.run(project.root(), findJdk, "21");
    project.environment().put("SYNOD_JAVA_HOME", project.jdk("20.0.9").toString());
    Run refused = project.run(project.root(), findJdk, "21");

    assertThat(found.output()).isEqualTo(home + "\n");
    assertThat(refused.errors()).endsWith("which is not JDK 21 or newer\n");
  }

  @Test
  void theFirstJdkThatIsNewEnoughIsTaken() throws IOException {
    project.environment().remove("SYNOD_JAVA_HOME");
    project.environment().put("JAVA_HOME", project.jdk("17.0.15").toString());
    Path javac = project.tools().resolve("javac");
    Files.createSymbolicLink(javac, project.jdk("21.0.8").resolve("bin/javac"));

    assertThat(project.run().output()).endsWith("on 21.0.8\n");

    project.environment().put("JAVA_HOME", project.jdk("26").toString());
    assertThat(project.run().output()).endsWith("on 26\n");
  }

  @Test
  void twoStartsAtOnceBuildOnce() throws Exception {
    project.environment().put("MAVEN_SECONDS", "1");
    Path launcher = project.root().resolve("synod");
    FutureTask<Run> one = project.start(project.root(), launcher, "one");
    FutureTask<Run> other = project.start(project.root(), launcher, "other");

    assertThat(one.get().output()).contains("|one|");
    assertThat(other.get().output()).contains("|other|");
    assertThat(project.builds()).hasSize(1);
  }

  @Test
  void theLockOfADeadBuildIsTakenOver() throws Exception {
    Process dead = new ProcessBuilder("sh", "-c", "exit 0").start();
    dead.waitFor();
    project.write(".synod/lock/owner", dead.pid() + "\n");
    Path launcher = project.root().resolve("synod");
    FutureTask<Run> one = project.start(project.root(), launcher, "one");
    FutureTask<Run> other = project.start(project.root(), launcher, "other");

    assertThat(one.get().status()).isZero();
    assertThat(other.get().status()).isZero();
    assertThat(project.builds()).hasSize(1);
    assertThat(project.root().resolve(".synod/lock")).doesNotExist();
  }

  @Test
  void theTestsAreCountedInTheLastLineAlsoThoseOfStores() throws IOException {
    project.script(
        project.tools().resolve("mvn"),
        """
        echo "$@" >>maven.log
        mkdir -p core/target/surefire-reports library/stores/h2/target/failsafe-reports
        printf '<?xml?>\\n<testsuite a="1" tests="5" errors="1" skipped="1" failures="1">\\n' \
          >core/target/surefire-reports/TEST-a.xml
        printf '<testsuite name="tests" tests="2" errors="0" skipped="0" failures="0"/>' \
          >library/stores/h2/target/failsafe-reports/TEST-b.xml
        exit 1
        """);
    for (String module :
        List.of("cli", "examples/shop", "library/stores/etcd", "build/client-defaults/boot-3")) {
      for (String target : List.of("/target", "/target/unchecked")) {
        project.write(
            module + target + "/surefire-reports/TEST-old.xml",
            "<testsuite tests=\"100\" errors=\"9\">");
      }
    }
    String foreign = "out/app/target/surefire-reports/TEST-other.xml";
    project.write(foreign, "<testsuite tests=\"9\" errors=\"9\">");
    Run run = project.run("test", "-o");

    assertThat(project.root().resolve(foreign)).exists();
    assertThat(run.status()).isEqualTo(1);
    assertThat(run.output()).endsWith("\n4 passed, 2 failed, 1 skipped\n");
    assertThat(project.builds()).first().asString().endsWith("-o verify");
  }

  @Test
  void failedTestsAreNamedAtTheEndWithTheirCauses() throws IOException {
    project.script(
        project.tools().resolve("mvn"),
        """
        mkdir -p lab/checker/target/surefire-reports
        cd lab/checker/target/surefire-reports
        printf 'Tests run: 1, Failures: 0 -- in GoodTest\\n' >GoodTest.txt
        printf 'BadTest.adds <<< FAILURE!\\n' >BadTest.txt
        printf 'expected 2\\n1\\n2\\n3\\n4\\n5\\n6\\nfar down\\nCaused by: a race\\n' >>BadTest.txt
        exit 1
        """);

    assertThat(project.run("test").output())
        .contains("BadTest.adds <<< FAILURE!\nexpected 2\n", "Caused by: a race")
        .doesNotContain("GoodTest", "far down");
  }

  @Test
  void theSoakRunsOnlyWhatBearsItsTags() throws IOException {
    project.script(project.tools().resolve("mvn"), "echo \"$@\" >>maven.log");
    project.run("test", "--soak", "-o");

    assertThat(project.builds())
        .first()
        .asString()
        .contains(" -Dsynod.soak=true -Dgroups=soak,scaled -Dsynod.tests.excluded=none -o verify")
        .doesNotContain("--soak");
  }

  /** Pretends to be root on Debian, where the packages given can be had. */
  private void pretendDebian(String available) throws IOException {
    project.script(project.tools().resolve("mvn"), "exit 0");
    project.script(project.tools().resolve("id"), "echo 0");
    for (String tool : List.of("service", "update-rc.d")) {
      project.script(project.tools().resolve(tool), "echo " + tool + " $* >>packages.log");
    }
    project.script(
        project.tools().resolve("apt-get"),
        """
        echo "$@" >>packages.log
        case "$*" in
          *install*) cd %s && for tool in %s; do cp "$(dirname "$0")/id" $tool; done ;;
        esac
        """
            .formatted(project.tools(), available));
  }

  private String packagesLog() throws IOException {
    return Files.readString(project.root().resolve("packages.log"));
  }

  /** Those that tests of cloud services and rehearsals need. */
  private static final String OTHER_TOOLS =
      "aws node npm dynalite cosmosdb-server mmdebstrap ip pg_ctlcluster redis-server ping strace"
          + " promtool";

  @Test
  void allMissingToolsOfTheTestsAreInstalledAtOnceAndNoServiceIsLeftRunning() throws IOException {
    Files.createSymbolicLink(project.tools().resolve("chromium"), folder.resolve("tools/id"));
    pretendDebian("etcd etcdctl mariadbd pgbouncer my_print_defaults " + OTHER_TOOLS);
    Run run = project.run("test");

    String packages =
        "etcd-server etcd-client mariadb-server-core pgbouncer mariadb-client-core awscli nodejs"
            + " npm mmdebstrap iproute2 postgresql redis-server iputils-ping strace";
    assertThat(run.errors()).isEqualTo("synod: installing " + packages + " for the tests ...\n");
    assertThat(packagesLog().lines())
        .hasSize(10)
        .satisfies(lines -> assertThat(lines.get(1)).endsWith("install " + packages))
        .endsWith(
            "service etcd stop",
            "update-rc.d etcd disable",
            "service pgbouncer stop",
            "update-rc.d pgbouncer disable",
            "service postgresql stop",
            "update-rc.d postgresql disable",
            "service redis-server stop",
            "update-rc.d redis-server disable");
  }

  @Test
  void aToolThatCannotBeHadIsNamedAndStopsOnlyContinuousIntegration() throws IOException {
    pretendDebian("chromium etcdctl mariadbd pgbouncer my_print_defaults " + OTHER_TOOLS);
    Run run = project.run("test");
    project.environment().put("CI", "true");
    Run strict = project.run("test");

    assertThat(run.status()).isZero();
    assertThat(run.errors())
        .endsWith("synod: etcd is not installed; the tests that need it are skipped\n");
    assertThat(strict.status()).isEqualTo(2);
    assertThat(strict.errors())
        .endsWith("synod: the tests need etcd, and it could not be installed\n");
  }

  @Test
  void changedSourcesOfAStoreAreBuiltAgain() throws IOException {
    project.run();
    Path source = project.write("library/stores/h2/src/main/java/Store.java", "class Store {}");
    Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(60)));

    assertThat(project.run().errors()).isEqualTo("synod: building (sources have changed) ...\n");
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
    project.script(
        project.tools().resolve("mvn"), "cat build/bom/pom.xml core/pom.xml >&2; exit 1");

    Run run = project.run("package", "--version", "1.0.0");

    assertThat(run.status()).isEqualTo(2);
    assertThat(run.errors())
        .contains("  <version>1.0.0</version>\n", "<version>1.0.0</version><version>2</version>");
    assertThat(project.root().resolve("build/bom/pom.xml")).content().contains("SNAPSHOT");
  }

  @Test
  void testsRunOnTheJdkThatIsAskedFor() throws IOException {
    project.script(project.tools().resolve("mvn"), "echo \"tested on $JAVA_HOME\"");
    Path home = project.jdk("21.0.8");
    project.environment().put("SYNOD_JAVA_HOME", home.toString());

    assertThat(project.run("test").output()).contains("tested on " + home);
  }
}
