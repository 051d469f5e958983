package dev.synod.spring.call;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.call.CallsBuilder;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.util.Map;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Auto-configuration for {@link CallPolicies}. */
@AutoConfiguration(
    afterName = {
      "org.springframework.boot.micrometer.metrics.autoconfigure"
          + ".CompositeMeterRegistryAutoConfiguration",
      "org.springframework.boot.actuate.autoconfigure.metrics"
          + ".CompositeMeterRegistryAutoConfiguration"
    })
@RegisterReflectionForBinding(CallAutoConfiguration.Further.class)
@EnableConfigurationProperties(CallProperties.class)
public final class CallAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean
  CallPolicies synodCallPolicies(
      CallProperties properties,
      ObjectProvider<MeterRegistry> meters,
      ObjectProvider<ObservationRegistry> observations,
      Environment environment) {
    Map<String, Further> further =
        Binder.get(environment)
            .bind("synod.calls", Bindable.mapOf(String.class, Further.class))
            .orElse(Map.of());
    return CallPolicies.of(
        ServiceSettings.including(further.keySet(), properties),
        (service, calls) -> further.getOrDefault(service, Further.NONE).applyTo(calls),
        meters.getIfUnique(),
        observations.getIfUnique());
  }

  /**
   * Further settings of a service. They are not components of {@link CallProperties.Service}, since
   * programs may call that record's constructor.
   */
  @Internal
  public record Further(
      @DefaultValue("false") boolean inOwnThreads,
      @DefaultValue("false") boolean clientRetriesDisabled) {

    static final Further NONE = new Further(false, false);

    void applyTo(CallsBuilder calls) {
      if (inOwnThreads) {
        calls.inOwnThreads();
      }
      if (clientRetriesDisabled) {
        calls.clientRetriesDisabled();
      }
    }
  }

  /** A class of its own, since an application may lack the client. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(
      name = {
        "org.apache.hc.client5.http.impl.classic.HttpClientBuilder",
        "org.springframework.http.client.HttpComponentsClientHttpRequestFactory",
        "org.springframework.boot.http.client.HttpComponentsClientHttpRequestFactoryBuilder"
      })
  static final class WithApacheClient {

    @Bean
    static ApacheRetryBypass synodApacheRetryBypass() {
      return new ApacheRetryBypass();
    }
  }
}
