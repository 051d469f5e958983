package dev.synod.deployment.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.design.architecture.Connections.Kind;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.design.architecture.Volume;
import dev.synod.design.document.Resources;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The modules for Google Cloud and Azure, which have no emulator. The real providers validate them,
 * and mock providers plan them with the values of {@code example.tfvars}.
 */
@RequiresTool("tofu")
@Essential
class MockedModulesTest {

  @TempDir private Path directory;

  @Test
  void googleModulesAreValidAndRejectWhatBreaksAGuarantee() throws IOException {
    ManagedSample sql =
        ManagedSample.of("cloud-sql-postgresql", "17", "db-custom-2-8192", "europe-west1");
    Map<String, ManagedSample> modules = new TreeMap<>();
    modules.put("single", sql.single());
    modules.put("replicas", sql.plus("europe-west1", Role.READER).promotedIn("europe-west4"));
    modules.put("copied", sql.restoredIn("europe-west4").divided());
    modules.put(
        "mysql",
        ManagedSample.of("cloud-sql-mysql", "8.4", "db-custom-2-8192", "europe-west1")
            .promotedIn("europe-west4")
            .plus("europe-west4", Role.READER));
    modules.put(
        "cache", ManagedSample.of("memorystore", "7.2", "redis-standard-small", "europe-west1"));

    modules.put(
        "spanner",
        ManagedSample.of("spanner-multi-region", "2026", "none", "europe-west1")
            .plus("europe-west4", Role.VOTER)
            .plus("us-central1", Role.READER)
            .service("layout", "eur3")
            .service("added", List.of("us-central1")));

    String rejected =
        plan(
            "google",
            modules,
            Map.of(
                "single", "backup_retention_days = var.broken ? 1 : 7",
                "copied", "backup_location = var.broken ? \"europe-west1\" : \"europe-west4\""));

    assertThat(rejected)
        .contains(
            "requires backups of the last 7 days",
            "requires the backups in europe-west4, to recover from the loss of europe-west1");
  }

  @Test
  void azureModulesAreValidAndRejectWhatBreaksAGuarantee() throws IOException {
    ManagedSample sql =
        ManagedSample.of("azure-postgresql", "17", "Standard_D2ds_v5", "westeurope");
    Map<String, ManagedSample> modules = new TreeMap<>();
    modules.put("single", sql.single());
    modules.put(
        "replicas",
        sql.plus("westeurope", Role.READER)
            .promotedIn("northeurope")
            .pooledBy(Kind.BUILT_IN)
            .divided());
    modules.put(
        "copied", sql.restoredIn("northeurope").on(new Volume("P40", 7_500, 250, true, 5_000, 80)));
    modules.put(
        "mysql",
        ManagedSample.of("azure-mysql", "8.4", "Standard_E2ds_v4", "westeurope")
            .promotedIn("northeurope")
            .on(new Volume(null, 4_800, null, true, 2_400, 20)));
    modules.put("cache", ManagedSample.of("managed-redis", "7.4", "Balanced_B3", "westeurope"));
    modules.put(
        "cosmos",
        ManagedSample.of("cosmos-db-strong", "2025", "none", "westeurope")
            .promotedIn("northeurope"));

    modules.put("weak", modules.get("cosmos"));
    override(
        "weak",
        "azurerm_cosmosdb_account",
        """
        consistency_policy {
            consistency_level = var.broken ? "Eventual" : "Strong"
          }
          geo_location {
            location          = "westeurope"
            failover_priority = 0
          }
          geo_location {
            location          = var.broken ? "eastus" : "northeurope"
            failover_priority = 1
          }\
        """);
    override(
        "cache",
        "azurerm_managed_redis",
        """
        high_availability_enabled = !var.broken
          default_database {
            eviction_policy = var.broken ? "AllKeysLRU" : "NoEviction"
          }\
        """);

    String rejected =
        plan(
            "azurerm",
            modules,
            Map.of(
                "copied", "standby_zone = var.broken ? 1 : 2",
                "cosmos", "backup_retention_days = var.broken ? 1 : 30",
                "weak", "broken = var.broken",
                "cache", "broken = var.broken"));

    assertThat(rejected)
        .contains(
            "requires the standby in another availability zone",
            "Set backup_retention_days to 7 or 30",
            "requires the consistency level Strong, with writes in one region",
            "keeps its data in westeurope, northeurope, and in no other region",
            "requires a replica",
            "requires that no keys are evicted");
  }

  /** Changes the main resource of a module, as a user can with an override file. */
  private void override(String module, String type, String arguments) {
    Workstation workstation = new Workstation(directory);
    workstation.write("modules/%s/broken.tf".formatted(module), "variable \"broken\" {}\n");
    workstation.write(
        "modules/%s/override.tf".formatted(module),
        "resource \"%s\" \"main\" {\n  %s\n}\n".formatted(type, arguments));
  }

  /**
   * Plans the modules in one root, because each start of a provider takes seconds.
   *
   * @param arguments further arguments of some modules, which may depend on {@code var.broken}
   * @return the errors of the plan with {@code var.broken}
   */
  private String plan(
      String provider, Map<String, ManagedSample> modules, Map<String, String> arguments)
      throws IOException {
    Workstation workstation = Workstation.in(directory);
    StringBuilder root = new StringBuilder("variable \"broken\" { default = false }\n");
    modules.forEach((name, sample) -> {
      workstation.write("modules/" + name, sample.files());
      root.append(
          "module \"%s\" {\nsource = \"../modules/%1$s\"\nenvironment = \"test\"\n%s%s\n}\n"
              .formatted(name, sample.text("example.tfvars"), arguments.getOrDefault(name, "")));
    });
    workstation.write("root/main.tf", root.toString());
    workstation.write(
        "root/plan.tftest.hcl", Resources.text(MockedModulesTest.class, provider + ".tftest.hcl"));

    workstation.run("tofu fmt -check -diff -recursive modules").successful();
    workstation.run("for script in modules/*/*.sh; do sh -n $script; done").successful();
    workstation.run("cd root; tofu init; tofu validate").successful();
    String output = workstation.run("cd root; tofu test").output();

    assertThat(output).contains("run \"as_designed\"... pass", "run \"broken\"... fail");
    return output;
  }
}
