package dev.synod.spring.lock;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.lock.Purpose;
import dev.synod.spring.store.DurabilityPolicy;
import dev.synod.spring.store.LockSnapshots;
import dev.synod.spring.store.StoreAutoConfiguration;
import dev.synod.spring.store.StoreDescription;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * Auto-configuration for distributed locks. The store's guarantees are checked only if the
 * application uses locks.
 */
@AutoConfiguration(after = StoreAutoConfiguration.class)
@EnableConfigurationProperties(LockProperties.class)
public final class LockAutoConfiguration {

  @Bean
  @Lazy
  @ConditionalOnMissingBean
  DistributedLock synodLock(
      Leases leases, LockProperties properties, LockSnapshots snapshots, DurabilityPolicy policy) {
    // The locks in a store in memory are lost only together with all their holders.
    boolean local = new StoreDescription(leases.store()).endsWithProcess();
    Purpose purpose = local ? Purpose.EFFICIENCY : properties.purpose();
    boolean checked = properties.checkSnapshot() && purpose != Purpose.EFFICIENCY;
    Leases used = checked ? snapshots.checking(leases) : leases;
    policy.govern(used.store(), leases.store());
    return new DistributedLock(used, purpose);
  }
}
