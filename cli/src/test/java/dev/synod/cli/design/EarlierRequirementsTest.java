package dev.synod.cli.design;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.Synod.Outcome;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The summary says so if a file for release 4b79ef9e now means something else. */
@Large
@Essential
class EarlierRequirementsTest {

  private static final String ORDERS = "id: orders, reads: 50, writes: 5";

  @TempDir private Path directory;

  private String summary(int status, String keys, String dataClass) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("requirements.yaml"),
            "{system: shop, regions: [{id: main, zones: [a, b, c]}], %s, dataClasses: [{%s}]}"
                .formatted(keys, dataClass));
    Outcome outcome = Synod.run("design", file.toString(), "-o", directory + "/out");
    assertThat(outcome.status()).as(outcome.toString()).isEqualTo(status);
    return outcome.out().replaceAll("\\s+", " ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Aurora", "DynamoDB"})
  void aManagedServiceInARegionOfUnknownNameIsUndecided(String service) throws IOException {
    assertThat(summary(3, "engines: {have: [%s]}".formatted(service), ORDERS))
        .contains("knows no AWS region `main`", "`platform: machines`");
    assertThat(directory.resolve("out/build/README.md")).exists();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "engines: {have: [Aurora]}, platform: machines",
        "engines: {have: [Aurora, PostgreSQL]}"
      })
  void aTeamWithItsOwnNodesMayNameItsRegions(String keys) throws IOException {
    assertThat(summary(0, keys, ORDERS)).startsWith("Feasible");
  }

  @Test
  void aNameThatSuggestsACacheGetsANote() throws IOException {
    String sessions =
        "id: user-sessions, reads: 50, writes: 5, durability: {rpoSeconds: {zone: 60}}";
    String have = "engines: {have: [PostgreSQL]}";

    assertThat(summary(0, have, sessions)).contains("its name does not make it a cache");
    assertThat(summary(0, have, sessions + ", cache: true")).doesNotContain("its name");
  }

  @Test
  void quorumsOnCassandraGetANoteAndKeepTheGeneratedMethods() throws IOException {
    assertThat(
            summary(
                0,
                "engines: {have: [Cassandra]}",
                "id: orders, ops: [{id: place, kind: insert, rate: 5}, {id: show, kind: read, rate:"
                    + " 5}]"))
        .contains("uses quorum reads and writes", "`consistency: linearizable`");
    assertThat(directory.resolve("out/build/java/shop/OrdersRequests.java"))
        .content()
        .contains("Outcome<T> place(");
  }
}
