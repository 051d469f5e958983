package dev.synod.rehearsal.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.engines.files.ConfigurationFile;
import dev.synod.rehearsal.PublishedLag;
import dev.synod.rehearsal.configuration.ClusterConfiguration;
import dev.synod.rehearsal.failover.FaultResult.Outcome;
import dev.synod.testing.Large;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class InjectedLagTest {

  private static String describe(String name, String text, Fault fault, @Nullable PublishedLag lag)
      throws Exception {
    return String.join(
        " ",
        InjectedLag.describe(
            ClusterConfiguration.read(List.of(new ConfigurationFile(name, text)), Map.of(), null),
            List.of(new FaultResult(fault, Outcome.FAILOVER, 30, 100, 0, null, lag))));
  }

  @Test
  void aLagWithinPatronisLimitIsStatedWithWhatALargerOneDoes() throws Exception {
    PublishedLag lag = new PublishedLag(PublishedLag.Status.WITHIN_LIMIT, 1.6, 24_000, 1_048_576);

    assertThat(describe("a.yml", "ttl: 30", Fault.KILL, lag))
        .contains("blocked for 1.6 s", "24,000 bytes behind", "without a leader", "bulk-write");
  }

  @Test
  void faultsThatCutOffEtcdSayThatTheyDoNotTestTheLimit() throws Exception {
    assertThat(describe("a.yml", "ttl: 30", Fault.PARTITION, null))
        .contains("maximum_lag_on_failover was not exercised");
  }

  @Test
  @Large
  void sentinelsLimitOnDisconnectedReplicasIsStatedAsUntested() throws Exception {
    String text = "sentinel monitor m a 1 2\nsentinel down-after-milliseconds m 5000";

    assertThat(describe("sentinel.conf", text, Fault.KILL, null))
        .contains("blocked for 1 s", "more than 50 s", "not exercised");
  }
}
