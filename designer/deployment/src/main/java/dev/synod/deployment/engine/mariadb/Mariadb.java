package dev.synod.deployment.engine.mariadb;

import dev.synod.deployment.client.ClientSettings.Jdbc;
import dev.synod.deployment.client.DevelopmentServer.Image;
import dev.synod.deployment.client.JdbcClients;
import dev.synod.deployment.database.Dialect;
import dev.synod.deployment.runbook.Runbook;
import dev.synod.deployment.runbook.Step;
import dev.synod.deployment.runbook.StepTemplates;
import dev.synod.deployment.sql.DatabaseFiles;
import dev.synod.deployment.sql.SqlEngine;
import dev.synod.deployment.sql.SqlSchema;
import dev.synod.deployment.sql.SqlServers;
import dev.synod.deployment.template.BuildFile;
import dev.synod.deployment.template.HostNames;
import dev.synod.deployment.template.Templates;
import dev.synod.deployment.text.Escape;
import dev.synod.deployment.topology.Cluster;
import dev.synod.deployment.topology.Machine;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.design.document.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * MariaDB or MySQL on one server, or on a primary and replicas that people promote. All servers
 * have the same settings, and start read-only: scripts find out which one is the primary.
 *
 * @param mysql which of both
 */
record Mariadb(Cluster cluster, boolean mysql) implements SqlEngine, Runbook {

  /** The build copies these resources from the MariaDB store. */
  private static final String STORE_SCHEMA = "/dev/synod/deployment/store/schema.sql";

  private static final String TASK_SCHEMA = "/dev/synod/deployment/store/R__synod_tasks.sql";

  private static final String TASK_UPGRADE =
      "/dev/synod/deployment/store/afterMigrate__synod_tasks_dispatch.sql";

  private static final String MARIADB_PRIVILEGES =
      "REPLICATION SLAVE, REPLICA MONITOR, REPLICATION SLAVE ADMIN, REPLICATION MASTER ADMIN,\n"
          + "  READ_ONLY ADMIN ON *.*";

  private static final String MYSQL_PRIVILEGES =
      "REPLICATION SLAVE, REPLICATION_SLAVE_ADMIN, SYSTEM_VARIABLES_ADMIN, CONNECTION_ADMIN\n"
          + "  ON *.* TO replicator;\nGRANT SELECT ON performance_schema.*";

  /** What systemd, Debian's folder of settings and the client's program are called. */
  private String service() {
    return mysql ? "mysql" : "mariadb";
  }

  private SqlServers shared() {
    return new SqlServers(cluster);
  }

  /** The settings and scripts, which are the same on each server. */
  Templates scripts() {
    return Templates.of(Mariadb.class, cluster)
        .with("service", service())
        .with("start", "systemctl start " + service())
        .with("is-running", "systemctl -q is-active " + service())
        .with("acknowledges", "rpl_semi_sync_%s_enabled".formatted(mysql ? "replica" : "slave"))
        .with("waits", "rpl_semi_sync_%s_enabled".formatted(mysql ? "source" : "master"))
        .with("applied", mysql ? "WAIT_FOR_EXECUTED_GTID_SET" : "MASTER_GTID_WAIT")
        .with("replica", mysql ? "REPLICA" : "SLAVE")
        .with("tls", (mysql ? "--ssl-mode=VERIFY_IDENTITY " : "") + "--ssl-ca=ca.crt")
        .with("privileges", mysql ? MYSQL_PRIVILEGES : MARIADB_PRIVILEGES)
        .with("others", HostNames.words(cluster.others()))
        .with("servers", HostNames.words(cluster.copies()))
        .with("voters", HostNames.words(cluster.voters()))
        .with("readers", HostNames.words(cluster.with(Role.STANDBY, Role.READER)))
        .with("mysql", mysql)
        .with("max-connections", new JdbcClients(cluster).maxConnections())
        // How many replicas have a commit before it is acknowledged.
        .with("copies", Math.max(1, Math.min(cluster.writeQuorum(), cluster.copies().size()) - 1));
  }

  @Override
  public List<BuildFile> files() {

    Templates scripts = scripts();
    List<BuildFile> files = new ArrayList<>();
    files.add(
        cluster.others().isEmpty()
            ? scripts.file("synod.cnf")
            : scripts.joined(
                "synod.cnf", "synod.cnf", "replicas.cnf", service() + "-replicas.cnf"));
    files.addAll(schemas());
    files.add(scripts.joined("data.sh", "data.sh", service() + "-data.sh"));
    files.add(scripts.file("back-up.sh"));
    if (cluster.others().isEmpty()) {
      files.add(scripts.file("install.sh"));
      files.add(scripts.file("create.sh"));
      files.add(scripts.joined("restore.sh", "restore.sh", "restore-one.sh"));
      return files;
    }
    if (mysql) {
      files.add(scripts.joined("install.sh", "install.sh", "install-replicas.sh"));
    } else {
      files.add(
          scripts.joined("install.sh", "install.sh", "mariadb-install.sh", "install-replicas.sh"));
      files.add(scripts.joined("start.sh", "mariadb-start.sh"));
    }
    files.add(scripts.joined("create.sh", "create.sh", "create-replicas.sh"));
    files.add(scripts.joined("servers.sh", "servers.sh", service() + "-statements.sh"));
    files.addAll(scripts.files("take-over.sh", "watch.sh", "check.sh", "clone.sh"));
    files.add(scripts.joined("restore.sh", "restore.sh", "restore-replicas.sh"));
    return files;
  }

  /** The tables of the data classes, and those of the libraries' store. */
  List<BuildFile> schemas() {
    String tasks =
        cluster.mayHaveTasks()
            ? Resources.text(Mariadb.class, TASK_SCHEMA)
                + Resources.text(Mariadb.class, TASK_UPGRADE)
            : "";
    List<BuildFile> files = new ArrayList<>(databases(cluster, mysql).files());
    // The script is loaded again after an upgrade of Synod, and stops at its first error.
    String store =
        Resources.text(Mariadb.class, STORE_SCHEMA)
            .replace("create procedure synod_", "create procedure if not exists synod_");
    files.add(BuildFile.of(cluster, "store.sql", store + tasks));
    return files;
  }

  static DatabaseFiles databases(Cluster cluster, boolean mysql) {
    return new DatabaseFiles(cluster, Dialect.MARIADB, database -> schema(database, mysql));
  }

  /** The tables of a cluster's classes. */
  private static String schema(Cluster cluster, boolean mysql) {
    return Templates.of(Mariadb.class)
        .with("mysql", mysql)
        .with("tables", SqlSchema.withTriggers(Dialect.MARIADB, cluster, stored -> "").text())
        .text("schema");
  }

  @Override
  public List<String> passwords() {
    return cluster.others().isEmpty()
        ? shared().passwordsWith()
        : shared().passwordsWith("REPLICATION_PASSWORD");
  }

  @Override
  public Ports ports() {
    return new Ports(List.of(3306), List.of());
  }

  @Override
  public List<String> connections() {
    return connections(clients(""));
  }

  /** Returns the client settings, with further options for connections to the primary. */
  Jdbc clients(String primaryOptions) {
    return new JdbcClients(cluster).mariadb(mysql ? Image.MYSQL : Image.MARIADB, primaryOptions);
  }

  List<String> connections(Jdbc clients) {
    List<String> connections = new ArrayList<>();
    connections.add(
        texts()
            .with("url", clients.primary().url())
            .with("replicated", !cluster.others().isEmpty())
            .text("connection"));
    if (clients.replicas() != null) {
      connections.add(texts().with("url", clients.replicas().url()).text("stale-connection"));
    }
    return connections;
  }

  /** Confirming each read with a quorum limits throughput, so it takes an explicit requirement. */
  boolean forbidsStaleReads() {
    return cluster.classes().stream()
        .flatMap(stored -> stored.data().ops().stream().map(stored::staleness))
        .filter(Objects::nonNull)
        .anyMatch(staleness -> staleness.maxMs() == 0);
  }

  @Override
  public Dialect dialect() {
    return Dialect.MARIADB;
  }

  @Override
  public List<Step> setUp() {
    List<Step> steps = new ArrayList<>();
    if (mysql) {
      steps.add(step().here("download-key"));
    }
    steps.add(
        step()
            .with("engine", Escape.markdown(cluster.deployment().engine()))
            .with("mysql", mysql)
            .with("service", service())
            .on(cluster.copies(), "install"));
    if (!cluster.others().isEmpty()) {
      steps.add(step().on(cluster.others(), "start-replication"));
    }
    steps.add(step().onFirst("create-database"));
    return steps;
  }

  @Override
  public List<Step> takeOver() {
    return cluster.others().isEmpty() ? List.of() : List.of(step().onLeft("take-over"));
  }

  /** A takeover that also names the lost servers, so that the others stop waiting for them. */
  @Override
  public List<RegionLoss> regionLosses() {
    List<Machine> voters = cluster.voters();
    List<RegionLoss> losses = new ArrayList<>();
    for (String region : cluster.regions()) {
      List<Machine> lost = voters.stream().filter(voter -> voter.region().equals(region)).toList();
      List<Machine> left = new ArrayList<>(voters);
      left.removeAll(lost);
      if (!lost.isEmpty() && !left.isEmpty()) {
        Step step =
            step()
                .with("failed-nodes", HostNames.words(lost))
                .on(left.subList(0, 1), "take-over-region");
        losses.add(new RegionLoss(region, List.of(step), List.of()));
      }
    }
    return losses;
  }

  @Override
  public List<Step> replace() {
    if (cluster.others().isEmpty()) {
      return List.of();
    }
    List<Step> steps = new ArrayList<>(shared().beforeReplacement());
    steps.add(
        step()
            .with("engine", Escape.markdown(cluster.deployment().engine()))
            .with("mysql", mysql)
            .with("service", service())
            .onLost("install-replacement"));
    steps.add(step().here("clone"));
    steps.add(shared().backUpAgain());
    return steps;
  }

  @Override
  public List<Step> backUp() {
    return shared().backUp("The servers retain their binary logs for ten days.");
  }

  @Override
  public List<Step> restore() {
    return List.of(shared().copyLastChanges(), step().here("restore"), shared().backUpAgain());
  }

  @Override
  public List<Step> healthy() {
    return List.of(
        step()
            .with("replicated", !cluster.others().isEmpty())
            .with("service", service())
            .on(cluster.copies(), "check-servers"));
  }

  @Override
  public List<String> checks() {
    if (cluster.others().isEmpty()) {
      return SqlServers.checksOfOne();
    }
    return List.of(texts().text("test-status"), texts().text("test-failover"));
  }

  @Override
  public Store store() {
    return Store.MARIADB;
  }

  private Templates texts() {
    return Templates.of(Mariadb.class, cluster);
  }

  private StepTemplates step() {
    return StepTemplates.of(Mariadb.class, cluster);
  }
}
