package dev.synod.deployment.engine.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.Sample;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The control flow of the scripts, with a shell script for the delays and errors of DynamoDB that
 * no emulator has. The rehearsal runs them with the real AWS CLI.
 */
@RequiresTool("sh")
@Essential
class DynamodbScriptsTest {

  /** Each table stays CREATING for as many calls as the file "slow" says. */
  private static final String AWS =
      """
      #!/bin/sh
      command=$2
      while [ $# -gt 0 ]; do
        case $1 in --table-name | --target-table-name) table=$2 ;; esac
        shift
      done
      once() { [ ! -e "$1" ] || { echo "An error occurred ($2)" >&2; exit 254; }; : > "$1"; }
      case $command in
        restore-table-to-point-in-time)
          [ ! -e denied ] || once denied AccessDeniedException
          once "$table" TableAlreadyExistsException ;;
        describe-table)
          read -r left < slow
          if [ "$left" -gt 0 ]; then echo $((left - 1)) > slow; echo CREATING; else echo ACTIVE; fi ;;
        update-continuous-backups)
          read -r left < slow
          [ "$left" -eq 0 ] || exit 254
          [ -e "$table.tried" ] || { : > "$table.tried"; exit 254; }
          : > "$table.pitr" ;;
        describe-time-to-live) [ -e "$table.ttl" ] && echo ENABLED || echo DISABLED ;;
        update-time-to-live) once "$table.ttl" ValidationException ;;
      esac
      """;

  private static final String REQUIREMENTS =
      """
      system: shop
      regions: [eu-west-1]
      dataClasses:
        - id: sessions
          expiresAfter: 1h
          ops: [{id: open, kind: insert, rate: {eu-west-1: 3000}}]
      """;

  @TempDir private Path directory;

  @BeforeEach
  void write() throws IOException {
    Sample sample =
        new Sample(
            "dynamodb",
            "Amazon DynamoDB",
            "",
            Scheme.SINGLE_LEADER,
            2,
            List.of(),
            Sample.machine("a", Role.VOTER),
            Sample.machine("b", Role.VOTER));
    for (String name : List.of("module.sh", "tables.json", "restore.sh")) {
      Files.writeString(
          directory.resolve(name), sample.files(REQUIREMENTS).text("dynamodb/" + name));
    }
    Files.writeString(
        directory.resolve("settings"),
        """
        deployment='shop-dynamodb-test'
        region='eu-west-1'
        tables='shop.sessions.test shop-requests.test'
        expiring=$tables
        """);
    assertThat(Files.writeString(directory.resolve("aws"), AWS).toFile().setExecutable(true))
        .isTrue();
    Files.createSymbolicLink(directory.resolve("sleep"), Path.of("/usr/bin/true"));
    Files.writeString(directory.resolve("slow"), "0\n");
  }

  private int run(String script) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder("sh", script, "test")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile());
    builder.environment().merge("PATH", directory + ":", (path, first) -> first + path);
    builder.environment().put("SETTINGS", "settings");
    return builder.start().waitFor();
  }

  private void assertProtected(String... tables) {
    for (String table : tables) {
      assertThat(directory.resolve(table + ".pitr")).exists();
      assertThat(directory.resolve(table + ".ttl")).exists();
    }
  }

  @Test
  void aBusyTableIsCreatedForItsLoad() {
    assertThat(directory.resolve("tables.json"))
        .content()
        .containsPattern("shop-requests.*\"warm\": .\"reads\": 12000, \"writes\": 6000");
  }

  @Test
  void anErrorOtherThanAnExistingTableStopsTheScript() throws Exception {
    Files.createFile(directory.resolve("denied"));

    assertThat(run("restore.sh")).isNotZero();
    assertThat(directory.resolve("log")).content().contains("AccessDeniedException");
  }

  @Test
  void aRestoreOfHalfAnHourIsAwaitedAndGetsBackupsAndTtlAgain() throws Exception {
    Files.writeString(directory.resolve("slow"), "180\n");

    assertThat(run("restore.sh")).isZero();
    assertThat(run("restore.sh")).isZero();

    assertProtected("shop.sessions.test.restored", "shop-requests.test.restored");
    assertThat(directory.resolve("log")).content().contains("already exists");
  }
}
