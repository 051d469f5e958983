package dev.synod.deployment;

import dev.synod.deployment.Cluster.StoredClass;
import dev.synod.design.architecture.Deployment.Throughput;
import dev.synod.design.requirements.DataClass.Operation;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Amazon DynamoDB, in one Region or as global tables. */
record Dynamodb(Cluster cluster) implements EngineFiles, Runbook {

  /** What a new table takes in a second, and all that AWS allows it unless it is asked for more. */
  private static final int FIRST_READS = 12_000;

  private static final int FIRST_WRITES = 4_000;
  private static final int QUOTA = 40_000;

  @Override
  public boolean isManaged() {
    return true;
  }

  @Override
  public List<BuildFile> files() {
    return new Templates(cluster, "dynamodb")
        .with("system", Escape.host(cluster.system()))
        .with("region", home())
        .with("regions", regions())
        .with("replicas", replicas())
        .with("calls", calls())
        .with("tables", names())
        .files("tables.sh", "back-up.sh", "restore.sh", "policy.json");
  }

  private DynamodbTables tables() {
    return new DynamodbTables(cluster.system(), cluster.classes());
  }

  /** Global tables have no transactions over Regions. */
  private boolean hasTransactions() {
    return cluster.regions().size() == 1;
  }

  private boolean isStrong() {
    return cluster.engine().contains("strong");
  }

  // ---- scripts

  /** The commands of {@code tables.sh} that make each table. */
  private String calls() {
    StringBuilder calls = new StringBuilder();
    for (StoredClass stored : cluster.classes()) {
      String load = cluster.throughput(stored).map(Dynamodb::warm).orElse("");
      tables()
          .all(stored.table(), hasTransactions())
          .forEach((table, key) ->
              calls.append(
                  "table %s %s%s\n".formatted(Escape.shell(table), Escape.shell(key), load)));
      if (stored.table().expirySeconds() != null) {
        calls.append(
            """
            aws dynamodb update-time-to-live --region %s --table-name %s \\
              --time-to-live-specification Enabled=true,AttributeName=%s \\
              --query TimeToLiveSpecification.Enabled
            """
                .formatted(
                    home(), Escape.shell(tables().name(stored.table())), DynamodbCalls.EXPIRES));
      }
    }
    return calls.toString();
  }

  private String home() {
    return Escape.shell(cluster.first().region());
  }

  private String regions() {
    return cluster.regions().stream().map(Escape::shell).collect(Collectors.joining(" "));
  }

  /** Strong replicas are made all at once, others one after the other. */
  private String replicas() {
    List<String> others =
        cluster.regions().stream()
            .skip(1)
            .map(other -> "{\"Create\": {\"RegionName\": \"%s\"}}".formatted(Escape.line(other)))
            .toList();
    List<String> updates =
        isStrong() && !others.isEmpty() ? List.of(String.join(", ", others)) : others;
    return updates.stream()
        .map(update ->
            """
              aws dynamodb update-table --region %s --table-name "$name" \\
                --replica-updates %s%s \\
                --query TableDescription.TableStatus
              aws dynamodb wait table-exists --region %1$s --table-name "$name"
            """
                .formatted(
                    home(),
                    Escape.shell("[" + update + "]"),
                    isStrong() ? " \\\n    --multi-region-consistency STRONG" : ""))
        .collect(Collectors.joining());
  }

  /** A new table is throttled at first, unless it is made for its load. */
  private static String warm(Throughput load) {
    return load.reads() <= FIRST_READS && load.writes() <= FIRST_WRITES
        ? ""
        : " \\\n  --warm-throughput ReadUnitsPerSecond=%.0f,WriteUnitsPerSecond=%.0f"
            .formatted(
                Math.max(FIRST_READS, Math.ceil(load.reads())),
                Math.max(FIRST_WRITES, Math.ceil(load.writes())));
  }

  private String names() {
    return cluster.classes().stream()
        .flatMap(stored -> tables().all(stored.table(), hasTransactions()).keySet().stream())
        .map(Escape::shell)
        .collect(Collectors.joining(" "));
  }

  // ---- operations

  @Override
  public List<String> connections() {
    return List.of(
        """
        DynamoDB in the client's own Region, or `%s`. The statements are requests of its API, as \
        JSON. In a value, such as `{"S": ":name"}`, the service puts its own in the place of \
        `:name`, and computes sums.\
        """
            .formatted(Escape.line(cluster.first().region())),
        """
        Where there are two requests, send the second after the first. `:old_name` is an \
        attribute of the item that the first returned: empty or 0 if there is none. Leave out a \
        `Delete` whose key is empty then, or is that of a `Put` beside it. After \
        TransactionCanceledException with TransactionConflict, begin again.\
        """);
  }

  @Override
  public Call call(StoredClass stored, Operation operation) {
    return new DynamodbCalls(tables(), hasTransactions())
        .of(stored.table(), operation, stored.readsNearby(operation));
  }

  @Override
  public String expiry() {
    return "`:expires` is that time, in seconds since 1970. DynamoDB deletes them some hours or"
        + " days later; until then, clients take those for gone whose time is over.";
  }

  @Override
  public @Nullable String keeps(Table table, TableConstraint constraint) {
    String operations = constraint.operations();
    return switch (constraint) {
      case TableConstraint.Bound bound -> "the condition of " + operations;
      case TableConstraint.Transition transition ->
          "the condition of %s on the state".formatted(operations);
      case TableConstraint.Unique unique when table.isOfKey(unique) ->
          "the key, which %s creates only if it is not there".formatted(operations);
      case TableConstraint.Unique unique ->
          together("a table that has it as its key", tables().name(table, unique), operations);
      case TableConstraint.Sequence sequence ->
          together("a table that counts", tables().name(table, sequence), operations);
      case TableConstraint.Reference reference -> {
        Table target = tables().target(reference);
        yield target == null
            ? null
            : together(
                "the other item, which nobody may delete", tables().name(target), operations);
      }
      case TableConstraint.Sum sum ->
          hasTransactions()
              ? "one TransactWriteItems that changes both %s and what it is the sum of"
                  .formatted(Escape.code(sum.column()))
              : null;
      case TableConstraint.InWords inWords -> null;
    };
  }

  private @Nullable String together(String what, String table, String operations) {
    return hasTransactions()
        ? "%s (`%s`), in the transaction of %s".formatted(what, table, operations)
        : null;
  }

  // ---- steps

  @Override
  public List<Step> setUp() {
    boolean large =
        cluster.classes().stream()
            .flatMap(stored -> cluster.throughput(stored).stream())
            .anyMatch(load -> Math.max(load.reads(), load.writes()) > QUOTA);
    return List.of(
        Step.script(
            cluster,
            "With Amazon's program `aws`, and an account that may make tables, make them%s."
                .formatted(
                    large
                        ? ". First ask AWS for a higher quota: a table may take 40,000 units a"
                            + " second, and this load needs more"
                        : ""),
            "tables.sh"),
        Step.note(
            "Give the service a role with the policy `%s/policy.json`, and nobody else."
                .formatted(cluster.name())));
  }

  @Override
  public List<Step> backUp() {
    return List.of(
        Step.script(
            cluster,
            "DynamoDB keeps each second of the last 35 days. Make a backup that it keeps longer,"
                + " once a month and before each large change.",
            "back-up.sh"));
  }

  @Override
  public List<Step> restore() {
    return List.of(
        Step.script(
            cluster,
            "Make tables with the data of an earlier time, beside the others. Copy from them what"
                + " was lost, or let the service use them.",
            "restore.sh"));
  }

  /** The store refuses a global table. */
  @Override
  public @Nullable Store store() {
    return cluster.regions().size() > 1
        ? null
        : new Store("DynamodbStore", "synod-store-dynamodb", false);
  }

  @Override
  public List<String> checks() {
    return List.of(
        "`aws dynamodb describe-table` says ACTIVE for each table"
            + (cluster.regions().size() > 1
                ? ", with its replicas, and MultiRegionConsistency %s."
                    .formatted(isStrong() ? "STRONG" : "EVENTUAL")
                : "."),
        "Send one conditional change twice at the same time: one of them gets"
            + " ConditionalCheckFailedException.");
  }
}
