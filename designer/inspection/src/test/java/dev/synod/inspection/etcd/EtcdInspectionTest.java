package dev.synod.inspection.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.fixtures.Certificates;
import dev.synod.fixtures.Ports;
import dev.synod.fixtures.Program;
import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Outcome;
import dev.synod.inspection.server.Inspection;
import dev.synod.inspection.server.InspectionException;
import dev.synod.inspection.server.Redundancy;
import dev.synod.inspection.server.Schema;
import dev.synod.inspection.server.Snapshot;
import dev.synod.inspection.server.SyncTimer;
import dev.synod.inspection.server.Urgency;
import dev.synod.inspection.sql.Check;
import dev.synod.inspection.timing.DiskTime;
import dev.synod.inspection.workload.Rates;
import dev.synod.testing.Essential;
import dev.synod.testing.GuideCode;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.MissingNode;

@RequiresTool("etcd")
@Essential
class EtcdInspectionTest {

  @TempDir private Path folder;

  private final List<Program> members = new ArrayList<>();
  private List<Integer> ports = List.of();

  @AfterEach
  void stop() throws IOException {
    for (Program member : members) {
      member.close();
    }
  }

  private void start(int count, String scheme, String options) throws IOException {
    ports = Ports.free(2 * count);
    String cluster =
        IntStream.range(0, count)
            .mapToObj(index -> "m%d=http://127.0.0.1:%d".formatted(index, ports.get(count + index)))
            .collect(Collectors.joining(","));
    for (int index = 0; index < count; index++) {
      String command =
          """
          etcd --name m%1$d --initial-cluster %2$s --logger zap --bcrypt-cost 4
          --listen-client-urls %3$s://127.0.0.1:%4$d --advertise-client-urls %3$s://127.0.0.1:%4$d
          --listen-peer-urls http://127.0.0.1:%5$d --initial-advertise-peer-urls http://127.0.0.1:%5$d
          """
              .formatted(index, cluster, scheme, ports.get(index), ports.get(count + index));
      members.add(Program.start(folder, List.of((command + options).strip().split("\\s+"))));
    }
  }

  private String url(int member) {
    return "etcd://127.0.0.1:" + ports.get(member);
  }

  private void etcdctl(String script) throws IOException {
    Program.runScript(
        folder,
        "export ETCDCTL_COMMAND_TIMEOUT=60s ETCDCTL_ENDPOINTS=127.0.0.1:%d; %s"
            .formatted(ports.getFirst(), script));
  }

  private static Finding finding(List<Finding> findings, Check<?> question) {
    return findings.stream()
        .filter(finding -> finding.cause().equals(question.cause()))
        .findFirst()
        .orElseThrow();
  }

  private Finding await(String url, Check<?> question, Outcome outcome) {
    List<Finding> last = new ArrayList<>();
    members
        .getFirst()
        .await(() -> {
          try (Inspection inspection = EtcdInspection.open(url, "", null)) {
            last.add(finding(inspection.findings(), question));
            assertThat(last.getLast().outcome()).as("%s", last.getLast()).isEqualTo(outcome);
            return true;
          }
        });
    return last.getLast();
  }

  @Test
  @RequiresTool("etcdctl")
  void oneMemberTellsItsLoadAndFillsUp() throws IOException {
    start(1, "http", "--quota-backend-bytes 1000000");
    await(url(0), EtcdChecks.ALARM, Outcome.NONE);
    await(url(0), EtcdChecks.ONE_COPY, Outcome.FOUND);
    await(url(0), EtcdChecks.QUOTA, Outcome.NONE);
    try (Inspection inspection = EtcdInspection.open(url(0), "", null)) {
      Snapshot first = inspection.counters();
      SyncTimer timer = inspection.syncTimer();
      etcdctl("for n in $(seq 20); do etcdctl put k$n v; done; etcdctl get k1; etcdctl get k2");
      etcdctl("etcdctl del k3");
      Snapshot second = inspection.counters();
      Schema schema = inspection.schema();
      double seconds = second.seconds() - first.seconds();

      assertThat(Rates.between(schema, first, second))
          .containsEntry(Snapshot.SERVER, new Rates(2 / seconds, 0, 20 / seconds, 1 / seconds));
      assertThat(schema.tables().getFirst().rows()).isEqualTo(19);
      assertThat(DiskTime.between(timer, inspection.syncTimer()))
          .isInstanceOf(DiskTime.Percentiles.class);
      assertThat(inspection.roundTripMillis()).isPositive();
    }

    String large = "head -c 850000 /dev/zero | etcdctl put large";
    etcdctl(large);
    await(url(0), EtcdChecks.QUOTA, Outcome.FOUND);
    assertThatThrownBy(() -> etcdctl(large)).hasMessageContaining("space exceeded");
    assertThat(await(url(0), EtcdChecks.ALARM, Outcome.FOUND).measured()).isEqualTo("NOSPACE");
  }

  @Test
  void threeMembersSurviveTheLossOfOne() throws IOException {
    start(3, "http", "");
    await(url(0), EtcdChecks.NO_MAJORITY, Outcome.NONE);
    await(url(0), EtcdChecks.ONE_COPY, Outcome.NONE);
    await(url(1), EtcdChecks.ALARM, Outcome.NONE);
    try (Inspection one = EtcdInspection.open(url(0), "", null);
        Inspection other = EtcdInspection.open(url(1), "", null)) {
      assertThat(one.redundancy()).isEqualTo(new Redundancy(3, 2, 2));
      assertThat(one.system()).isEqualTo(other.system()).isNotEmpty();
    }

    members.get(2).close();
    assertThat(await(url(0), EtcdChecks.NO_MAJORITY, Outcome.FOUND).measured())
        .endsWith(" of 3 connected, 2 needed");
    members.get(1).close();
    assertThat(await(url(0), EtcdChecks.NO_LEADER, Outcome.FOUND).urgency()).isEqualTo(Urgency.NOW);
    assertThatThrownBy(() -> EtcdInspection.open(url(1), "", null))
        .hasMessage("cannot connect to the server");
  }

  @Test
  @RequiresTool("etcdctl")
  void aUserWithoutARoleIsEnough() throws IOException {
    start(1, "http", "");
    await(url(0), EtcdChecks.ALARM, Outcome.NONE);
    String user = GuideCode.after("### etcd", "docs/review/running-database.md");
    etcdctl("echo right | %s --interactive=false".formatted(user));
    etcdctl("etcdctl user add root:root; etcdctl auth enable");

    assertThatThrownBy(() -> EtcdInspection.open(url(0), "synod", null))
        .isInstanceOfSatisfying(
            InspectionException.class, failure -> assertThat(failure.isPasswordMissing()).isTrue());
    assertThatThrownBy(() -> EtcdInspection.open(url(0), "synod", "wrong"))
        .hasMessageContaining("authentication failed");
    try (Inspection inspection = EtcdInspection.open(url(0), "synod", "right")) {
      assertThat(finding(inspection.findings(), EtcdChecks.ALARM).outcome())
          .isEqualTo(Outcome.NONE);
    }
  }

  @Test
  @RequiresTool("openssl")
  void bothSidesShowCertificates() throws IOException {
    Certificates.selfSigned(folder, "own");
    Certificates.selfSigned(folder, "other");
    start(1, "https", "--cert-file own.crt --key-file own.key --trusted-ca-file own.crt");
    String url =
        "%1$s?ca=%2$s/own.crt&cert=%2$s/own.crt&key=%2$s/own.key".formatted(url(0), folder);

    await(url, EtcdChecks.ONE_COPY, Outcome.FOUND);

    assertThatThrownBy(() -> EtcdInspection.open(url.replaceFirst("own", "other"), "", null))
        .hasMessageContaining("PKIX");
    assertThatThrownBy(() -> EtcdInspection.open(url.replace(".key", ".crt"), "", null))
        .hasMessageContaining("own.crt: no BEGIN PRIVATE KEY block; expected an unencrypted");
    assertThatThrownBy(() -> EtcdInspection.open(url.replace("?ca=", "?cacert="), "", null))
        .hasMessageStartingWith("unknown URL parameter \"cacert\". Valid parameters:");
  }

  /** These states take a real member long to reach. */
  @Test
  void oldRevisionsAndSlowDisksAreFoundInTheMetrics() {
    List<Finding> bad = recorded(0, 980);
    List<Finding> good = recorded(150_000, 995);

    assertThat(finding(bad, EtcdChecks.NO_COMPACTION).outcome()).isEqualTo(Outcome.FOUND);
    assertThat(finding(bad, EtcdChecks.SLOW_DISK).outcome()).isEqualTo(Outcome.FOUND);
    assertThat(finding(good, EtcdChecks.NO_COMPACTION).outcome()).isEqualTo(Outcome.NONE);
    assertThat(finding(good, EtcdChecks.SLOW_DISK).outcome()).isEqualTo(Outcome.NONE);
    assertThat(finding(good, EtcdChecks.QUOTA).outcome()).isEqualTo(Outcome.UNKNOWN);
    assertThat(finding(good, EtcdChecks.ONE_COPY).outcome()).isEqualTo(Outcome.UNKNOWN);
  }

  private static List<Finding> recorded(int compacted, int fast) {
    Metrics metrics =
        Metrics.of(
            """
            etcd_debugging_mvcc_current_revision 2e+05
            etcd_debugging_mvcc_compact_revision %d
            etcd_disk_wal_fsync_duration_seconds_bucket{le="0.008"} %d
            etcd_disk_wal_fsync_duration_seconds_bucket{le="0.016"} 1000
            etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} 1000
            etcd_disk_wal_fsync_duration_seconds_sum 4.5
            etcd_disk_wal_fsync_duration_seconds_count 1000
            """
                .formatted(compacted, fast));

    return new EtcdChecks(metrics, MissingNode::getInstance, MissingNode::getInstance).findings();
  }
}
