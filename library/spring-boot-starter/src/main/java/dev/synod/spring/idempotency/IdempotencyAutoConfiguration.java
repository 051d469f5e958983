package dev.synod.spring.idempotency;

import dev.synod.patterns.idempotency.FailureClassifier;
import dev.synod.patterns.idempotency.FailureClassifier.Meaning;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.lease.Leases;
import dev.synod.spring.store.StoreAutoConfiguration;
import dev.synod.spring.store.TransactionalStore;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Configures idempotency, and endpoints with the annotation {@link Idempotent}. */
@AutoConfiguration(
    after = StoreAutoConfiguration.class,
    afterName = {
      "org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration",
      "org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration"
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

  /** For methods that have their effects in the database of the store. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({DataSourceUtils.class, PlatformTransactionManager.class})
  @ConditionalOnSingleCandidate(PlatformTransactionManager.class)
  static class Transactions {

    @Bean
    @Lazy
    @ConditionalOnBean(TransactionalStore.class)
    EndpointTransactions synodEndpointTransactions(
        PlatformTransactionManager transactions,
        DataSource database,
        TransactionalStore inDatabase,
        Leases leases,
        IdempotencyProperties properties,
        FailureClassifier classifier) {
      Leases there =
          new Leases(inDatabase.store(), leases.host(), leases.observer(), leases.options());
      return new EndpointTransactions(
          transactions, database, new Idempotency(there, properties.options(), classifier));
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
        ObjectProvider<EndpointTransactions> transactions,
        @Qualifier("requestMappingHandlerAdapter") RequestMappingHandlerAdapter usual,
        @Qualifier("handlerExceptionResolver") HandlerExceptionResolver exceptions) {
      return new IdempotentEndpoints(
          recovery ->
              new Idempotency(leases, properties.options().recovering(recovery), classifier),
          properties.http(),
          transactions::getObject,
          usual,
          exceptions);
    }

    @Bean
    IdempotentMethods synodIdempotentMethods(
        ObjectProvider<EndpointTransactions> transactions,
        ObjectProvider<RequestMappingHandlerMapping> mappings) {
      return new IdempotentMethods(mappings.stream().toList(), transactions);
    }
  }
}
