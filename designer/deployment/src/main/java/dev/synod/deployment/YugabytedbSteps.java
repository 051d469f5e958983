package dev.synod.deployment;

import dev.synod.deployment.Cluster.Machine;
import dev.synod.design.architecture.Deployment.Role;
import java.util.List;
import java.util.stream.Collectors;

/** The commands that set up, repair, save and restore YugabyteDB. */
record YugabytedbSteps(Cluster cluster) implements Runbook {

  /** The release whose archive is installed. */
  private static final String RELEASE = "2026.1.2.0";

  private static final String BUILD = "b137";

  /** {@code ysqlsh} finds the password in root's {@code .pgpass}. */
  private static final String INSTALL =
      """
      apt-get install -y chrony locales
      localedef -i en_US -f UTF-8 en_US.UTF-8
      sed -i '/^127\\.0\\.1\\.1/d' /etc/hosts
      useradd --system --home-dir /var/lib/yugabyte yugabyte
      install -d -o yugabyte -m 700 /var/lib/yugabyte /etc/yugabyte
      mkdir -p /opt/yugabyte
      tar -xzf yugabyte.tar.gz -C /opt/yugabyte --strip-components=1 --no-same-owner
      /opt/yugabyte/bin/post_install.sh
      install -o yugabyte -m 600 yugabyte.conf ca.crt /etc/yugabyte/
      install -o yugabyte -m 600 server.crt "/etc/yugabyte/node.$(hostname).crt"
      install -o yugabyte -m 600 server.key "/etc/yugabyte/node.$(hostname).key"
      sed -n "s/^$(hostname) //p" places | tr ' ' '\\n' > /etc/default/yugabyte
      . ./passwords
      (umask 077 && echo "*:5433:*:yugabyte:$admin" > ~/.pgpass)
      install -m 644 yb-master.service yb-tserver.service /etc/systemd/system/
      """;

  @Override
  public List<Step> setUp() {
    List<Machine> all = cluster.machines();
    return List.of(
        Step.here(
            """
            Its maker tests YugabyteDB on Ubuntu and Red Hat, not on Debian; the commands are the \
            same on Ubuntu 22. Download it, and copy it to the machines:\
            """,
            """
            curl -fLo %s/yugabyte.tar.gz \\
              https://software.yugabyte.com/releases/%s/yugabyte-%2$s-%s-linux-x86_64.tar.gz
            sh copy.sh %s
            """
                .formatted(cluster.name(), RELEASE, BUILD, Cluster.words(all))),
        Step.on(
            cluster,
            all,
            "install it with a user of its own, and start what keeps the catalogue of tables:",
            INSTALL + "systemctl enable --now yb-master\n"),
        Step.onFirst(cluster, "say where the copies are:", placement()),
        Step.on(cluster, all, "start what keeps the tables:", "systemctl enable --now yb-tserver"),
        Step.onFirst(
            cluster, "replace the password that everybody knows, and make tables:", schema()));
  }

  private String placement() {
    Yugabytedb engine = new Yugabytedb(cluster);
    boolean readers = engine.hasReaders();
    return "until sh admin.sh list_all_masters | grep LEADER; do sleep 1; done\n"
        + "sh admin.sh modify_placement_info %s %d%s\n"
            .formatted(
                zones(cluster.voters(), ""), engine.voters(), readers ? " " + Yugabytedb.LIVE : "")
        + (readers
            ? "sh admin.sh add_read_replica_placement_info %s %d read\n"
                .formatted(
                    zones(cluster.with(Role.STANDBY, Role.READER), ":1"),
                    zones(cluster.with(Role.STANDBY, Role.READER), "").split(",", -1).length)
            : "");
  }

  private static String zones(List<Machine> machines, String after) {
    return machines.stream()
        .map(machine ->
            "%s.%s.%s%s"
                .formatted(
                    Yugabytedb.CLOUD,
                    Escape.host(machine.region()),
                    Escape.host(machine.zone()),
                    after))
        .distinct()
        .collect(Collectors.joining(","));
  }

  private String schema() {
    return """
    . ./passwords
    until echo "ALTER ROLE yugabyte PASSWORD '$admin'" |
      PGPASSWORD=yugabyte /opt/yugabyte/bin/ysqlsh -v ON_ERROR_STOP=1
    do sleep 1; done
    /opt/yugabyte/bin/ysqlsh -c 'CREATE DATABASE "%s"'
    /opt/yugabyte/bin/ysqlsh -d %1$s -v ON_ERROR_STOP=1 -f schema.sql
    /opt/yugabyte/bin/ysqlsh -d %1$s -v ON_ERROR_STOP=1 <<END
    CREATE ROLE service LOGIN PASSWORD '$service';
    GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO service;
    END
    """
        .formatted(cluster.database());
  }

  /** YugabyteDB lists a stopped server as alive for a minute, so this checks its last heartbeat. */
  @Override
  public List<Step> healthy() {
    return List.of(
        Step.on(
            cluster,
            cluster.machines(),
            "all servers are up, and no copy of a table is about to be made or moved:",
            """
            [ "$(sh admin.sh list_all_masters | grep -c ALIVE)" = %d ]
            [ "$(sh admin.sh list_all_tablet_servers |
              awk '$4 == "ALIVE" && $3 + 0 < 5' | wc -l)" = %d ]
            sh admin.sh get_is_load_balancer_idle | grep 'Idle = 1'
            """
                .formatted(new Yugabytedb(cluster).masters().size(), cluster.machines().size())));
  }

  /** A master without data joins the others only if it starts without their addresses. */
  @Override
  public List<Step> replace() {
    return List.of(
        Step.copyFiles(),
        Step.onLeft(
            "On any other machine: let the catalogue go on without the old one:",
            """
            if grep -q "$lost:7100" admin.sh; then
              sh admin.sh change_master_config REMOVE_SERVER "$lost" 7100
            fi
            """),
        Step.onLost(
            "On the new machine: install it, and start it alone:",
            INSTALL
                + """
                sed -i 's/^MASTERS=.*/MASTERS=/' /etc/default/yugabyte
                systemctl enable --now yb-master yb-tserver
                """),
        Step.onLeft(
            "On any other machine: let it join, and it gets its copies of the tables:",
            """
            if grep -q "$lost:7100" admin.sh; then
              sh admin.sh change_master_config ADD_SERVER "$lost" 7100
            fi
            """),
        Step.onLost(
            "On the new machine: tell it of the others for its next start:",
            """
            sed -n "s/^$(hostname) //p" places | tr ' ' '\\n' > /etc/default/yugabyte
            """));
  }

  private BackupFile backupFile() {
    return new BackupFile(cluster, "sql");
  }

  @Override
  public List<Step> backUp() {
    return List.of(
        backupFile()
            .make(
                cluster.copies(),
                "/opt/yugabyte/postgres/bin/ysql_dump --clean --if-exists -d "
                    + cluster.database()),
        Step.note(
            """
            It has all rows of one moment. For more data than that can write in a night, use \
            `yb-admin create_snapshot_schedule`, and copy the snapshots elsewhere.\
            """));
  }

  @Override
  public List<Step> restore() {
    return List.of(
        Step.here(
            "Put its rows in the place of the empty tables:",
            backupFile()
                .send(
                    cluster.first().name(),
                    "/opt/yugabyte/bin/ysqlsh -v ON_ERROR_STOP=1 -d " + cluster.database())));
  }

  @Override
  public List<String> checks() {
    return List.of(
        "`SELECT host, region, zone FROM yb_servers()` shows %d nodes, where the table has them."
            .formatted(cluster.copies().size()),
        "Insert rows in a loop, and stop a node hard: after a few seconds the loop goes on, and"
            + " every acknowledged row is there.");
  }
}
