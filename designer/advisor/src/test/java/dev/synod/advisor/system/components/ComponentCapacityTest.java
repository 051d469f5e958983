package dev.synod.advisor.system.components;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.design.architecture.Design;
import dev.synod.testing.Large;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A part that cannot carry its load is not called feasible. */
@Large
class ComponentCapacityTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SQS | engine: SQS, expiresAfter: 60d, events: {consumers: 1} | insert, rate: 10 |"
            + " retention",
        "RabbitMQ | events: {consumers: 1, processingMs: 60000} | write, rate: 2k | queues",
        "OpenSearch | engine: OpenSearch | write, rate: 0.01, sizeBytes: 300MB | a document",
        "S3 | durability: {rpoSeconds: {region: 900}} | write, rate: 99, sizeBytes: 9MB |"
            + " replication"
      })
  void anExceededLimitIsNamed(String engine, String keys, String operation, String limit)
      throws Exception {
    Design design =
        SmallSystems.design(
            "PostgreSQL, " + engine,
            "regions: [us-east-1, us-west-2]\ndataClasses: [{id: d, %s, ops: [{id: o, kind: %s}]}]"
                .formatted(keys, operation));

    assertThat(design.unmet())
        .anySatisfy(each -> assertThat(each.explanation()).contains(limit, "but accepts"));
  }

  @ParameterizedTest
  @CsvSource({"10, 20k, 1 shard with 9 replicas", "50k, 30, 10 shards with 1 replica"})
  void aBusyIndexHasEnoughCopiesToUseItsNodes(String writes, String searches, String layout)
      throws Exception {
    Design design =
        SmallSystems.design(
            "OpenSearch",
            """
            dataClasses:
              - id: documents
                engine: OpenSearch
                storageGb: 10
                ops: [{id: put, kind: write, rate: %s}, {id: find, kind: search, rate: %s}]
            """
                .formatted(writes, searches));

    assertThat(SmallSystems.onlyComponent(design).summary().design())
        .contains("12 nodes of 32 vCPUs", layout);
  }
}
