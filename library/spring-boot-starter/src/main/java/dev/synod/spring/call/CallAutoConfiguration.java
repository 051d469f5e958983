package dev.synod.spring.call;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Calls to other services by their names. */
@AutoConfiguration(
    afterName =
        "org.springframework.boot.micrometer.metrics.autoconfigure"
            + ".CompositeMeterRegistryAutoConfiguration")
@EnableConfigurationProperties(CallProperties.class)
public final class CallAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean
  CallPolicies synodCallPolicies(
      CallProperties properties,
      ObjectProvider<MeterRegistry> meters,
      ObjectProvider<ObservationRegistry> observations,
      Environment environment) {
    Map<String, Threads> threads =
        Binder.get(environment)
            .bind("synod.calls", Bindable.mapOf(String.class, Threads.class))
            .orElse(Map.of());
    return CallPolicies.of(
        properties.calls(),
        service -> threads.containsKey(service) && threads.get(service).inOwnThreads(),
        meters.getIfUnique(),
        observations.getIfUnique());
  }

  /**
   * A further setting of a service. It is not a component of {@link CallProperties.Service}, since
   * programs may call that record's constructor.
   */
  record Threads(@DefaultValue("false") boolean inOwnThreads) {}
}
