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

/** The files of a system that has sagas and consumers, but no data class. */
@Large
class SagaAndConsumerFilesTest {

  @TempDir private Path directory;

  @Test
  void theSagaGetsItsClassAndTheConsumerItsProperties() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("requirements.yaml"),
            """
            system: trip
            regions: [eu-central-1]
            transactions:
              - {id: book, isolation: none, atomicity: required, steps: [{to: bank.pay, compensate: refund}, web.send]}
            services:
              - id: web
                endpoints:
                  - {id: send, idempotent: key}
                  - {id: list, route: /list, rate: 1, burst: 5}
                  - {id: run, consumes: {topic: jobs}, rate: 0.0167, ownMs: 2m, calls: [bank.pay]}
              - id: bank
                external: true
                endpoints:
                  - {id: pay, latencyMs: {p50: 300, p99: 1200}, idempotent: key}
                  - {id: refund, latencyMs: {p50: 300, p99: 1200}, idempotent: key}
            """);

    Outcome outcome = Synod.run("design", file.toString(), "-o", directory.toString() + "/out");

    Path build = directory.resolve("out/build");
    assertThat(outcome.status()).as(outcome.toString()).isZero();
    assertThat(build.resolve("README.md")).exists();
    assertThat(build.resolve("java/trip/BookSaga.java"))
        .content()
        .contains("services::undoBankPay", ".pivot(\"web-send\"");
    assertThat(build.resolve("kafka/jobs/consumer.properties"))
        .content()
        .contains("group.id=jobs.web.run", "max.poll.records=1\n");
    assertThat(build.resolve("services/web/application.yaml"))
        .content()
        .contains(
            "listener.concurrency: 2", "\"[max.poll.records]\": \"1\"", "KAFKA_BOOTSTRAP_SERVERS")
        .containsPattern("route: \"/list\", deadline: \\d+ms, limit: 8 }");
  }

  @Test
  void theSummaryHasTheWarningsAndTheProviderThatOnlyASagaCalls() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("requirements.yaml"),
            """
            system: trip
            regions: [eu-central-1]
            transactions:
              - {id: book, isolation: none, atomicity: required, steps: [web.hold, {to: bank.pay, pivot: true}]}
            services:
              - id: web
                endpoints:
                  - {id: hold, rate: 1, idempotent: yes}
                  - {id: view, rate: 1, calls: [{to: bank.hint, optional: true, times: 3}]}
              - id: bank
                external: true
                rateLimit: 3
                endpoints:
                  - {id: pay, latencyMs: {p50: 30, p99: 100}, idempotent: key}
                  - {id: hint, latencyMs: {p50: 30, p99: 100}, idempotent: yes}
            """);

    Outcome outcome =
        Synod.run(
            "design", file.toString(), "--prove", "--explain", "all", "-o", directory + "/out");

    assertThat(outcome.toString().replaceAll("\\s+", " "))
        .contains("are not simulated, because only transactions make them")
        .containsSubsequence("Warning: ", "a separate rate limit", "Caveat: ")
        .containsSubsequence("Warning: ", "is atomic only if", "Caveat: ")
        .containsSubsequence("Caveat: ", "get no timeout, bulkhead or simulated fault");
  }
}
