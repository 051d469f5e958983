package dev.synod.deployment.engine.cloudnativepg;

import dev.synod.deployment.client.ClientSettings;
import dev.synod.deployment.client.JdbcClients;
import dev.synod.deployment.database.EngineFiles;
import dev.synod.deployment.database.EngineSettings;
import dev.synod.deployment.engine.EngineFamily;
import dev.synod.deployment.runbook.Runbook;
import dev.synod.deployment.topology.Cluster;
import dev.synod.design.architecture.Design;
import java.util.Optional;

/** A single instance or a synchronous cluster, in one Kubernetes cluster. */
public final class CloudNativePgFamily implements EngineFamily {

  @Override
  public EngineFiles files(Cluster cluster, Design design) {
    return new CloudNativePg(cluster);
  }

  @Override
  public Runbook runbook(Cluster cluster, Design design) {
    return new CloudNativePg(cluster);
  }

  @Override
  public EngineSettings settings(Cluster cluster) {
    return new Manifest(cluster);
  }

  @Override
  public Optional<ClientSettings> clients(Cluster cluster) {
    return Optional.of(new JdbcClients(cluster).cloudNativePg());
  }
}
