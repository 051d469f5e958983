package dev.synod.deployment;

import dev.synod.core.topology.Place;
import dev.synod.deployment.Cluster.Machine;
import dev.synod.deployment.Cluster.StoredClass;
import dev.synod.design.architecture.ClassDesign.Replica;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.design.requirements.DataClass.Operation;
import dev.synod.design.requirements.DataClass.Staleness;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** YugabyteDB by its SQL, with a tablespace for each table's copies. */
record Yugabytedb(Cluster cluster) implements SqlEngine {

  /** The first part of each place, which the design does not name. */
  static final String CLOUD = "cloud";

  /** The name of the group of machines whose copies vote; the others are read replicas. */
  static final String LIVE = "live";

  /** Copies answer no fresher reads: twice the clocks' usual bound. */
  private static final double LEAST_AGE_MS = 1_001;

  @Override
  public List<BuildFile> files() {
    return List.of(
        cluster.file("yb-master.service", master()),
        cluster.file("yb-tserver.service", server()),
        cluster.file("yugabyte.conf", flags()),
        cluster.file("places", places()),
        cluster.file(
            "admin.sh",
            """
            # Calls yb-admin: sh admin.sh COMMAND ...
            exec /opt/yugabyte/bin/yb-admin --certs_dir_name=/etc/yugabyte \\
              --master_addresses=%s "$@"
            """
                .formatted(addresses())),
        cluster.file(
            "schema.sql",
            cluster.classes().stream().map(this::tablespace).collect(Collectors.joining())
                + "\n"
                + new SqlSchema(
                        Dialect.POSTGRESQL,
                        cluster.classes(),
                        true,
                        stored -> " TABLESPACE " + space(stored))
                    .text()));
  }

  /** As many as there are copies that vote. */
  List<Machine> masters() {
    return Zones.first(voters(), cluster.with(Role.PRIMARY, Role.VOTER));
  }

  int voters() {
    return cluster.most(
        replication -> (int) replication.replicas().stream().filter(Replica::votes).count());
  }

  boolean hasReaders() {
    return !cluster.with(Role.STANDBY, Role.READER).isEmpty();
  }

  private String addresses() {
    return Cluster.names(masters(), "", ":7100", ",");
  }

  private String master() {
    return unit(
        "YugabyteDB's catalogue",
        masters().stream()
            .map(machine -> "ConditionHost=|%s\n".formatted(machine.name()))
            .collect(Collectors.joining()),
        """
        yb-master --flagfile=/etc/yugabyte/yugabyte.conf \\
          --master_addresses=${MASTERS} --replication_factor=%d --rpc_bind_addresses=%%H:7100\
        """
            .formatted(voters()));
  }

  private String server() {
    return unit(
        "YugabyteDB",
        "",
        """
        yb-tserver --flagfile=/etc/yugabyte/yugabyte.conf \\
          --tserver_master_addrs=%s \\
          --rpc_bind_addresses=%%H:9100 --pgsql_proxy_bind_address=0.0.0.0:5433 \\
          --ysql_enable_auth --start_cql_proxy=false%s\
        """
            .formatted(addresses(), hasReaders() ? " \\\n  --placement_uuid=${GROUP}" : ""));
  }

  private static String unit(String description, String conditions, String command) {
    return """
    [Unit]
    Description=%s
    Wants=network-online.target
    After=network-online.target
    %s
    [Service]
    User=yugabyte
    EnvironmentFile=/etc/default/yugabyte
    Environment=GLIBC_TUNABLES=glibc.pthread.rseq=0
    ExecStart=/opt/yugabyte/bin/%s \\
      --cert_node_filename=%%H --placement_region=${REGION} --placement_zone=${ZONE}
    Restart=always
    RestartSec=5
    TimeoutStopSec=300
    LimitNOFILE=1048576
    LimitNPROC=12000

    [Install]
    WantedBy=multi-user.target
    """
        .formatted(description, conditions, command);
  }

  /** What both programs are told. Their pages for administrators answer on the machine only. */
  private String flags() {
    Double bound = cluster.clockBoundMs();
    return """
    --fs_data_dirs=/var/lib/yugabyte
    --durable_wal_write=true
    --certs_dir=/etc/yugabyte
    --use_node_to_node_encryption=true
    --use_client_to_server_encryption=true
    --allow_insecure_connections=false
    --webserver_interface=127.0.0.1
    --placement_cloud=%s
    %s\
    """
        .formatted(
            CLOUD,
            bound == null
                ? ""
                : "--max_clock_skew_usec=%s\n".formatted(OperationsPage.number(1_000 * bound)));
  }

  private String places() {
    return cluster.machines().stream()
        .map(machine ->
            "%s MASTERS=%s REGION=%s ZONE=%s GROUP=%s\n"
                .formatted(
                    machine.name(),
                    addresses(),
                    Escape.host(machine.region()),
                    Escape.host(machine.zone()),
                    cluster.with(Role.PRIMARY, Role.VOTER).contains(machine) ? LIVE : "read"))
        .collect(Collectors.joining());
  }

  private static String space(StoredClass stored) {
    return Dialect.POSTGRESQL.name(stored.table().name() + "_copies");
  }

  private String tablespace(StoredClass stored) {
    List<Replica> all = stored.design().replication().replicas();
    List<Replica> readers = all.stream().filter(replica -> !replica.votes()).toList();
    String leader = stored.design().replication().leading().map(Replica::region).orElse("");
    return """
    CREATE TABLESPACE %s WITH (replica_placement = %s%s);
    """
        .formatted(
            space(stored),
            placement(all.stream().filter(Replica::votes).toList(), leader),
            readers.isEmpty() ? "" : ", read_replica_placement = " + placement(readers, ""));
  }

  /** The zones of copies; those in the leader's region are preferred for leaders. */
  private static String placement(List<Replica> copies, String leader) {
    Map<Place, Long> zones =
        copies.stream()
            .collect(
                Collectors.groupingBy(Replica::place, LinkedHashMap::new, Collectors.counting()));
    return Dialect.literal(
        "{\"num_replicas\": %d, \"placement_blocks\": [%s]}"
            .formatted(
                copies.size(),
                zones.entrySet().stream()
                    .map(zone ->
                        """
                        {"cloud": "%s", "region": "%s", "zone": "%s", "min_num_replicas": %d%s}\
                        """
                            .formatted(
                                CLOUD,
                                Escape.host(zone.getKey().region()),
                                Escape.host(zone.getKey().zone()),
                                zone.getValue(),
                                zone.getKey().region().equals(leader)
                                    ? ", \"leader_preference\": 1"
                                    : ""))
                    .collect(Collectors.joining(", "))));
  }

  @Override
  public Ports ports() {
    return new Ports(List.of(5433), List.of(7000, 7100, 9000, 9100));
  }

  @Override
  public List<String> connections() {
    String nodes =
        """
        any node, those of the client's own region first: \
        `jdbc:postgresql://%s/%s?stringtype=unspecified`. After error 40001, run the whole \
        transaction again.\
        """
            .formatted(Cluster.names(cluster.copies(), "", ":5433", ","), cluster.database());
    return !cluster.isReadNearby()
        ? List.of(nodes)
        : List.of(
            nodes,
            "the same for reads that may be behind, with `SET yb_read_from_followers = true` and"
                + " `SET default_transaction_read_only = true` on the connection.");
  }

  @Override
  public Call call(StoredClass stored, Operation operation) {
    SqlCalls.Statement statement = statement(stored, operation);
    boolean near = stored.readsNearby(operation);
    Staleness staleness = stored.staleness(operation);
    return new Call(
        "sql",
        statement.sql(),
        near
            ? "on a connection for reads that may be behind"
                + (staleness == null
                    ? ""
                    : ", with `SET yb_follower_read_staleness_ms = %s`"
                        .formatted(
                            OperationsPage.number(Math.max(LEAST_AGE_MS, staleness.maxMs()))))
            : "on any node",
        statement.refusal());
  }

  @Override
  public Dialect dialect() {
    return Dialect.POSTGRESQL;
  }

  @Override
  public List<String> passwords() {
    return List.of("admin", "service");
  }

  @Override
  public List<Step> setUp() {
    return new YugabytedbSteps(cluster).setUp();
  }

  @Override
  public List<Step> healthy() {
    return new YugabytedbSteps(cluster).healthy();
  }

  @Override
  public List<Step> replace() {
    return new YugabytedbSteps(cluster).replace();
  }

  @Override
  public List<Step> backUp() {
    return new YugabytedbSteps(cluster).backUp();
  }

  @Override
  public List<Step> restore() {
    return new YugabytedbSteps(cluster).restore();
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
