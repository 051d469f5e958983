package dev.synod.deployment.engine.yugabytedb;

import dev.synod.core.topology.Place;
import dev.synod.deployment.client.ClientSettings.Jdbc;
import dev.synod.deployment.client.DevelopmentServer;
import dev.synod.deployment.client.DevelopmentServer.Image;
import dev.synod.deployment.client.JdbcClients;
import dev.synod.deployment.database.Dialect;
import dev.synod.deployment.sql.SqlCalls;
import dev.synod.deployment.sql.SqlEngine;
import dev.synod.deployment.sql.SqlSchema;
import dev.synod.deployment.table.StoredClass;
import dev.synod.deployment.template.BuildFile;
import dev.synod.deployment.template.HostNames;
import dev.synod.deployment.template.Templates;
import dev.synod.deployment.text.Escape;
import dev.synod.deployment.text.Numbers;
import dev.synod.deployment.topology.Cluster;
import dev.synod.deployment.topology.Machine;
import dev.synod.deployment.topology.Zones;
import dev.synod.design.architecture.ClassDesign.Replica;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.design.requirements.DataClass.Operation;
import dev.synod.design.requirements.DataClass.Staleness;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** YugabyteDB by its SQL, with a tablespace for each table's copies. */
record Yugabytedb(Cluster cluster) implements SqlEngine {

  /** The first part of each place, which the design does not name. */
  static final String CLOUD = "cloud";

  /** The name of the group of machines whose copies vote; the others are read replicas. */
  static final String LIVE = "live";

  /** Copies answer no fresher reads: twice the clocks' usual bound. */
  private static final double LEAST_AGE_MS = 1_001;

  /** The default of {@code yb_follower_read_staleness_ms}. */
  private static final double DEFAULT_AGE_MS = 30_000;

  @Override
  public List<BuildFile> files() {
    Double bound = cluster.clockBoundMs();
    Templates templates =
        Templates.of(Yugabytedb.class, cluster)
            .with("hosts", masters().stream().map(Machine::name).toList())
            .with("voters", voters())
            .with("masters", addresses())
            .with("group", hasReaders() ? " \\\n  --placement_uuid=${GROUP}" : "")
            .with("cloud", CLOUD)
            .with("clock-skew", bound == null ? "" : Numbers.roundedUp(1_000 * bound));
    String tablespaces =
        cluster.classes().stream().map(this::tablespace).collect(Collectors.joining());
    SqlSchema schema =
        SqlSchema.withTriggers(
            Dialect.POSTGRESQL, cluster, stored -> " TABLESPACE " + space(stored));
    return List.of(
        templates.file("yb-master.service"),
        templates.file("yb-tserver.service"),
        // For both programs. Their pages for administrators answer on the machine only.
        templates.file("yugabyte.conf"),
        BuildFile.of(cluster, "places", places()),
        templates.file("admin.sh"),
        BuildFile.of(cluster, "schema.sql", tablespaces + "\n" + schema.text()));
  }

  /** As many as there are copies that vote. */
  List<Machine> masters() {
    return Zones.first(voters(), cluster.voters());
  }

  int voters() {
    return cluster.most(
        replication -> (int) replication.replicas().stream().filter(Replica::votes).count());
  }

  boolean hasReaders() {
    return !cluster.with(Role.STANDBY, Role.READER).isEmpty();
  }

  private String addresses() {
    return HostNames.joined(masters(), "", ":7100", ",");
  }

  private String places() {
    String masters = addresses();
    return cluster.machines().stream()
        .map(machine ->
            "%s MASTERS=%s REGION=%s ZONE=%s GROUP=%s\n"
                .formatted(
                    machine.name(),
                    masters,
                    Escape.host(machine.region()),
                    Escape.host(machine.zone()),
                    machine.votes() ? LIVE : "read"))
        .collect(Collectors.joining());
  }

  private static String space(StoredClass stored) {
    return Dialect.POSTGRESQL.name(stored.table().name() + "_copies");
  }

  private String tablespace(StoredClass stored) {
    List<Replica> all = stored.design().replication().replicas();
    List<Replica> readers = all.stream().filter(replica -> !replica.votes()).toList();
    String leader = stored.design().replication().leading().map(Replica::region).orElse("");
    return texts()
        .with("tablespace", space(stored))
        .with("placement", placement(all.stream().filter(Replica::votes).toList(), leader))
        .with("read-placement", placement(readers, ""))
        .with("has-readers", !readers.isEmpty())
        .text("tablespace");
  }

  /** The zones of copies; those in the leader's region are preferred for leaders. */
  private String placement(List<Replica> copies, String leader) {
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
                        texts()
                            .with("cloud", CLOUD)
                            .with("region", Escape.host(zone.getKey().region()))
                            .with("zone", Escape.host(zone.getKey().zone()))
                            .with("count", zone.getValue())
                            .with("leader", zone.getKey().region().equals(leader))
                            .text("placement-block"))
                    .collect(Collectors.joining(", "))));
  }

  @Override
  public Ports ports() {
    return new Ports(List.of(5433), List.of(7000, 7100, 9000, 9100));
  }

  /** A single node has no tablespaces for regions. */
  Jdbc clients() {
    String schema = SqlSchema.withTriggers(Dialect.POSTGRESQL, cluster, stored -> "").text();
    return new JdbcClients(cluster)
        .distributed(
            new DevelopmentServer(Image.YUGABYTEDB, cluster.database(), schema),
            false,
            followerReads());
  }

  /** One pool serves all follower reads, so the strictest staleness limit applies. */
  private String followerReads() {
    double stalenessMs =
        cluster.classes().stream()
            .flatMap(stored ->
                stored.data().ops().stream().filter(stored::readsNearby).map(stored::staleness))
            .filter(Objects::nonNull)
            .map(Staleness::maxMs)
            .filter(Objects::nonNull)
            .reduce(DEFAULT_AGE_MS, Math::min);
    return "SET yb_read_from_followers = true; SET default_transaction_read_only = true;"
        + " SET yb_follower_read_staleness_ms = "
        + (long) Math.max(LEAST_AGE_MS, stalenessMs);
  }

  @Override
  public List<String> connections() {
    String nodes = texts().with("url", clients().primary().url()).text("connection");
    return !cluster.isReadNearby()
        ? List.of(nodes)
        : List.of(nodes, texts().text("follower-reads"));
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
            ? "on a connection configured for follower reads"
                + (staleness == null
                    ? ""
                    : ", with `SET yb_follower_read_staleness_ms = %s`"
                        .formatted(Numbers.roundedUp(Math.max(LEAST_AGE_MS, staleness.maxMs()))))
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

  private Templates texts() {
    return Templates.of(Yugabytedb.class, cluster);
  }
}
