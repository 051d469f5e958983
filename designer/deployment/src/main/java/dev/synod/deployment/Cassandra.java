package dev.synod.deployment;

import dev.synod.deployment.Cluster.Machine;
import dev.synod.deployment.Cluster.StoredClass;
import dev.synod.design.requirements.DataClass.Operation;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Cassandra, with a data center for each region and a rack for each zone. */
record Cassandra(Cluster cluster) implements EngineFiles {

  private static final int SEEDS_OF_A_REGION = 2;

  private static final String SERVICE =
      """
      [Unit]
      Description=Cassandra
      Wants=network-online.target
      After=network-online.target

      [Service]
      User=cassandra
      StateDirectory=cassandra
      LogsDirectory=cassandra
      Environment=CASSANDRA_LOG_DIR=/var/log/cassandra
      EnvironmentFile=-/etc/default/cassandra
      ExecStart=/opt/cassandra/bin/cassandra -f
      SuccessExitStatus=143
      Restart=on-failure
      LimitNOFILE=100000
      LimitMEMLOCK=infinity

      [Install]
      WantedBy=multi-user.target
      """;

  private static final String REPAIR =
      """
      [Unit]
      Description=Compares the copies of this node with the others

      [Service]
      Type=oneshot
      User=cassandra
      Environment=CASSANDRA_LOG_DIR=/var/log/cassandra
      ExecStart=/opt/cassandra/bin/nodetool repair --full -pr
      """;

  /** More often than gc_grace_seconds, which is ten days. */
  private static final String WEEKLY =
      """
      # Deleted data may come back if a node is not repaired within ten days (gc_grace_seconds).
      [Timer]
      OnCalendar=weekly
      RandomizedDelaySec=6d
      FixedRandomDelay=true
      Persistent=true

      [Install]
      WantedBy=timers.target
      """;

  private static final String SHELL =
      """
      # For cqlsh, which root calls. The password stands beside it in the file credentials.
      [connection]
      ssl = true

      [ssl]
      certfile = /opt/cassandra/conf/ca.crt

      [authentication]
      credentials = ~/.cassandra/credentials

      [auth_provider]
      module = cassandra.auth
      classname = PlainTextAuthProvider
      username = admin
      """;

  @Override
  public List<BuildFile> files() {
    return List.of(
        cluster.file("cassandra.yaml", settings()),
        cluster.file("rackdc.sh", rack()),
        cluster.file("schema.cql", new CqlSchema(cluster).text()),
        cluster.file("cassandra.service", SERVICE),
        cluster.file("cassandra-repair.service", REPAIR),
        cluster.file("cassandra-repair.timer", WEEKLY),
        cluster.file("backup.sh", new CassandraSteps(cluster).backupScript()),
        cluster.file("load.sh", CassandraSteps.LOAD_SCRIPT),
        cluster.file("cqlshrc", SHELL));
  }

  private String rack() {
    return """
    #!/bin/sh
    # Says where this machine is: sh rackdc.sh > /opt/cassandra/conf/cassandra-rackdc.properties
    case "$(hostname)" in
    %s
      *) echo "$(hostname) is no machine of %s" >&2; exit 1 ;;
    esac
    echo "dc=$region"
    echo "rack=$zone"
    """
        .formatted(
            cluster.copies().stream().map(Cassandra::place).collect(Collectors.joining("\n")),
            cluster.name());
  }

  /** A line of a shell's case statement. */
  private static String place(Machine machine) {
    return "  %s) region=%s zone=%s ;;"
        .formatted(machine.name(), Escape.shell(machine.region()), Escape.shell(machine.zone()));
  }

  private String settings() {
    return """
    # The settings of every node of %1$s, in place of the file that Cassandra brings along.
    cluster_name: %1$s
    num_tokens: 16
    allocate_tokens_for_local_replication_factor: %2$d
    partitioner: org.apache.cassandra.dht.Murmur3Partitioner
    endpoint_snitch: GossipingPropertyFileSnitch
    seed_provider:
      - class_name: org.apache.cassandra.locator.SimpleSeedProvider
        parameters:
          - seeds: "%3$s"

    data_file_directories: [/var/lib/cassandra/data]
    commitlog_directory: /var/lib/cassandra/commitlog
    hints_directory: /var/lib/cassandra/hints
    saved_caches_directory: /var/lib/cassandra/saved_caches
    storage_compatibility_mode: NONE

    # After an error of its disk, a node leaves the service.
    disk_failure_policy: stop

    %4$s

    # Statements with IF are linearizable also while nodes join or are replaced.
    paxos_variant: v2

    authenticator: PasswordAuthenticator
    authorizer: CassandraAuthorizer

    # Between nodes, both sides need a certificate. Clients need a password.
    server_encryption_options:
      internode_encryption: all
      require_client_auth: true
      ssl_context_factory:
        class_name: org.apache.cassandra.security.PEMBasedSslContextFactory
      keystore: /opt/cassandra/conf/server.pem
      truststore: /opt/cassandra/conf/ca.crt
    client_encryption_options:
      enabled: true
      ssl_context_factory:
        class_name: org.apache.cassandra.security.PEMBasedSslContextFactory
      keystore: /opt/cassandra/conf/server.pem
      truststore: /opt/cassandra/conf/ca.crt
    """
        .formatted(cluster.name(), copiesOfARegion(), seeds(), commitLog());
  }

  private String commitLog() {
    return cluster.mayLoseASecond()
        ? """
        # A node may forget the last second, so no write waits for a disk.
        commitlog_sync: periodic
        commitlog_sync_period: 1000ms\
        """
        : """
        # A write is on the disk of each node that acknowledges it. With "periodic", a node may
        # forget the last seconds.
        commitlog_sync: batch\
        """;
  }

  private long copiesOfARegion() {
    return cluster.classes().stream()
        .flatMap(stored -> Cluster.copies(stored, replica -> true).values().stream())
        .mapToLong(Long::longValue)
        .max()
        .orElse(1);
  }

  private String seeds() {
    return cluster.regions().stream()
        .flatMap(region ->
            cluster.copies().stream()
                .filter(machine -> machine.region().equals(region))
                .limit(SEEDS_OF_A_REGION))
        .map(Machine::name)
        .collect(Collectors.joining(","));
  }

  @Override
  public Ports ports() {
    return new Ports(List.of(9042), List.of(7000));
  }

  @Override
  public List<String> connections() {
    String nodes =
        """
        any of `%s` by TLS, as user `service` with `SERVICE_PASSWORD` of `secrets/%s.passwords`. \
        Drivers ask for the client's region, as that for Java does by \
        `basic.load-balancing-policy.local-datacenter`. Ask for the consistency level that stands \
        above each statement: by default, the driver for Java reads and writes one copy only.\
        """
            .formatted(Cluster.names(cluster.machines(), "", ":9042", ","), cluster.name());
    String trust =
        """
        clients trust `secrets/ca.crt`, and need no certificate. The driver for Java takes it as \
        `truststore-path` and `truststore-password` of its `DefaultSslEngineFactory`, after \
        `keytool -importcert -noprompt -alias ca -file ca.crt -keystore ca.p12 -storepass ...`, \
        with `hostname-validation = false`: it knows most nodes by their addresses only.\
        """;
    boolean conditional =
        cluster.classes().stream()
            .anyMatch(stored -> new CqlCalls(new CqlSchema(cluster), stored).isConditional());
    return !conditional
        ? List.of(nodes, trust)
        : List.of(
            nodes,
            trust,
            "statements with IF let the copies vote. No statement without IF may change the same"
                + " data. `:next_...` is what takes the place of `:...`.");
  }

  @Override
  public Call call(StoredClass stored, Operation operation) {
    return new CqlCalls(new CqlSchema(cluster), stored).of(operation);
  }

  @Override
  public @Nullable String scan(StoredClass stored, Operation operation) {
    return new CqlCalls(new CqlSchema(cluster), stored).scan();
  }

  @Override
  public @Nullable String keeps(Table table, TableConstraint constraint) {
    return switch (constraint) {
      case TableConstraint.Bound bound -> KeyPaths.checked(bound);
      case TableConstraint.Unique(var of, List<String> columns) ->
          columns.isEmpty() || columns.equals(table.key())
              ? "the primary key, with IF NOT EXISTS"
              : "a table of its own, into which all operations insert a new value before it is"
                  + " used, IF NOT EXISTS, and from which they delete it afterwards. A client"
                  + " that ends in between leaves a value that is taken and that nobody has";
      case TableConstraint.Transition transition ->
          "%s: IF the state is the one before".formatted(SqlInvariants.operations(constraint));
      case TableConstraint.Reference reference -> null;
      case TableConstraint.Sequence sequence -> null;
      case TableConstraint.Sum sum -> null;
      case TableConstraint.InWords inWords -> null;
    };
  }

  @Override
  public List<String> passwords() {
    return List.of("ADMIN_PASSWORD", "SERVICE_PASSWORD");
  }

  @Override
  public List<Step> setUp() {
    return new CassandraSteps(cluster).setUp();
  }

  @Override
  public List<Step> replace() {
    return new CassandraSteps(cluster).replace();
  }

  @Override
  public List<Step> backUp() {
    return new CassandraSteps(cluster).backUp();
  }

  @Override
  public List<Step> restore() {
    return new CassandraSteps(cluster).restore();
  }

  @Override
  public List<Step> healthy() {
    return new CassandraSteps(cluster).healthy();
  }

  @Override
  public List<String> checks() {
    return List.of(
        "`/opt/cassandra/bin/nodetool status` shows %d nodes as UN. Its data center%s: %s."
            .formatted(
                cluster.copies().size(),
                cluster.regions().size() == 1 ? "" : "s",
                cluster.regions().stream().map(Escape::code).collect(Collectors.joining(", "))),
        "Stop one node in each region: each operation of `operations.md` goes on, and what was"
            + " acknowledged is read.");
  }
}
