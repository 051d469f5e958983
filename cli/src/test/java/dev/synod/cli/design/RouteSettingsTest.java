package dev.synod.cli.design;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.Synod.Outcome;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class RouteSettingsTest {

  @TempDir private Path directory;

  @Test
  void noRouteGivesARequestTheSettingsOfAnotherEndpoint() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("requirements.yaml"),
            """
            system: shop
            regions: [eu-central-1]
            services:
              - id: web
                endpoints:
                  - {id: view, route: "/do/{a}", rate: 1, calls: [pay.sum, find.all, tax.get]}
                  - {id: buy, route: "/do/{b}", rate: 1, calls: [pay.charge, find.save]}
              - id: pay
                external: true
                endpoints:
                  - {id: sum, route: POST /graphql, latencyMs: {p50: 3, p99: 9}, idempotent: yes}
                  - {id: charge, route: POST /graphql, latencyMs: {p50: 900, p99: 4000}}
              - id: find
                external: true
                endpoints:
                  - {id: all, route: POST /search, latencyMs: {p50: 3, p99: 9}, idempotent: yes}
                  - {id: save, latencyMs: {p50: 3, p99: 9}}
              - id: tax
                external: true
                endpoints: [{id: get, route: GET /rates, latencyMs: {p50: 3, p99: 9}}]
            """);

    Outcome outcome = Synod.run("design", file.toString(), "-o", directory.toString() + "/out");

    Path service = directory.resolve("out/build/services/web");
    assertThat(outcome.status()).as(outcome.toString()).isZero();
    assertThat(service.resolve("application.yaml"))
        .content()
        .contains("GET /rates", "buy: {route: \"/do/{b}\"")
        .doesNotContain("/graphql", "/search", "/do/{a}");
    assertThat(service.resolve("README.md"))
        .content()
        .contains(
            "to(\"pay\", \"charge\")",
            "to(\"find\", \"all\")",
            "to(\"tax\")",
            "The routes of `pay`, `find` are",
            "`buy`, `view` share a route");
  }
}
