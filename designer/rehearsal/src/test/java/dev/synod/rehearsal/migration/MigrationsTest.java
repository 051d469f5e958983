package dev.synod.rehearsal.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.rehearsal.machine.Enclosure;
import dev.synod.testing.RequiresTool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Types the commands and checks of {@code migration.md} on Debian machines that the README has set
 * up, while clients read and write. Steps are also typed at the wrong time, and have to refuse.
 */
@Tag("rehearsal")
@RequiresTool({"mmdebstrap", "ip"})
@EnabledIfSystemProperty(named = "user.name", matches = "root")
class MigrationsTest {

  private static final String FAILURE = "failure";

  @ParameterizedTest
  @EnumSource
  @Timeout(1_800)
  void noAcknowledgedWriteIsLostOnTheWayThereOrBack(Scenario scenario) throws Exception {
    // Machines have no network from which packages could come.
    Site.machines(scenario);
    Path work = Enclosure.folder();
    Process process =
        Enclosure.start(
            work, MigrationsTest.class.getName(), List.of(scenario.name(), work.toString()));
    try {
      int status = process.waitFor();
      Path failure = work.resolve(FAILURE);
      assertThat(status).as(Files.exists(failure) ? Files.readString(failure) : "status").isZero();
    } finally {
      process.destroyForcibly().waitFor();
      Enclosure.remove(work);
      Enclosure.removeGroups();
    }
  }

  /** Runs in namespaces of its own, with the machines. */
  public static void main(String[] arguments) throws Exception {
    Enclosure.endWithOuter();
    Scenario scenario = Scenario.valueOf(arguments[0]);
    Path work = Path.of(arguments[1]);
    try {
      Site site = new Site(work, scenario);
      switch (scenario) {
        case TO_SENTINEL, TO_CLUSTER -> new RedisRehearsal(site, scenario).move();
        case PARTITIONS_OF_15, PARTITIONS_OF_17 ->
            new PostgresqlRehearsal(site, scenario).partition();
        case UPGRADE_TO_STANDBYS, SAME_VERSION_TO_STANDBYS, TO_PATRONI, TO_A_SERVICE, TENANTS ->
            new PostgresqlRehearsal(site, scenario).move();
      }
      System.exit(0);
    } catch (Exception | AssertionError failed) {
      failed.printStackTrace();
      Files.writeString(work.resolve(FAILURE), failed.toString());
      System.exit(1);
    }
  }
}
