package dev.synod.spring.saga;

import dev.synod.patterns.lease.Claim;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.spring.PropertyCheck;
import dev.synod.spring.StartRefusedException;
import dev.synod.spring.store.StepTables;
import dev.synod.spring.store.StoreAutoConfiguration;
import dev.synod.spring.store.StoreDescription;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.transaction.PlatformTransactionManager;

/** Auto-configuration for sagas, including recovery and graceful shutdown. */
@AutoConfiguration(after = StoreAutoConfiguration.class)
@EnableConfigurationProperties(SagaProperties.class)
public final class SagaAutoConfiguration {

  /** The durability policy decides whether sagas may use a store that outlives the process. */
  @Bean
  @Lazy
  @ConditionalOnMissingBean
  SagaOptions synodSagaOptions(Leases leases, SagaProperties properties) {
    boolean local = new StoreDescription(leases.store()).endsWithProcess();
    return properties.options(local || properties.acceptDataLoss());
  }

  @Bean
  static PropertyCheck synodSagaCheck() {
    return PropertyCheck.of(
        SagaProperties.class,
        (properties, leases) -> {
          PropertyCheck.requirePositive(properties.recoverEvery());
          SagaOptions options = properties.options(true);
          // The lease of a finished saga is its retention.
          for (Duration lease : List.of(options.lease(), options.retention())) {
            leases.ifPresent(open -> open.check(Claim.of("saga", "saga", lease, Duration.ZERO)));
          }
        });
  }

  @Bean
  @ConditionalOnBean(Sagas.class)
  Recoveries synodRecoveries(Map<String, Sagas<?>> beans, SagaProperties properties) {
    Map<String, Sagas<?>> all = new LinkedHashMap<>(beans);
    all.values().removeIf(Sagas::isProducer);
    all.forEach((bean, sagas) ->
        all.forEach((otherBean, other) -> {
          if (sagas.conflictsWith(other)) {
            throw new StartRefusedException(
                "The beans '%s' and '%s' have different steps under the saga name '%s', so one"
                        .formatted(bean, otherBean, sagas.name())
                    + " would return the other's outcome for the same ID.",
                "Give each saga a unique name. For two versions of one saga, pass the old"
                    + " definition to the Sagas constructor in the list of earlier definitions.",
                null);
          }
        }));
    return new Recoveries(List.copyOf(all.values()), properties.recoverEvery());
  }

  @Bean
  @ConditionalOnBean(Sagas.class)
  GracefulShutdown synodSagaShutdown(List<Sagas<?>> all) {
    return new GracefulShutdown(all);
  }

  /** For applications with Spring JDBC. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.jdbc.datasource.DataSourceUtils")
  static class OfJdbc {

    /** Lazy, so that a missing or ambiguous bean fails only the applications that use the guard. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean
    TransactionalStepGuard synodStepGuard(
        PlatformTransactionManager transactions, DataSource database, StepTables tables) {
      tables.require();
      return new TransactionalStepGuard(transactions, database);
    }
  }
}
