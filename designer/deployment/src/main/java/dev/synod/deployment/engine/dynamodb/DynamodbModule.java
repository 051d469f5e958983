package dev.synod.deployment.engine.dynamodb;

import dev.synod.deployment.cloud.Hcl;
import dev.synod.deployment.cloud.OpenTofuModule;
import dev.synod.deployment.table.StoredClass;
import dev.synod.deployment.table.Table;
import dev.synod.deployment.template.BuildFile;
import dev.synod.deployment.template.Templates;
import dev.synod.deployment.text.Escape;
import dev.synod.deployment.topology.Cluster;
import dev.synod.design.architecture.Deployment.Provisioned;
import dev.synod.design.architecture.Deployment.Throughput;
import dev.synod.design.clouds.Cloud;
import dev.synod.design.requirements.IdempotencyRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The module that creates the tables, and the scripts that back them up and restore them.
 *
 * @param strong whether replicas in other regions are strongly consistent
 * @param records whether a statement writes idempotency records
 */
record DynamodbModule(Cluster cluster, DynamodbTables tables, boolean strong, boolean records) {

  /** The units per second of a new table. */
  private static final int FIRST_READS = 12_000;

  private static final int FIRST_WRITES = 4_000;

  /** The default quota of a table, in units per second. */
  private static final int QUOTA = 40_000;

  private static final int STRONG_REGIONS = 3;
  private static final int LONGEST_POLICY_NAME = 128;

  /** Of the 255 characters, the environment and the suffixes of restores and backups take 33. */
  private static final Pattern TABLE_NAME = Pattern.compile("[A-Za-z0-9_.-]{1,222}");

  /**
   * @param global whether it has replicas; otherwise each region has a table of its own
   * @param reads units per second
   * @param capacity null if each request is charged
   */
  private record Definition(
      String name,
      DynamodbKey key,
      boolean global,
      boolean expires,
      double reads,
      double writes,
      @Nullable Capacity capacity) {}

  private record Capacity(long reads, long writes) {}

  OpenTofuModule module() {
    List<String> problems = new ArrayList<>();
    if (strong && cluster.regions().size() != STRONG_REGIONS) {
      problems.add("Strongly consistent global tables need replicas in exactly three Regions.");
    }
    definitions().stream()
        .filter(table -> !TABLE_NAME.matcher(table.name()).matches())
        .forEach(table -> problems.add(table.name() + " is not a valid name for a table."));
    return OpenTofuModule.of(cluster, Cloud.AWS, LONGEST_POLICY_NAME).with(problems);
  }

  List<BuildFile> files() {
    return module()
        .files(
            Templates.of(DynamodbModule.class, cluster)
                .with("region", Hcl.word(cluster.first().region()))
                .with("region-list", Hcl.words(cluster.regions()))
                .with(
                    "region-names",
                    String.join(", ", cluster.regions().stream().map(Hcl::word).toList()))
                .with("strong", strong)
                .with("tables", definitions().stream().flatMap(this::entries).toList())
                .with("records", Escape.shell(tables.records()))
                .with("calls", definitions().stream().flatMap(this::arguments).toList())
                .files(
                    "main.tf",
                    "outputs.tf",
                    "tables.json",
                    "tables.sh",
                    "back-up.sh",
                    "restore.sh",
                    OpenTofuModule.NO_ENVIRONMENT));
  }

  boolean exceedsQuota() {
    return definitions().stream()
        .anyMatch(table -> Math.max(table.reads(), table.writes()) > QUOTA);
  }

  private List<Definition> definitions() {
    List<Definition> all = new ArrayList<>();
    for (StoredClass stored : cluster.classes()) {
      double reads = cluster.throughput(stored).map(Throughput::reads).orElse(0.0);
      double writes = cluster.throughput(stored).map(Throughput::writes).orElse(0.0);
      Capacity capacity =
          provisioned(stored)
              .map(units -> new Capacity(units.reads(), units.writes()))
              .orElse(null);
      tables
          .all(stored)
          .forEach((name, key) -> {
            boolean expires =
                stored.table().expirySeconds() != null && name.equals(tables.name(stored.table()));
            all.add(new Definition(name, key, true, expires, reads, writes, capacity));
          });
    }
    if (records) {
      // A record takes two units: in a transaction, or as two writes.
      all.add(
          new Definition(
              tables.records(),
              DynamodbKey.joined(List.of(DynamodbTables.ID)),
              // After a failover, a retry must find its record in the other Region.
              tables.transactions(),
              true,
              0,
              2 * recordRate(),
              recordCapacity()));
    }
    return all;
  }

  private Optional<Provisioned> provisioned(StoredClass stored) {
    return cluster.throughput(stored).map(Throughput::provisioned);
  }

  /** Only retries read a record, so the table gets a tenth as many read units as write units. */
  private @Nullable Capacity recordCapacity() {
    int writes =
        cluster.classes().stream()
            .flatMap(stored -> provisioned(stored).stream())
            .mapToInt(Provisioned::records)
            .sum();
    return writes == 0 ? null : new Capacity(Math.ceilDiv(writes, 10), writes);
  }

  private double recordRate() {
    return cluster.classes().stream()
        .map(StoredClass::data)
        .flatMap(data -> data.ops().stream().filter(op -> IdempotencyRecords.areKept(data, op)))
        .flatMap(operation -> operation.rate().values().stream())
        .mapToDouble(Double::doubleValue)
        .sum();
  }

  /** Returns one entry for a global table, and otherwise one for each region. */
  private Stream<Map<String, Object>> entries(Definition table) {
    List<String> regions = cluster.regions();
    return (table.global() ? regions.subList(0, 1) : regions)
        .stream()
            .map(region ->
                Map.of(
                    "name",
                    Escape.quoted(table.name()),
                    "key",
                    Escape.quoted(table.key().attribute()),
                    "sort",
                    sort(table.key()),
                    "in",
                    Hcl.word(region),
                    "replicas",
                    table.global() ? Hcl.words(regions.subList(1, regions.size())) : "",
                    "expires",
                    table.expires(),
                    "stream",
                    hasTopic(table),
                    "capacity",
                    json(table.capacity()),
                    "warm",
                    json(warm(table))));
  }

  /** Returns the same entries as shell arguments, for {@code each_table}. */
  private Stream<String> arguments(Definition table) {
    List<String> regions = cluster.regions().stream().map(Hcl::word).toList();
    int homes = table.global() ? 1 : regions.size();
    Table.Column sort = table.key().sort();
    return regions.stream()
        .limit(homes)
        .map(region ->
            String.join(
                " ",
                region,
                Escape.shell(table.name()),
                Escape.shell(table.key().attribute()),
                Escape.shell(sort == null ? "" : sort.name()),
                table.key().sortsNumbers() ? "N" : "S",
                String.valueOf(table.expires()),
                Escape.shell(String.join(" ", regions.subList(homes, regions.size()))),
                options(table)));
  }

  private String options(Definition table) {
    Capacity capacity = table.capacity();
    Capacity warm = warm(table);
    return (capacity == null
            ? "--billing-mode PAY_PER_REQUEST"
            : "--provisioned-throughput ReadCapacityUnits=%s,WriteCapacityUnits=%s"
                .formatted(capacity.reads(), capacity.writes()))
        + (warm == null
            ? ""
            : " --warm-throughput ReadUnitsPerSecond=%s,WriteUnitsPerSecond=%s"
                .formatted(warm.reads(), warm.writes()))
        + (hasTopic(table)
            ? " --stream-specification StreamEnabled=true,StreamViewType=NEW_AND_OLD_IMAGES"
            : "");
  }

  /** A connector publishes the events of a data class from the stream of its table. */
  private boolean hasTopic(Definition table) {
    return cluster.classes().stream()
        .anyMatch(
            stored -> stored.topic() != null && tables.name(stored.table()).equals(table.name()));
  }

  private static String sort(DynamodbKey key) {
    Table.Column sort = key.sort();
    return sort == null
        ? "null"
        : "{\"name\": %s, \"type\": \"%s\"}"
            .formatted(Escape.quoted(sort.name()), key.sortsNumbers() ? "N" : "S");
  }

  private static @Nullable Capacity warm(Definition table) {
    return table.capacity() != null
            || (table.reads() <= FIRST_READS && table.writes() <= FIRST_WRITES)
        ? null
        : new Capacity(
            (long) Math.ceil(Math.max(FIRST_READS, table.reads())),
            (long) Math.ceil(Math.max(FIRST_WRITES, table.writes())));
  }

  private static String json(@Nullable Capacity units) {
    return units == null
        ? "null"
        : "{\"reads\": %s, \"writes\": %s}".formatted(units.reads(), units.writes());
  }
}
