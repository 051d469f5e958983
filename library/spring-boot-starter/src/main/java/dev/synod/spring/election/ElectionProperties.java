package dev.synod.spring.election;

import dev.synod.patterns.election.ElectionOptions;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for leader election.
 *
 * @param name Name of the election that the LeaderElection bean takes part in.
 * @param lease Duration of the leader's lease. After the leader crashes, no other instance is
 *     elected until the lease expires.
 * @param scanPeriod Maximum interval between a candidate's checks for a leader.
 */
@ConfigurationProperties(prefix = "synod.election")
public record ElectionProperties(
    @DefaultValue("leader") String name,
    @DefaultValue("15s") Duration lease,
    @DefaultValue("2s") Duration scanPeriod) {

  ElectionOptions options() {
    return new ElectionOptions(lease, scanPeriod, ElectionOptions.DEFAULT.retention());
  }
}
