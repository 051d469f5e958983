package dev.synod.cli.design;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.Synod.Outcome;
import dev.synod.cli.terminal.ExitStatus;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class TopicsCommandTest {

  private static final String LOG =
      """
      system: web
      regions: [us-east-1, us-west-2]
      dataClasses:
        - id: clicks
          key: user
          writes: {us-east-1: 5000}
          events: {consumers: 2, retention: 3d}
          never: [down]
      """;

  private static final String OUTBOX =
      """
      system: shop
      regions: [us-east-1]
      engines: {have: [PostgreSQL, Kafka]}
      dataClasses:
        - {id: orders, reads: 10, writes: 5, events: {consumers: 2, retention: 7d}}
      """;

  @TempDir private Path folder;

  private Outcome design(String requirements, String... options) throws IOException {
    Path file = Files.writeString(folder.resolve("system.yaml"), requirements);
    return Synod.run(
        Stream.concat(
                Stream.of("design", file.toString(), "-o", out("").toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  private static String debezium(String requirements) {
    return requirements.replace("Kafka]", "Kafka, Debezium]");
  }

  private Path out(String name) {
    return folder.resolve("out").resolve(name);
  }

  private static String words(String text) {
    return text.replaceAll("\\s+", " ");
  }

  @Test
  void onlyTheDynamodbTablesWithEventsHaveAStream() throws IOException {
    design(
        """
        system: shop
        regions: [us-east-1]
        dataClasses:
          - {id: orders, engine: DynamoDB, reads: 10, writes: 5, events: {consumers: 1}}
          - {id: carts, engine: DynamoDB, reads: 10, writes: 5}
        """);

    assertThat(out("build/dynamodb/tables.json"))
        .content()
        .containsPattern("\"shop.orders\".*\"stream\": true")
        .containsPattern("\"shop.carts\".*\"stream\": false");
  }

  @Test
  void theSummaryStatesASlowDelivery() throws IOException {
    Outcome outcome =
        design(
            """
            system: jobs
            regions: [us-east-1]
            dataClasses: [{id: jobs, writes: 0.5, events: {consumers: 1, processingMs: 2min}}]
            """);

    // At half load, 1% of the waits of an M/M/1 queue exceed 2 ln 50 = 7.82 service times.
    assertThat(words(outcome.out())).contains("takes an estimated 940 s at p99");
  }

  @Test
  void aDesignOfTopicsAloneHasEveryOutput() throws IOException {
    Outcome outcome = design(LOG);

    assertThat(outcome.status()).isZero();
    assertThat(words(outcome.out()))
        .contains(
            "Kafka topic with 54 partitions",
            "A new cluster of 3 brokers",
            "mirrored to",
            "2.9 MB/s in")
        .doesNotContain("--prove", "synod rehearse", "Delivery to a consumer");
    assertThat(out("report.html")).content().contains("Kafka topic web.clicks", "Kafka team");
    assertThat(out("decision.md"))
        .content()
        .contains("| web.clicks | Kafka topic", "| region | web.clicks | RPO", "(an estimate)");
    assertThat(out("zones.svg")).content().contains("broker", "MirrorMaker 2");
    assertThat(out("build/README.md")).content().contains("kafka/README.md", "kafka team");
    assertThat(out("build/kafka/web.clicks/topic.properties"))
        .content()
        .contains("retention.ms=259200000", "replication.factor=3", "min.insync.replicas=2");
    assertThat(out("design.yaml")).content().contains("kafka/web.clicks/mirror.properties");
    assertThat(out("build/kafka/web.clicks/mirror.properties"))
        .content()
        .contains("refresh.groups.interval.seconds=30", "sync.group.offsets.interval.seconds=10");
    assertThat(words(design(LOG, "--explain", "clicks").out())).contains("needs no database");
  }

  @Test
  void aRequirementThatATopicMissesIsNotASuccess() throws IOException {
    Outcome outcome = design(LOG.replace("[down]", "[lost]"));

    assertThat(words(outcome.out())).contains("The topic does not cover `never: [lost]`");
    assertThat(outcome.status()).isEqualTo(ExitStatus.UNKNOWN);
  }

  @Test
  void topicsAloneAreNeverReportedAsProved() throws IOException {
    Outcome designed = design(LOG, "--prove");
    Outcome proved = Synod.run("prove", out("design.yaml").toString());

    assertThat(designed.status()).isEqualTo(ExitStatus.UNKNOWN);
    assertThat(words(designed.out())).contains("does not cover the Kafka topic web.clicks");
    assertThat(proved.status()).isEqualTo(ExitStatus.BAD_INPUT);
    assertThat(words(proved.err())).contains("does not cover the Kafka topic web.clicks");
  }

  @Test
  void theSimulationOfADatabaseSaysThatItLeavesOutTheTopic() throws IOException {
    Outcome outcome = design(OUTBOX, "--prove", "--seeds", "1", "--explain", "all");

    assertThat(outcome.status()).isIn(ExitStatus.DONE, ExitStatus.UNKNOWN);
    assertThat(words(outcome.out()))
        .contains("transactional outbox", "does not cover the Kafka topic shop.orders");
    assertThat(out("build/README.md")).content().contains("kafka/README.md");
  }

  @Test
  void theSummarySaysWhereARelayCanSkipEvents() throws IOException {
    String patroni = OUTBOX.replace("reads: 10", "never: [lost, down], reads: 10");

    assertThat(words(design(patroni + "platform: machines\n", "--explain", "all").out()))
        .contains("patroni", "transactional outbox (Synod's")
        .doesNotContain("can skip");
    assertThat(words(design(debezium(patroni) + "platform: machines\n").out()))
        .contains(
            "Warning: After a database failover",
            "can skip the first events",
            "resets the relay within a day");
    assertThat(out("build/README.md")).content().contains("Patroni");
    assertThat(words(design(debezium(OUTBOX) + "platform: managed\n", "--explain", "all").out()))
        .contains("Amazon RDS", "transactional outbox")
        .doesNotContain("can skip");
  }

  @Test
  void aChangedRetentionIsReported() throws IOException {
    design(LOG);

    assertThat(words(design(LOG.replace("3d", "4d")).out()))
        .contains("retention 3 days → retention 4 days");
  }
}
