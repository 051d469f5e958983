package dev.synod.deployment.engine.spanner;

import dev.synod.deployment.cloud.Hcl;
import dev.synod.deployment.cloud.OpenTofuModule;
import dev.synod.deployment.cloud.ResourceNames;
import dev.synod.deployment.database.Dialect;
import dev.synod.deployment.database.Enforcement;
import dev.synod.deployment.database.EngineFiles;
import dev.synod.deployment.runbook.Runbook;
import dev.synod.deployment.runbook.Step;
import dev.synod.deployment.runbook.StepTemplates;
import dev.synod.deployment.sql.SqlCalls;
import dev.synod.deployment.sql.SqlInvariants;
import dev.synod.deployment.sql.SqlSchema;
import dev.synod.deployment.table.StoredClass;
import dev.synod.deployment.table.Table;
import dev.synod.deployment.template.BuildFile;
import dev.synod.deployment.template.Templates;
import dev.synod.deployment.text.Escape;
import dev.synod.deployment.text.Numbers;
import dev.synod.deployment.topology.Cluster;
import dev.synod.deployment.topology.Machine;
import dev.synod.design.architecture.Deployment.Service;
import dev.synod.design.clouds.Cloud;
import dev.synod.design.invariants.TableConstraint;
import dev.synod.design.requirements.DataClass.Operation;
import dev.synod.design.requirements.DataClass.Staleness;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Google Spanner by its PostgreSQL dialect. */
record Spanner(Cluster cluster) implements EngineFiles, Runbook {

  private static final double USUAL_AGE_MS = 15_000;

  /** The smallest instance. */
  private static final int LEAST = 100;

  /** The limit for the display name of an instance, and for the name of a database. */
  private static final int LONGEST_NAME = 30;

  @Override
  public boolean isManaged() {
    return true;
  }

  @Override
  public List<BuildFile> files() {
    Templates templates =
        instance()
            .with("database", database())
            .with("leader", leader())
            .with("counters", counters());
    List<BuildFile> files =
        new ArrayList<>(
            templates.files(
                "main.tf",
                "variables.tf",
                "outputs.tf",
                "example.tfvars",
                "tables.sh",
                "back-up.sh",
                "restore.sh"));
    files.add(
        BuildFile.of(cluster, "schema.sql", SqlSchema.plain(Dialect.SPANNER, cluster).text()));
    files.add(
        templates
            .with("database", cluster.database().replace('-', '_'))
            .with("description", Escape.shell(cluster.system()))
            .file(OpenTofuModule.NO_ENVIRONMENT));
    return module().files(files);
  }

  private OpenTofuModule module() {
    return OpenTofuModule.of(
        cluster, Cloud.GOOGLE_CLOUD, LONGEST_NAME, List.of(cluster.first().region()));
  }

  private String database() {
    return ResourceNames.database(cluster.system(), LONGEST_NAME);
  }

  /** Google has fixed where the copies are; only copies for reads can be added. */
  private Templates instance() {
    Service service = cluster.deployment().service();
    String layout = "regional-" + cluster.first().region();
    List<String> added = List.of();
    int units = LEAST;
    if (service != null) {
      layout = service.layout() == null ? layout : service.layout();
      added = service.added();
      Integer ordered = service.throughput().getFirst().ordered();
      units = ordered == null ? LEAST : ordered;
    }
    boolean one = cluster.regions().size() == 1 + added.size();
    String edition = !one ? "ENTERPRISE_PLUS" : added.isEmpty() ? "STANDARD" : "ENTERPRISE";
    return Templates.of(Spanner.class, cluster)
        .with("layout", Hcl.word(layout))
        .with("custom", !added.isEmpty())
        .with("added", added.stream().map(Hcl::word).toList())
        .with("edition", edition)
        .with("units", units);
  }

  /** Either read-write region of a multi-region instance can lead, and the design chose one. */
  private String leader() {
    return cluster.voters().stream().map(Machine::region).distinct().count() == 1
        ? ""
        : Hcl.word(cluster.first().region());
  }

  /** Inserts the rows of the counters. */
  private List<String> counters() {
    return cluster.classes().stream()
        .map(StoredClass::table)
        .flatMap(table -> table.sequences().stream().map(sequence -> table.counter(sequence)))
        .map(counter ->
            Escape.shell(
                "INSERT INTO %s (\"id\", \"last\") VALUES (1, 0)"
                    .formatted(Dialect.SPANNER.name(counter))))
        .toList();
  }

  // ---- operations

  @Override
  public List<String> connections() {
    return List.of(texts().with("database", database()).text("connection"));
  }

  @Override
  public Call call(StoredClass stored, Operation operation) {
    SqlCalls.Statement statement = new SpannerCalls(stored.table()).of(operation);
    boolean near = stored.readsNearby(operation);
    Staleness staleness = stored.staleness(operation);
    return new Call(
        "sql",
        statement.sql(),
        near
            ? ("on the nearest replica, with `SET spanner.read_only_staleness ="
                    + " 'MAX_STALENESS %sms'`")
                .formatted(Numbers.roundedUp(staleness == null ? USUAL_AGE_MS : staleness.maxMs()))
            : operation.kind().writes() ? "on the leader" : "as a strong read",
        statement.refusal());
  }

  @Override
  public @Nullable String scan(StoredClass stored, Operation operation) {
    return new SqlCalls(Dialect.SPANNER).scan(stored.table(), stored.data());
  }

  @Override
  public Enforcement keeps(Table table, TableConstraint constraint) {
    return SqlInvariants.of(cluster, false, Dialect.SPANNER).keeps(table, constraint);
  }

  // ---- steps

  @Override
  public List<Step> setUp() {
    List<Step> steps = new ArrayList<>(module().setUp(OpenTofuModule.Checked.MOCKED, true));
    steps.add(step().here("tables"));
    return steps;
  }

  @Override
  public List<Step> backUp() {
    return List.of(step().here("back-up"));
  }

  @Override
  public List<Step> restore() {
    return List.of(step().here("restore"));
  }

  @Override
  public List<String> checks() {
    return List.of(
        texts().with("instance", module().exampleName()).text("test-instance"),
        texts().text("test-concurrent-update"));
  }

  private Templates texts() {
    return Templates.of(Spanner.class, cluster);
  }

  private StepTemplates step() {
    return StepTemplates.of(Spanner.class, cluster);
  }
}
