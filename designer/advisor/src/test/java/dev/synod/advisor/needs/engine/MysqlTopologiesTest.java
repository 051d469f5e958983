package dev.synod.advisor.needs.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.advisor.Examples;
import dev.synod.design.architecture.Deployment;
import dev.synod.design.architecture.Deployment.Machines;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.testing.Large;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** MySQL and MariaDB teams keep their engine on their own servers. */
@Large
class MysqlTopologiesTest {

  private static Deployment deployment(String engine, String regions, String keys)
      throws Exception {
    String requirements =
        """
        system: shop
        regions: [%s]
        engines: {have: [%s]}
        dataClasses: [{id: orders, %s}]
        """
            .formatted(regions, engine, keys);
    return Examples.decide(Examples.read(requirements)).deployments().getFirst();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          MySQL   | lost       | mysql-innodb-cluster
          MySQL   | lost, down | mysql-innodb-cluster
          MariaDB | lost       | mariadb-semisynchronous
          MariaDB | lost, down | mariadb-galera
          Galera  | lost       | mariadb-galera
          """)
  void aDataCenterWithThreeZonesGetsReplicasOfTheTeamsEngine(
      String engine, String never, String configuration) throws Exception {
    String keys = "reads: 100, writes: 10, never: [%s]".formatted(never);

    assertThat(deployment(engine, "{id: basement, zones: [a, b, c]}", keys).id())
        .isEqualTo(configuration);
  }

  @Test
  void aGroupSpansNearbyRegionsToSurviveTheLossOfOne() throws Exception {
    Deployment group =
        deployment(
            "MySQL",
            "eu-west-1, eu-west-2, eu-west-3",
            "reads: 100, writes: 10, never: [lost, down], survive: region");

    assertThat(group.id()).isEqualTo("mysql-innodb-cluster");
    assertThat(group.machines())
        .extracting(Machines::region)
        .containsExactlyInAnyOrder("eu-west-1", "eu-west-2", "eu-west-3");
  }

  @Test
  void aDistantRecoveryRegionGetsAnAsynchronousReplicaAndNoMember() throws Exception {
    Deployment group =
        deployment(
            "MySQL",
            "us-east-1, eu-west-1",
            "reads: {us-east-1: 100}, writes: {us-east-1: 10}, durability:"
                + " {rpoSeconds: {zone: 0, region: 1min}, rtoSeconds: {zone: 1min, region: 1h}}");

    assertThat(group.id()).isEqualTo("mysql-innodb-cluster");
    assertThat(group.machines())
        .filteredOn(nodes -> nodes.region().equals("eu-west-1"))
        .extracting(Machines::role)
        .isNotEmpty()
        .doesNotContain(Role.PRIMARY, Role.VOTER);
  }

  @Test
  @Large
  void anRtoThatAllowsAnOperatorDoesNotSelectGalera() throws Exception {
    String keys =
        "reads: 100, writes: 10, durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 1h}}";

    assertThat(deployment("MariaDB", "eu-west-1", keys).id()).isEqualTo("mariadb-semisynchronous");
  }
}
