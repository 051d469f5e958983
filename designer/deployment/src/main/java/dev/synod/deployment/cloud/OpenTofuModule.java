package dev.synod.deployment.cloud;

import dev.synod.deployment.runbook.Step;
import dev.synod.deployment.runbook.StepTemplates;
import dev.synod.deployment.template.BuildFile;
import dev.synod.deployment.template.Templates;
import dev.synod.deployment.text.Escape;
import dev.synod.deployment.topology.Cluster;
import dev.synod.design.clouds.Cloud;
import dev.synod.design.clouds.Clouds;
import dev.synod.design.document.RecordCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The files and steps that all modules share. The module of a service adds its own {@code .tf}
 * files, which name resources with {@code local.name} and define {@code local.settings}: the map of
 * shell variables that {@code read_settings} in {@code module.sh} gives to its scripts.
 *
 * @param longestName the provider's limit for {@code local.name}
 * @param problems sentences about values that {@code tofu validate} accepts but the provider
 *     rejects. They make the plan fail, and the runbook lists them.
 */
public record OpenTofuModule(
    Cluster cluster, Provider provider, int longestName, List<String> problems) {

  /** The file with the functions that the scripts run if they get no environment. */
  public static final String NO_ENVIRONMENT = "no-environment.sh";

  /** The limit for the value of a label in Google Cloud. */
  private static final int LONGEST_TAG = 63;

  public OpenTofuModule {
    problems = List.copyOf(problems);
  }

  /** How far the test suite takes a module's templates. The runbook says so. */
  public enum Checked {
    PARSED,
    VALIDATED,
    MOCKED,
    PLANNED,
    PARTLY_APPLIED,
    APPLIED
  }

  /** Returns the module of a cloud's own service. A region of another cloud is a problem. */
  public static OpenTofuModule of(Cluster cluster, Cloud cloud, int longestName) {
    return of(cluster, cloud, longestName, cluster.regions());
  }

  /** Returns the module of a service whose provider chooses all regions but the given ones. */
  public static OpenTofuModule of(
      Cluster cluster, Cloud cloud, int longestName, List<String> regions) {
    return new OpenTofuModule(
        cluster,
        Provider.of(cloud, Hcl.word(cluster.first().region())),
        longestName,
        regions.stream()
            .filter(region ->
                Clouds.regions(cloud).stream().noneMatch(known -> known.id().equals(region)))
            .map(region -> "Synod knows no %s region %s.".formatted(cloud.label(), region))
            .toList());
  }

  /** Returns this module with more problems. */
  public OpenTofuModule with(List<String> more) {
    return new OpenTofuModule(
        cluster, provider, longestName, Stream.concat(problems.stream(), more.stream()).toList());
  }

  /** Returns the value of {@code local.name} in the environment that the runbook uses. */
  public String exampleName() {
    return prefix() + "-production";
  }

  private String prefix() {
    return ResourceNames.prefix(cluster.system(), cluster.name(), longestName);
  }

  /**
   * Returns the shared files, followed by those of the service.
   *
   * @param own the files of the service, with {@code example.tfvars} if it has required variables,
   *     and with its part of {@link #NO_ENVIRONMENT} if the environment is optional
   */
  public List<BuildFile> files(List<BuildFile> own) {
    String system = Escape.host(cluster.system());
    Templates templates =
        Templates.of(OpenTofuModule.class, cluster)
            .with("provider", provider.name())
            .with("source", provider.source())
            .with("constraint", provider.constraint())
            .with("configuration", provider.configuration())
            .with("prefix", prefix())
            .with("system", system.substring(0, Math.min(system.length(), LONGEST_TAG)))
            .with(
                "passwords",
                own.stream().anyMatch(file -> file.text().contains("\"random_password\"")))
            .with("variables", own.stream().anyMatch(file -> file.path().endsWith(".tfvars")))
            .with("no-environment", own.stream().anyMatch(OpenTofuModule::isForNoEnvironment))
            .with("azure", provider.name().equals("azurerm"))
            .with("rejected", !problems.isEmpty())
            .with("problems", problems.stream().map(Hcl::string).toList());
    return Stream.concat(
            Stream.of(
                templates.joined("create.sh", "module/create.sh"),
                templates.joined("module.sh", "module/module.sh"),
                templates.joined("common.tf", "module/common.tf"),
                templates.joined(".gitignore", "module/gitignore")),
            own.stream()
                .map(file ->
                    isForNoEnvironment(file)
                        ? new BuildFile(
                            file.path(), templates.text("module/" + NO_ENVIRONMENT) + file.text())
                        : file))
        .toList();
  }

  private static boolean isForNoEnvironment(BuildFile file) {
    return file.path().endsWith("/" + NO_ENVIRONMENT);
  }

  /**
   * Returns the steps that apply the module.
   *
   * @param variables whether it has required variables
   */
  public List<Step> setUp(Checked checked, boolean variables) {
    StepTemplates templates =
        StepTemplates.of(OpenTofuModule.class, cluster)
            .with("cloud", provider.label())
            .with("problems", problems.stream().map(Escape::markdown).toList());
    List<Step> steps = new ArrayList<>();
    if (!problems.isEmpty()) {
      steps.add(templates.note("unsupported"));
    }
    steps.add(templates.note(RecordCodec.word(checked)));
    if (variables) {
      steps.add(templates.note("variables"));
    }
    steps.add(templates.here("create"));
    return steps;
  }
}
