package dev.synod.spring.election;

import dev.synod.patterns.election.LeaderElection;
import dev.synod.patterns.election.LeaderWork;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.lease.Leases;
import dev.synod.spring.PropertyCheck;
import dev.synod.spring.store.StoreAutoConfiguration;
import java.util.Map;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** Auto-configuration for leader election. Starts a campaign for each {@code LeaderWork} bean. */
@AutoConfiguration(after = StoreAutoConfiguration.class)
@EnableConfigurationProperties(ElectionProperties.class)
public final class ElectionAutoConfiguration {

  @Bean
  @Lazy
  @ConditionalOnMissingBean
  LeaderElection synodElection(Leases leases, ElectionProperties properties) {
    return election(leases, properties);
  }

  @Bean
  static PropertyCheck synodElectionCheck() {
    return PropertyCheck.of(
        ElectionProperties.class,
        (properties, leases) -> leases.ifPresent(open -> election(open, properties)));
  }

  private static LeaderElection election(Leases leases, ElectionProperties properties) {
    return new LeaderElection(
        leases, properties.name(), JvmHost.processName(), properties.options());
  }

  @Bean
  @ConditionalOnBean(LeaderWork.class)
  Campaigns synodCampaigns(
      Leases leases, ElectionProperties properties, Map<String, LeaderWork> works) {
    return new Campaigns(leases, properties, works);
  }
}
