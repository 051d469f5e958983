package dev.synod.cli.design;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The review shares no rules with the advisor, so it checks the manifests independently. */
class KubernetesReviewPropertyTest {

  // The seeds take these in turn. The lists have coprime sizes, so 60 seeds try every combination.
  private static final List<String> REGIONS =
      List.of("{id: us-east-1, zones: [a, b, c, d, f]}", "eu-west-1", "europe-west1", "westeurope");
  private static final List<String> RPOS = List.of("0", "5", "0", "1h", "0");
  private static final List<String> OTHERS =
      List.of("storageGb: 400", "staleness: {maxMs: 30s}", "consistency: linearizable");

  private static String any(SplittableRandom random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  @Test
  @Scaled
  @Large
  void generatedManifestsMeetTheirRequirementsAndSabotagedOnesDoNot(@TempDir Path directory)
      throws IOException {
    for (int seed = 0; seed < Cases.of(5, 60); seed++) {
      SplittableRandom random = new SplittableRandom(seed);

      String region = REGIONS.get(seed % REGIONS.size());
      String rpo = RPOS.get(seed % RPOS.size());
      String data =
          "durability: {nodeFailures: 1, rpoSeconds: {zone: %s}, rtoSeconds: {zone: %s}}, %s"
              .formatted(rpo, any(random, "60", "300", "8h"), OTHERS.get(seed % OTHERS.size()));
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
