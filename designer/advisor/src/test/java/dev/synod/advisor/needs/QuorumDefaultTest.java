package dev.synod.advisor.needs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.advisor.Examples;
import dev.synod.core.guarantee.Consistency;
import dev.synod.design.architecture.CallPolicy;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Design.Assumption;
import dev.synod.testing.Large;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuorumDefaultTest {

  private static Design design(String regions, String have, String keys) throws Exception {
    return Examples.decide(
        Examples.read(
            """
            system: chat
            regions: [%s]
            engines: {have: [%s]}
            dataClasses: [{id: messages, key: "channel,time", %s}]
            """
                .formatted(regions, have, keys)));
  }

  private static String notice(Design design) {
    return design.assumptions().stream()
        .filter(each -> each.id().equals("notice.messages.quorums"))
        .map(Assumption::statement)
        .findFirst()
        .orElse("");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "reads: 20k, writes: 20k, storageGb: 10TB, durability: {rpoSeconds: {zone: 0}}",
        "reads: 200, writes: 200, never: [stale, down]",
        "ops: [{id: get, kind: read, rate: 200}, {id: add, kind: insert, rate: 200}]"
      })
  @Large
  void appendsAndOverwritesUseQuorums(String keys) throws Exception {
    Design design = design("us-east-1", "Cassandra", keys);

    ClassDesign messages = design.classes().getFirst();
    assertThat(design.deployments().getFirst().id()).isEqualTo("cassandra");
    assertThat(messages.replication().readQuorum()).isEqualTo(2);
    assertThat(messages.replication().writeQuorum()).isEqualTo(2);
    assertThat(messages.claims()).doesNotContain(Consistency.LINEARIZABLE);
    assertThat(messages.calls()).isNotEmpty().noneMatch(CallPolicy::idempotencyKey);
    assertThat(notice(design))
        .contains("sees every write acknowledged before it.", "later client timestamp wins");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          reads: 200, writes: 200, consistency: linearizable | `consistency: linearizable`
          reads: 200, writes: 200, never: [duplicated]       | `never: [duplicated]`
          reads: 200, writes: 200, never: [lost]             | add `conflict: lww`
          ops: [{id: edit, kind: rmw, rate: 200}]            | read-modify-write
          """)
  @Large
  void lightweightTransactionsComeWithTheirReason(String keys, String reason) throws Exception {
    Design design = design("us-east-1", "Cassandra", keys);

    assertThat(design.deployments().getFirst().id()).isEqualTo("cassandra-transactions");
    assertThat(notice(design)).contains(reason);
  }

  @Test
  @Large
  void inSeveralRegionsTheGuaranteeIsLocal() throws Exception {
    Design design =
        design(
            "us-east-1, eu-west-1",
            "Cassandra",
            "reads: 200, writes: 200, slo: {write: {p99Ms: 30}}");

    assertThat(design.deployments().getFirst().id()).isEqualTo("cassandra-regions");
    assertThat(notice(design)).contains("acknowledged before it in the same region");
  }

  @Test
  void aPrimaryStaysLinearizableAndTheReasonNamesTheDefault() throws Exception {
    Design design = design("us-east-1", "PostgreSQL, Cassandra", "reads: 20, writes: 20");

    ClassDesign messages = design.classes().getFirst();
    assertThat(design.deployments().getFirst().engine()).isEqualTo("PostgreSQL");
    assertThat(messages.consistency().model()).isEqualTo(Consistency.LINEARIZABLE);
    assertThat(messages.operations().getFirst().reason())
        .contains("by default")
        .doesNotContain("requirements");
    assertThat(notice(design)).isEmpty();
  }
}
