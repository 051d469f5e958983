package dev.synod.deployment.engine.cosmosdb;

import dev.synod.deployment.cloud.Hcl;
import dev.synod.deployment.cloud.OpenTofuModule;
import dev.synod.deployment.runbook.Runbook;
import dev.synod.deployment.runbook.Step;
import dev.synod.deployment.runbook.StepTemplates;
import dev.synod.deployment.table.StoredClass;
import dev.synod.deployment.template.BuildFile;
import dev.synod.deployment.template.Templates;
import dev.synod.deployment.text.Escape;
import dev.synod.deployment.topology.Cluster;
import dev.synod.design.architecture.Configuration;
import dev.synod.design.architecture.Deployment.Throughput;
import dev.synod.design.architecture.Formatting;
import dev.synod.design.architecture.Recovery;
import dev.synod.design.clouds.Cloud;
import dev.synod.design.clouds.Clouds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The module, the scripts and the runbook of an Azure Cosmos DB account. */
record CosmosdbAccount(Cluster cluster) implements Runbook {

  /** The throughput of a container for which the design orders none. */
  private static final int LEAST = 400;

  /** An account's name has at most 44 characters, including a hash and "-restored". */
  private static final int LONGEST_NAME = 28;

  List<BuildFile> files() {
    List<Map<String, Object>> locations = new ArrayList<>();
    for (String region : cluster.regions()) {
      locations.add(
          Map.of(
              "name", Hcl.word(region), "priority", locations.size(), "zoned", hasZones(region)));
    }
    Templates templates =
        texts()
            .with("level", level())
            .with("led", cluster.isLed())
            .with("locations", locations)
            .with("containers", cluster.classes().stream().map(this::container).toList())
            .with("region", Hcl.word(cluster.first().region()));
    List<BuildFile> files =
        new ArrayList<>(
            templates.files(
                "main.tf",
                "variables.tf",
                "outputs.tf",
                "example.tfvars",
                "restore.sh",
                OpenTofuModule.NO_ENVIRONMENT));
    if (!regionLosses().isEmpty()) {
      files.add(templates.file("take-offline.sh"));
    }
    return module().files(files);
  }

  private OpenTofuModule module() {
    return OpenTofuModule.of(cluster, Cloud.AZURE, LONGEST_NAME);
  }

  private String level() {
    return cluster.configuration() == Configuration.COSMOS_DB_STRONG ? "Strong" : "Session";
  }

  /** Azure rejects zone redundancy in a region without availability zones. */
  private static boolean hasZones(String region) {
    return Clouds.region(region).map(known -> known.zones().size() > 1).orElse(true);
  }

  private Map<String, Object> container(StoredClass stored) {
    return Map.of(
        "name",
        Hcl.string(stored.table().name()),
        "argument",
        Escape.shell(stored.table().name()),
        "throughput",
        throughput(stored));
  }

  private int throughput(StoredClass stored) {
    return cluster.throughput(stored).map(Throughput::ordered).orElse(LEAST);
  }

  /** The SDK reads from the first preferred region, which has to be the one of the prediction. */
  String connection() {
    if (!cluster.isLed() || cluster.regions().size() == 1) {
      return "Connect to the account, with the client's region first in the list of"
          + " preferred regions.";
    }
    String leader =
        ("Connect to the account, with the write region, %s, first in the list of"
                + " preferred regions.")
            .formatted(Escape.markdown(cluster.first().region()));
    return cluster.isReadNearby()
        ? leader
            + " For reads that may be stale, use a second client that prefers the local region."
        : leader;
  }

  @Override
  public List<Step> setUp() {
    return module().setUp(OpenTofuModule.Checked.MOCKED, true);
  }

  /** With Strong, writes wait for every region, so the loss of any of them stops writes. */
  @Override
  public List<RegionLoss> regionLosses() {
    Recovery recovery = cluster.deployment().recovery();
    if (recovery == null || !cluster.isLed()) {
      return List.of();
    }
    boolean synchronous = recovery.rpoSeconds() == 0;
    String text =
        texts()
            .with("rpo", Formatting.span(recovery.rpoSeconds()))
            .with("synchronous", synchronous)
            .text("regional-failover");
    return cluster.regions().stream()
        .limit(synchronous ? Long.MAX_VALUE : 1)
        .map(region -> new RegionLoss(region, List.of(Step.here(text, offline(region))), List.of()))
        .toList();
  }

  private String offline(String region) {
    return "sh %s/take-offline.sh production %s".formatted(cluster.name(), Escape.shell(region));
  }

  @Override
  public List<Step> backUp() {
    return List.of(step().note("back-up"));
  }

  @Override
  public List<Step> restore() {
    return List.of(step().here("restore"));
  }

  @Override
  public List<String> checks() {
    return List.of(
        texts()
            .with("level", level())
            .with("region-count", cluster.regions().size())
            .text("test-account"),
        texts().text("test-concurrent-patch"));
  }

  private Templates texts() {
    return Templates.of(CosmosdbAccount.class, cluster);
  }

  private StepTemplates step() {
    return StepTemplates.of(CosmosdbAccount.class, cluster);
  }
}
