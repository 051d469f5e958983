package dev.synod.deployment.runbook;

import dev.synod.deployment.template.BuildFile;
import dev.synod.deployment.template.Templates;
import dev.synod.deployment.topology.Cluster;
import dev.synod.design.architecture.Deployment.Machines;
import dev.synod.design.clouds.Cloud;
import dev.synod.design.clouds.Clouds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The step and the script that mount local disks or a data volume at the engine's data directory.
 * Only the operator knows the devices, so the step names no nodes, and a rehearsal skips it.
 */
record DataDisks(Cluster cluster) {

  private static final String SCRIPT = "mount-data.sh";

  /**
   * @param owner empty if the engine's installation takes over an existing directory
   */
  private record Directory(String path, String owner) {}

  List<Step> before(List<Step> installation) {
    return Stream.concat(steps().stream(), installation.stream()).toList();
  }

  /** A replacement has the script only after the files have been copied to it. */
  List<Step> inReplacement(List<Step> replacement) {
    List<Step> all = new ArrayList<>(replacement);
    int copy =
        IntStream.range(0, all.size())
            .filter(index -> all.get(index).commands().contains(CopyScript.NAME))
            .findFirst()
            .orElse(-1);
    all.addAll(copy + 1, steps());
    return all;
  }

  /** Empty if the design selects neither local disks nor a volume. */
  private List<Step> steps() {
    Directory directory = mounted();
    return directory == null
        ? List.of()
        : List.of(
            StepTemplates.of(DataDisks.class, cluster)
                .with("directory", directory.path())
                .with("local", dataNodes().anyMatch(DataDisks::hasLocalDisks))
                .note("mount-data"));
  }

  List<BuildFile> files() {
    Directory directory = mounted();
    return directory == null
        ? List.of()
        : Templates.of(DataDisks.class, cluster)
            .with("directory", directory.path())
            .with("owner", directory.owner())
            .files(SCRIPT);
  }

  private @Nullable Directory mounted() {
    return dataNodes().anyMatch(some -> some.volumeGb() != null || hasLocalDisks(some))
        ? directory()
        : null;
  }

  private Stream<Machines> dataNodes() {
    return cluster.deployment().machines().stream().filter(some -> some.role().keepsData());
  }

  private static boolean hasLocalDisks(Machines some) {
    return Stream.concat(
            Clouds.machines(null).stream(),
            Stream.of(Cloud.values()).flatMap(cloud -> Clouds.machines(cloud).stream()))
        .anyMatch(type -> type.diskGb() > 0 && type.name().equals(some.type()));
  }

  /** Null if a provider or Kubernetes attaches the volumes. */
  private @Nullable Directory directory() {
    return switch (cluster.configuration().product()) {
      case POSTGRESQL, PATRONI -> new Directory("/var/lib/postgresql", "");
      case MARIADB, MYSQL -> new Directory("/var/lib/mysql", "mysql");
      case COCKROACHDB -> new Directory("/var/lib/cockroach", "");
      case YUGABYTEDB -> new Directory("/var/lib/yugabyte", "");
      case CASSANDRA -> new Directory("/var/lib/cassandra", "");
      case MONGODB -> new Directory("/var/lib/mongodb", "");
      case REDIS -> new Directory("/var/lib/redis", "");
      case ETCD -> new Directory("/var/lib/etcd", "etcd");
      case ZOOKEEPER -> new Directory("/var/lib/zookeeper", "");
      case BFTSMART -> new Directory("/var/lib/bftsmart", "");
      case MANAGED_POSTGRESQL,
          CLOUDNATIVEPG,
          MANAGED_MYSQL,
          SPANNER,
          MONGODB_ATLAS,
          DYNAMODB,
          COSMOS_DB,
          MANAGED_REDIS ->
          null;
    };
  }
}
