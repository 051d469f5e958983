package dev.synod.spring.idempotency;

import dev.synod.patterns.idempotency.FailureClassifier;
import dev.synod.patterns.idempotency.FailureClassifier.Meaning;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyOptions;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.spring.PropertyCheck;
import dev.synod.spring.store.DurabilityPolicy;
import dev.synod.spring.store.StoreAutoConfiguration;
import dev.synod.spring.store.TransactionalStore;
import java.time.InstantSource;
import javax.sql.DataSource;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Auto-configuration for the {@code Idempotency} bean and for {@link Idempotent} methods. */
@AutoConfiguration(
    after = StoreAutoConfiguration.class,
    afterName = {
      "org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration",
      "org.springframework.boot.autoconfigure.web.servlet.WebMvcAutoConfiguration"
    })
@EnableConfigurationProperties(IdempotencyProperties.class)
public final class IdempotencyAutoConfiguration {

  private static final String SECURITY = "org.springframework.security.";
  private static final String CALLER =
      "org.springframework.web.method.support.InvocableHandlerMethod";

  /**
   * An exception of an endpoint does not show whether it had an effect, unless access was denied
   * before.
   */
  @Bean
  @ConditionalOnMissingBean
  FailureClassifier synodFailureClassifier() {
    return failure ->
        failure.getClass().getName().startsWith(SECURITY) && !hasBegun(failure)
            ? Meaning.RETRYABLE
            : Meaning.UNKNOWN;
  }

  /** Whether code of the application ran between the call of the endpoint and the failure. */
  private static boolean hasBegun(Throwable failure) {
    for (StackTraceElement frame : failure.getStackTrace()) {
      String type = frame.getClassName();
      if (type.equals(CALLER)) {
        return false;
      }
      if (!type.matches("(java|jdk|org\\.springframework)\\..*|.*\\$\\$.*")) {
        return true;
      }
    }
    return true;
  }

  @Bean
  @Lazy
  @ConditionalOnMissingBean
  Idempotency synodIdempotency(
      Leases leases, IdempotencyProperties properties, FailureClassifier classifier) {
    return new Idempotency(leases, properties.options(), classifier);
  }

  @Bean
  static PropertyCheck synodIdempotencyCheck(ListableBeanFactory beans) {
    return PropertyCheck.of(
        IdempotencyProperties.class,
        (properties, leases) -> {
          properties.http();
          leases.ifPresent(open -> checkLimits(open, properties.options(), beans));
        });
  }

  /** Transactional methods store their records in the database, whose limits may be higher. */
  private static void checkLimits(
      Leases leases, IdempotencyOptions options, ListableBeanFactory beans) {
    try {
      Idempotency unused = new Idempotency(leases, options, failure -> Meaning.UNKNOWN);
    } catch (IllegalArgumentException beyond) {
      if (leases.store().capabilities().limits().equals(Limits.STANDARD)
          || beans.getBeanNamesForType(TransactionalStore.class, true, false).length == 0) {
        throw beyond;
      }
      checkLimits(Leases.over(new MemoryStore(InstantSource.system())), options, beans);
      LoggerFactory.getLogger(IdempotencyAutoConfiguration.class)
          .warn(
              "Only transactional @Idempotent methods can run, because synod.idempotency.lease or"
                  + " synod.idempotency.retention exceeds a limit of the store: {}",
              beyond.getMessage());
    }
  }

  /** Static and without dependencies, since Spring creates post-processors before other beans. */
  @Bean
  static IdempotentBeans synodIdempotentBeans(ConfigurableApplicationContext context) {
    return new IdempotentBeans(context);
  }

  /** For methods that have their effects in the application's database. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({DataSourceUtils.class, PlatformTransactionManager.class})
  static class Transactions {

    @Bean
    @Lazy
    @ConditionalOnBean(TransactionalStore.class)
    RecordTransactions synodRecordTransactions(
        DataSource database,
        TransactionalStore inDatabase,
        Leases leases,
        IdempotencyProperties properties,
        FailureClassifier classifier,
        ConfigurableListableBeanFactory beans) {
      Leases there =
          new Leases(inDatabase.store(), leases.host(), leases.observer(), leases.options());
      Idempotency idempotency = new Idempotency(there, properties.options(), classifier);
      idempotency.prepareKeys();
      return method ->
          new DatabaseTransactions(
              DeclaredTransaction.of(method, database, beans), idempotency, leases.host());
    }

    @Bean
    @ConditionalOnClass(name = "jakarta.persistence.EntityManager")
    static CommitPoints synodCommitPoints() {
      return new CommitPoints();
    }
  }

  /** For Kafka listeners. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(KafkaListenerEndpointRegistry.class)
  static class Listeners {

    @Bean
    KafkaContainers synodKafkaContainers(
        ObjectProvider<KafkaListenerEndpointRegistry> registries, IdempotentBeans beans) {
      return new KafkaContainers(registries, beans);
    }
  }

  /** For Spring MVC. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(DispatcherServlet.class)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  @ConditionalOnBean(name = "requestMappingHandlerAdapter")
  static class Endpoints {

    @Bean
    IdempotentEndpoints synodIdempotentEndpoints(
        Leases leases,
        IdempotencyProperties properties,
        FailureClassifier classifier,
        IdempotentBeans beans,
        @Qualifier("requestMappingHandlerAdapter") RequestMappingHandlerAdapter usual,
        @Qualifier("handlerExceptionResolver") HandlerExceptionResolver exceptions) {
      return new IdempotentEndpoints(
          recovery ->
              new Idempotency(leases, properties.options().withRecovery(recovery), classifier),
          properties.http(),
          beans,
          usual,
          exceptions);
    }

    @Bean
    BeforeBody synodBeforeBody() {
      return new BeforeBody();
    }

    @Bean
    EndpointChecks synodEndpointChecks(
        ObjectProvider<RequestMappingHandlerMapping> mappings, BeanFactory beans) {
      // A test slice may lack both the application's security and its resolver.
      return new MvcEndpointChecks(
          mappings,
          beans.containsBean("springSecurityFilterChain")
              || beans.containsBean(DurabilityPolicy.TEST_SLICE));
    }
  }
}
