package dev.synod.examples.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.checker.Checker;
import dev.synod.checker.budget.Budget;
import dev.synod.checker.format.HistoryReader;
import dev.synod.checker.format.ReadOptions;
import dev.synod.checker.specification.Counter;
import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Verdict;
import dev.synod.fixtures.EtcdCluster;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example's three processes on three etcd servers, whose leader is killed under load. */
@RequiresTool("etcd")
class EtcdFailoverTest {

  @TempDir private Path directory;

  @Test
  void theStatesAreEqualAndTheHistoryIsLinearizableAfterTheLeaderAndAMemberAreKilled()
      throws Exception {
    try (EtcdCluster etcd = EtcdCluster.start(3)) {
      String ports = etcd.port(0) + "," + etcd.port(1) + "," + etcd.port(2);
      Group group = new Group(new ChildProcesses(), EtcdMember.class, ports, false);
      try {
        group.start();
        group.awaitProgress();

        etcd.kill(etcd.leader());
        group.awaitProgress();
        group.kill("m2");
        group.awaitProgress();
        assertThat(group.restart("m2")).as("the commands in the snapshot of m2").isPositive();
        group.awaitProgress();

        List<String> states = group.finalStates();
        assertThat(states).hasSize(3).containsOnly(states.getFirst());
        assertThat(check(group.end())).isInstanceOf(Verdict.Holds.class);
      } finally {
        group.end();
      }
    }
  }

  private Verdict check(List<String> history) throws IOException {
    Path file = Files.write(directory.resolve("history.jsonl"), history);
    return Checker.of(Consistency.LINEARIZABLE, new Counter(0))
        .check(new HistoryReader(ReadOptions.STANDARD).read(file), Budget.STANDARD);
  }
}
