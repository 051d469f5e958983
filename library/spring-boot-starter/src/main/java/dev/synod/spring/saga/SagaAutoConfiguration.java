package dev.synod.spring.saga;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.Purpose;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.store.Capabilities;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.spring.StartRefusedException;
import dev.synod.spring.store.StepTables;
import dev.synod.spring.store.StoreAutoConfiguration;
import dev.synod.spring.store.StoreDescription;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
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

  private static final Logger LOG = LoggerFactory.getLogger(SagaAutoConfiguration.class);

  private static final String FOR_REPLICAS =
      "If the replica only serves reads and is never promoted, or if you accept this risk, set"
          + " synod.saga.accept-data-loss=true. Otherwise make replication synchronous.";
  private static final String FOR_CRASHES =
      "Make the engine flush each commit to disk (fsync), or move the store to an engine that does."
          + " To accept this risk, set synod.saga.accept-data-loss=true.";

  /** Rejects stores that may lose a saga. Lazy, since only applications with sagas need this. */
  @Bean
  @Lazy
  @ConditionalOnMissingBean
  SagaOptions synodSagaOptions(Leases leases, SagaProperties properties) {
    StoreDescription store = new StoreDescription(leases.store());
    Capabilities capabilities = leases.store().capabilities();
    boolean risky = !store.endsWithProcess() && !Purpose.CORRECTNESS.accepts(capabilities);
    if (risky) {
      boolean replica = capabilities.durability() == Durability.POWER_LOSS;
      String risk =
          "%s may lose an unfinished saga %s. Its steps would be neither completed nor compensated."
              .formatted(store, replica ? "if an asynchronous replica is promoted" : "in a crash");
      if (!properties.acceptDataLoss()) {
        throw new StartRefusedException(risk, replica ? FOR_REPLICAS : FOR_CRASHES, null);
      }
      LOG.warn("{} Continuing because synod.saga.accept-data-loss=true.", risk);
    }
    return properties.options(risky || store.endsWithProcess());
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
