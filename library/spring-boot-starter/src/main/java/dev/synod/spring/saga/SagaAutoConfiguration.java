package dev.synod.spring.saga;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.Purpose;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.spring.StartRefusedException;
import dev.synod.spring.store.StoreAutoConfiguration;
import dev.synod.spring.store.StoreDescription;
import java.util.List;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** Configures sagas and their recovery. */
@AutoConfiguration(after = StoreAutoConfiguration.class)
@EnableConfigurationProperties(SagaProperties.class)
public final class SagaAutoConfiguration {

  /** Refuses stores that may lose a saga. Lazy, since only applications with sagas need this. */
  @Bean
  @Lazy
  @ConditionalOnMissingBean
  SagaOptions synodSagaOptions(Leases leases, SagaProperties properties) {
    StoreDescription store = new StoreDescription(leases.store());
    if (!store.endsWithProcess() && !Purpose.CORRECTNESS.accepts(leases.store().capabilities())) {
      throw new StartRefusedException(
          "%s may lose an unfinished saga, so that nothing undoes it.".formatted(store),
          "Let the engine force what it writes before it answers, and fail over to no replica that"
              + " lags behind; or keep sagas in the application's database.",
          null);
    }
    return properties.options(store.endsWithProcess());
  }

  @Bean
  @ConditionalOnBean(Sagas.class)
  Recoveries synodRecoveries(List<Sagas<?>> all, SagaProperties properties) {
    return new Recoveries(all, properties.recoverEvery());
  }
}
