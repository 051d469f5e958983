package dev.synod.deployment.spring;

import dev.synod.deployment.client.ClientSettings;
import dev.synod.deployment.template.Templates;
import dev.synod.deployment.topology.Cluster;
import dev.synod.deployment.topology.Machine;
import java.util.List;

/**
 * The properties that select the starter's strict mode. In that mode, the starter rejects a
 * database whose failover can lose commits, unless a property accepts the loss.
 *
 * @param clients the clients of the databases that have the starter's tables
 */
record StrictProperties(List<Client> clients) {

  String text() {
    List<String> lossy =
        clients.stream()
            .filter(StrictProperties::hasUnconfirmedReplicas)
            .map(client -> client.cluster().name())
            .distinct()
            .toList();
    return Templates.of(StrictProperties.class)
        .with("lossy", String.join(" or ", lossy))
        .text("strict");
  }

  /** Returns whether the starter sees replicas, but no setting that makes commits wait for one. */
  private static boolean hasUnconfirmedReplicas(Client client) {
    Cluster cluster = client.cluster();
    return switch (cluster.configuration()) {
      case POSTGRESQL_STANDBYS, PATRONI, MARIADB_GALERA, MYSQL_INNODB_CLUSTER -> true;
      case POSTGRESQL_SYNCHRONOUS,
          PATRONI_SYNCHRONOUS,
          CLOUDNATIVEPG,
          RDS_POSTGRESQL_CLUSTER,
          MARIADB_SEMISYNCHRONOUS,
          MYSQL_SEMISYNCHRONOUS ->
          false;
      default ->
          (client.settings() instanceof ClientSettings.Jdbc jdbc && jdbc.replicas() != null)
              || cluster.machines().stream().map(Machine::region).distinct().count() > 1;
    };
  }
}
