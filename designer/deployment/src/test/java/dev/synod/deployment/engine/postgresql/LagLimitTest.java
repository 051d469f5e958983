package dev.synod.deployment.engine.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.Sample;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Machines;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.testing.Large;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LagLimitTest {

  private static Sample.Files files(int writeQuorum, String thirdRegion, int rate, String rpo) {
    return new Sample(
            writeQuorum > 1 ? "patroni-synchronous" : "patroni",
            "PostgreSQL",
            "17",
            Scheme.PRIMARY_STANDBY,
            writeQuorum,
            List.of(),
            Sample.machine("a", Role.PRIMARY),
            Sample.machine("b", Role.VOTER),
            new Machines(thirdRegion, "c", Role.VOTER, 1))
        .files(
            """
            system: shop
            regions: [eu-west-1, us-east-1]
            dataClasses:
              - id: orders
                durability: %s
                ops:
                  - {id: look, kind: read, rate: {eu-west-1: 90000}}
                  - {id: save, kind: write, rate: {eu-west-1: %s}, sizeBytes: 1024}
            """
                .formatted(rpo, rate));
  }

  /** At 512 writes per second, the WAL is estimated at 1 MB/s; a bulk write adds 16 MB/s. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          eu-west-1; 512; {rpoSeconds: {zone: 20}}; 340
          eu-west-1; 5120; {rpoSeconds: {zone: 20}}; 520
          eu-west-1; 512; {rpoSeconds: {zone: 100}}; 1700
          eu-west-1; 512; {rpoSeconds: {zone: 20, region: 600}}; 340
          us-east-1; 512; {rpoSeconds: {region: 30}}; 510
          eu-west-1; 512; {rpoSeconds: {region: 3600}}; 1020
          """)
  @Large
  void anAsynchronousLimitFollowsFromTheRpoAndTheWriteRate(
      String region, int rate, String durability, long megabytes) {
    assertThat(files(1, region, rate, durability).text("patroni/patroni.yml"))
        .contains("maximum_lag_on_failover: " + (megabytes << 20) + "\n");
  }

  @Test
  void theRunbookStatesTheTradeOffAndTheWayOutOfARefusedFailover() {
    assertThat(files(1, "eu-west-1", 512, "{rpoSeconds: {zone: 20}}").text("README.md"))
        .contains(
            "approaches 20 s, which is the RPO",
            "is 340 MB",
            "set the limit to " + (20 << 20),
            "failover --candidate NODE");
    assertThat(files(1, "eu-west-1", 512, "{rtoSeconds: {zone: 60}}").text("README.md"))
        .contains("assumed, because no RPO is required");
  }

  @Test
  void synchronousReplicationHasALimitOnlyWhileARegionalFailoverDisablesIt() {
    Sample.Files files = files(2, "us-east-1", 512, "{rpoSeconds: {zone: 0, region: 30}}");

    assertThat(files.text("patroni-synchronous/patroni.yml"))
        .contains("maximum_lag_on_failover: 1099511627776\n");
    assertThat(files.text("README.md"))
        .containsSubsequence(
            "synchronous_mode=off",
            "maximum_lag_on_failover=" + (510 << 20),
            "synchronous_mode=quorum",
            "maximum_lag_on_failover=1099511627776");
  }
}
