package dev.synod.inspection.cassandra;

import dev.synod.inspection.address.ServerUrl;
import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Inspection;
import dev.synod.inspection.server.InspectionException;
import dev.synod.inspection.server.Redundancy;
import dev.synod.inspection.server.Schema;
import dev.synod.inspection.server.Schema.Table;
import dev.synod.inspection.server.Snapshot;
import dev.synod.inspection.server.Snapshot.Counters;
import dev.synod.inspection.server.SyncTimer;
import dev.synod.inspection.sql.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads a keyspace of Cassandra, from all nodes of its cluster. */
public final class CassandraInspection implements Inspection {

  private final Cluster cluster;
  private final String keyspace;
  private final String version;
  private final int copies;

  private CassandraInspection(Cluster cluster, ServerUrl url) {
    this.cluster = cluster;
    this.keyspace = url.path();
    this.copies = Math.max(1, Keyspace.read(cluster, keyspace).copies());
    this.version =
        cluster.ask("select release_version from system.local").getFirst().text("release_version");
  }

  /**
   * Connects to a node, and to the others that it names.
   *
   * @param url such as {@code cassandra://server:9042/shop}
   * @param user empty if there is none
   * @throws InspectionException if the node refuses or does not answer
   */
  public static CassandraInspection open(String url, String user, @Nullable String password) {
    ServerUrl address = new ServerUrl(url).requireKnownParameters();
    if (address.path().isEmpty()) {
      throw new InspectionException(
          "the URL must include a keyspace, as in cassandra://server/shop");
    }
    if (!user.isEmpty() && password == null) {
      throw new InspectionException("a password is required", true);
    }
    Cluster cluster = new Cluster(address, user, password);
    try {
      return new CassandraInspection(cluster, address);
    } catch (InspectionException failure) {
      cluster.close();
      throw failure;
    }
  }

  @Override
  public String engine() {
    return "Cassandra";
  }

  @Override
  public String version() {
    return version;
  }

  /** Clusters often have the same name, but never the same nodes. */
  @Override
  public String system() {
    return cluster.nodes().stream().map(node -> String.valueOf(node.getHostId())).sorted().toList()
        + keyspace;
  }

  @Override
  public Schema schema() {
    List<String> unknown = new ArrayList<>();
    unknown.add("invariants and conditional writes, which only Cassandra's clients define");
    Map<String, List<Row>> sizes = ofTables("disk_usage", "mebibytes");
    int silent = cluster.nodes().size() - sizes.size();
    if (silent > 0) {
      unknown.add("the load and data size of unresponsive nodes (%d)".formatted(silent));
    }
    Map<String, Long> mebibytes = sums(sizes, "mebibytes");
    List<Table> tables = new ArrayList<>();
    keys()
        .forEach((name, key) -> {
          // Rows are unknown, and what is not flushed yet has no size.
          long size = (mebibytes.getOrDefault(name, 0L) << 20) / copies;
          tables.add(new Table(name, 0, size == 0 ? null : size, key, null, true));
        });
    return new Schema(tables, List.of(), List.of(), unknown);
  }

  /** The columns of each table's partition key, by which Cassandra spreads its rows. */
  private Map<String, List<String>> keys() {
    return cluster
        .ask(
            "select table_name, column_name, kind, position from system_schema.columns"
                + " where keyspace_name = ?",
            keyspace)
        .stream()
        .filter(column -> column.text("kind").equals("partition_key"))
        .sorted(Comparator.comparingLong(column -> column.count("position")))
        .collect(
            Collectors.groupingBy(
                column -> column.text("table_name"),
                TreeMap::new,
                Collectors.mapping(column -> column.text("column_name"), Collectors.toList())));
  }

  private Map<String, List<Row>> ofTables(String view, String column) {
    return cluster.askEach(
        "select table_name, %s from system_views.%s where keyspace_name = ? allow filtering"
            .formatted(column, view),
        keyspace);
  }

  private static Map<String, Long> sums(Map<String, List<Row>> nodes, String column) {
    return nodes.values().stream()
        .flatMap(List::stream)
        .collect(
            Collectors.groupingBy(
                row -> row.text("table_name"), Collectors.summingLong(row -> row.count(column))));
  }

  /** Only its coordinator counts a request, so the sum of all nodes has each once. */
  @Override
  public Snapshot counters() {
    Map<String, Counters> tables = new TreeMap<>();
    List<Set<String>> answering = new ArrayList<>();
    for (String kind : List.of("read", "scan", "write")) {
      Map<String, List<Row>> nodes = ofTables("coordinator_%s_latency".formatted(kind), "count");
      answering.add(new TreeSet<>(nodes.keySet()));
      sums(nodes, "count")
          .forEach((table, count) ->
              tables.merge(
                  table,
                  new Counters(count, 0, kind.equals("write") ? count : 0, 0),
                  Counters::plus));
    }
    // Sums of other nodes cannot be compared. The nodes have no common clock.
    return new Snapshot(
        System.currentTimeMillis() / 1e3, answering.toString(), null, false, tables);
  }

  @Override
  public List<Finding> findings() {
    return checks().findings();
  }

  private CassandraChecks checks() {
    return new CassandraChecks(cluster, keyspace, Keyspace.read(cluster, keyspace));
  }

  @Override
  public Redundancy redundancy() {
    return checks().redundancy();
  }

  @Override
  public SyncTimer syncTimer() {
    return new SyncTimer.Off("Cassandra exposes commit log timings only through JMX");
  }

  @Override
  public double roundTripMillis() {
    return cluster.roundTripMillis();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
