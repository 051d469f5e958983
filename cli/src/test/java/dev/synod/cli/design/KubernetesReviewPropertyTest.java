package dev.synod.cli.design;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.testing.Cases;
import dev.synod.testing.Scaled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The review shares no rules with the advisor, so it checks the manifests independently. */
class KubernetesReviewPropertyTest {

  private static String any(SplittableRandom random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  @Test
  @Scaled
  void generatedManifestsMeetTheirRequirementsAndSabotagedOnesDoNot(@TempDir Path directory)
      throws IOException {
    for (int seed = 0; seed < Cases.of(5, 60); seed++) {
      SplittableRandom random = new SplittableRandom(seed);

      String region =
          any(
              random,
              "{id: us-east-1, zones: [a, b, c, d, f]}",
              "eu-west-1",
              "europe-west1",
              "westeurope");
      String rpo = any(random, "0", "0", "5", "1h");
      String data =
          "durability: {nodeFailures: 1, rpoSeconds: {zone: %s}, rtoSeconds: {zone: %s}}, %s"
              .formatted(
                  rpo,
                  any(random, "60", "300", "8h"),
                  any(
                      random,
                      "storageGb: 400",
                      "staleness: {maxMs: 30s}",
                      "consistency: linearizable"));
      KubernetesDesign design =
          KubernetesDesign.of(
              directory,
              "regions: [%s]\napplication: {instances: %s}"
                  .formatted(region, any(random, "3", "400")),
              data);

      Synod.Outcome review = design.review();
      assertThat(review.status()).as("seed %d: %s", seed, review).isZero();
      assertThat(review.out()).as("seed %d", seed).doesNotContain("unknown result");

      String sabotaged =
          rpo.equals("0")
              ? design.manifest().replace("synchronous_commit: \"on\"", "synchronous_commit: local")
              : design
                  .manifest()
                  .replace(
                      "  primaryUpdateMethod", "  failoverDelay: 30000\n  primaryUpdateMethod");
      Files.writeString(design.file("cluster.yaml"), sabotaged);
      Synod.Outcome control = design.review();
      assertThat(control.status()).as("seed %d: %s", seed, control).isEqualTo(1);
      assertThat(control.out()).contains("Violated requirements");
    }
  }
}
