package dev.synod.spring.operation;

import dev.synod.patterns.lease.Leases;
import dev.synod.spring.saga.SagaProperties;
import dev.synod.spring.store.HeldLocks;
import dev.synod.spring.store.StoreAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;

/** The endpoint for operators, if Actuator is there and the settings allow access to it. */
@AutoConfiguration(after = StoreAutoConfiguration.class)
@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
@EnableConfigurationProperties(SagaProperties.class)
public final class OperationAutoConfiguration {

  @Bean
  @ConditionalOnAvailableEndpoint
  @ConditionalOnMissingBean
  OperationsEndpoint synodOperationsEndpoint(
      Leases leases, SagaProperties sagas, HeldLocks held, ApplicationEventPublisher events) {
    return new OperationsEndpoint(new StoreReader(leases, sagas.options(true), held), events);
  }
}
