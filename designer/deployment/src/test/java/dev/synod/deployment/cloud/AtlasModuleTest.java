package dev.synod.deployment.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.ForcedFailover;
import dev.synod.deployment.Sample;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Machines;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The provider of Atlas is not available to the tests. OpenTofu parses the module, and evaluates
 * the part that needs no provider.
 */
@RequiresTool("tofu")
@Essential
class AtlasModuleTest {

  private static final String NODES =
      "join(\" \", [for each in local.region_configs : join(\"/\", [each.region_name,"
          + " each.priority, try(each.electable_specs.node_count, 0),"
          + " try(each.read_only_specs.node_count, 0)])])";

  @TempDir private Path directory;

  private static Sample sample(String id, int shards) {
    return new Sample(
        id,
        "MongoDB Atlas",
        "8.0",
        Scheme.SINGLE_LEADER,
        2,
        List.of(),
        new Machines("eu-west-1", "a", Role.VOTER, shards, "M30"),
        new Machines("eu-west-1", "b", Role.VOTER, shards, "M30"),
        new Machines("us-east-1", "a", Role.VOTER, shards, "M30"),
        new Machines("us-east-1", "b", Role.READER, shards, "M30"));
  }

  @Test
  void aForcedFailoverGivesTheSecondRegionTheMajorityOfEachShard() throws IOException {
    Sample.Files files = ForcedFailover.files(sample("atlas-aws-sharded", 4));
    Workstation workstation = Workstation.in(directory);
    workstation.write("db", files);
    workstation.write("alone/topology.tf", files.text("atlas-aws-sharded/topology.tf"));
    workstation.write("nodes", NODES + "\n");

    workstation.run("tofu fmt -check -diff db").successful();
    assertThat(workstation.run("tofu -chdir=alone console <nodes").successful())
        .isEqualTo("\"EU_WEST_1/7/2/0 US_EAST_1/6/1/1\"");
    assertThat(
            workstation
                .run(
                    "tofu -chdir=alone console -var forced_failover_at=2030-01-31T12:00:00Z <nodes")
                .successful())
        .isEqualTo("\"EU_WEST_1/7/2/0 US_EAST_1/6/3/1\"");
  }

  /** With one address for all points in time, a second restore would overwrite the first. */
  @Test
  void eachPointInTimeIsRestoredToItsOwnCluster() {
    assertThat(sample("atlas-aws", 1).files().text("atlas-aws/restore.tf"))
        .contains(
            "\"restored-${each.key}\"", "mongodbatlas_advanced_cluster.restored[each.key].name")
        .contains("[tostring(var.restore_to)]");
  }

  @Test
  void aRegionOfAnotherCloudIsReported() {
    assertThat(sample("atlas-azure", 1).files().text("README.md"))
        .contains(
            "The module cannot be applied as it is", "no Atlas region on Azure for eu-west-1");
  }
}
