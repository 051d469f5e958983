package dev.synod.cli.design;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A design for {@code platform: kubernetes} with one data class. */
record KubernetesDesign(Path directory, Synod.Outcome outcome) {

  static final String REGION = "regions: [eu-west-1]";

  static KubernetesDesign of(Path parent, String settings, String dataClass) throws IOException {
    Path directory = Files.createTempDirectory(parent, "design");
    Path file =
        Files.writeString(
            directory.resolve("shop.yaml"),
            """
            system: shop
            platform: kubernetes
            %s
            dataClasses:
              - {id: orders, %s,
                 ops: [{id: get, kind: read, rate: 200}, {id: put, kind: write, rate: 20}]}
            """
                .formatted(settings, dataClass));
    return new KubernetesDesign(
        directory, Synod.run("design", file.toString(), "-o", directory.resolve("out").toString()));
  }

  Path out() {
    return directory.resolve("out");
  }

  Path file(String name) throws IOException {
    assertThat(outcome.status()).as("%s", outcome).isZero();
    try (Stream<Path> files = Files.walk(out().resolve("build"))) {
      return files.filter(file -> file.endsWith(name)).findFirst().orElseThrow();
    }
  }

  String manifest() throws IOException {
    return Files.readString(file("cluster.yaml"));
  }

  Synod.Outcome review() throws IOException {
    return Synod.run(
        "review",
        file("cluster.yaml").toString(),
        "--requirements",
        directory.resolve("shop.yaml").toString());
  }
}
