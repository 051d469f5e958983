package dev.synod.spring.call;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.spring.PropertyCheck;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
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
@RegisterReflectionForBinding({CallAutoConfiguration.Further.class, KeySettings.class})
@EnableConfigurationProperties(CallProperties.class)
public final class CallAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean
  CallPolicies synodCallPolicies(
      CallProperties properties,
      ObjectProvider<Leases> leases,
      ObjectProvider<MeterRegistry> meters,
      ObjectProvider<ObservationRegistry> observations,
      Environment environment) {
    return policies(
        properties,
        Binder.get(environment),
        () -> leases.getObject().store(),
        meters.getIfUnique(),
        observations.getIfUnique());
  }

  @Bean
  SmartInitializingSingleton synodServiceNameCheck(ObjectProvider<CallPolicies> policies) {
    return () -> policies.ifUnique(CallPolicies::reportAtStartup);
  }

  @Bean
  static PropertyCheck synodCallCheck() {
    return (binder, leases) ->
        policies(
            PropertyCheck.bind(binder, CallProperties.class),
            binder,
            () ->
                leases.map(Leases::store).orElseGet(() -> new MemoryStore(InstantSource.system())),
            null,
            null);
  }

  private static CallPolicies policies(
      CallProperties properties,
      Binder binder,
      Supplier<CoordinationStore> store,
      @Nullable MeterRegistry meters,
      @Nullable ObservationRegistry observations) {
    Map<String, Further> further =
        binder.bind("synod.calls", Bindable.mapOf(String.class, Further.class)).orElse(Map.of());
    Map<String, KeySettings> keys =
        binder
            .bind("synod.calls", Bindable.mapOf(String.class, KeySettings.class))
            .orElse(Map.of());
    Map<String, Dependency> dependencies = new TreeMap<>();
    ServiceSettings.including(
            Stream.concat(further.keySet().stream(), keys.keySet().stream()).toList(), properties)
        .forEach((name, service) ->
            dependencies.put(
                name,
                new Dependency(
                    name,
                    service,
                    further.getOrDefault(name, Further.NONE),
                    keys.get(name),
                    store,
                    meters,
                    observations)));
    return CallPolicies.of(dependencies);
  }

  /**
   * Further settings of a service. They are not components of {@link CallProperties.Service}, since
   * programs may call that record's constructor.
   *
   * @param inOwnThreads Whether attempts run in separate threads, so that a call meets its deadline
   *     even if an attempt ignores interrupts.
   * @param clientRetriesDisabled Whether you have turned off the client's own retries. This only
   *     suppresses the warning about them.
   * @param maxConcurrentCalls Size of the bulkhead, beyond which calls fail at once. With {@code
   *     limited}, the maximum of the adaptive limit. No bulkhead by default.
   * @param rateLimit Maximum rate of the attempts of all instances, such as 100/1m, plus a burst of
   *     half a second's permits, and at least 2. An attempt waits for at most half of the call's
   *     remaining time. Unlimited by default.
   * @param retryOn Failures to retry. With {@code own-failures}, timeouts are not retried.
   * @param idempotent Whether the interceptor may repeat a request that has no idempotency key. By
   *     default, POST and PATCH are not repeated.
   * @param idempotencyKey Whether the interceptor derives a missing Idempotency-Key header. New
   *     code sets the header itself, from {@code keyFor}.
   */
  @Internal
  public record Further(
      @DefaultValue("false") boolean inOwnThreads,
      @DefaultValue("false") boolean clientRetriesDisabled,
      @Nullable Integer maxConcurrentCalls,
      @Nullable String rateLimit,
      @DefaultValue("transient-failures") RetryOn retryOn,
      @Nullable Boolean idempotent,
      @DefaultValue("false") boolean idempotencyKey,
      @DefaultValue Map<String, Endpoint> endpoints) {

    static final Further NONE =
        new Further(false, false, null, null, RetryOn.TRANSIENT_FAILURES, null, false, Map.of());

    /** Creates an instance with all properties. Used for property binding. */
    @ConstructorBinding
    public Further {}

    /** Creates an instance without a rate limit. */
    public Further(
        boolean inOwnThreads,
        boolean clientRetriesDisabled,
        @Nullable Integer maxConcurrentCalls,
        RetryOn retryOn,
        @Nullable Boolean idempotent,
        boolean idempotencyKey,
        Map<String, Endpoint> endpoints) {
      this(
          inOwnThreads,
          clientRetriesDisabled,
          maxConcurrentCalls,
          null,
          retryOn,
          idempotent,
          idempotencyKey,
          endpoints);
    }
  }

  /**
   * The settings of one endpoint of a service. Each is null if that of the service applies.
   *
   * @param route Optional HTTP method and path pattern, such as "POST /charges". It matches the end
   *     of a path, so /search also matches /saved/search unless that has its own route.
   * @param maxConcurrentCalls Size of a bulkhead that replaces that of the service.
   * @param bulkheadOf Name of another endpoint, whose bulkhead this one shares.
   */
  @Internal
  public record Endpoint(
      @Nullable String route,
      @Nullable Integer maxConcurrentCalls,
      @Nullable String bulkheadOf,
      @Nullable Duration timeoutDuration,
      @Nullable Integer maxAttempts,
      @Nullable Duration waitDuration,
      @Nullable Boolean idempotent,
      @Nullable Boolean idempotencyKey) {

    static final Endpoint INHERITED = new Endpoint(null, null, null, null, null, null, null, null);
  }

  /** The failures that are retried. A failure that the service passes on never is. */
  @Internal
  public enum RetryOn {
    /** Any transient failure. */
    TRANSIENT_FAILURES,
    /** A lost connection or a rejection. A timeout may be that of a layer that has retried. */
    OWN_FAILURES
  }

  /** A class of its own, since an application may lack Spring's web module. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.http.client.ClientHttpRequestInterceptor")
  static final class WithHttpClients {

    @Bean
    CallInterceptors synodCallInterceptors(ObjectProvider<CallPolicies> policies) {
      // An application may define several such beans, and must still start.
      return new CallInterceptors(policies.getIfUnique(() -> new CallPolicies(Map.of())));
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

    @Bean
    static ApacheRedirects synodApacheRedirects() {
      return new ApacheRedirects();
    }
  }
}
