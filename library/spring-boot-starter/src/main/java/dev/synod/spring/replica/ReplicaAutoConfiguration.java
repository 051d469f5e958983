package dev.synod.spring.replica;

import dev.synod.micrometer.ReplicaMetrics;
import dev.synod.replicas.ReadReplicas;
import dev.synod.spring.SetupWarnings;
import dev.synod.spring.StartRefusedException;
import jakarta.servlet.DispatcherType;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.NativeDetector;
import org.springframework.core.Ordered;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Auto-configuration for read-only transactions on replicas. */
@AutoConfiguration
@Conditional(ReplicaAutoConfiguration.IfConfigured.class)
@EnableConfigurationProperties(ReplicaProperties.class)
public final class ReplicaAutoConfiguration {

  private static final Logger LOG = LoggerFactory.getLogger(ReplicaAutoConfiguration.class);

  private static final List<String> OPEN_IN_VIEW =
      List.of(
          "org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor",
          "org.springframework.orm.jpa.support.OpenEntityManagerInViewFilter");

  static final class IfConfigured implements Condition {

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return !Binder.get(context.getEnvironment())
          .bind(ReplicaProperties.PREFIX + ".urls", Bindable.listOf(String.class))
          .orElseGet(List::of)
          .isEmpty();
    }
  }

  @Bean
  static BeanFactoryPostProcessor synodReplicaCheck() {
    return beans -> {
      if (!ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource", null)
          || !ClassUtils.isPresent("org.springframework.jdbc.datasource.DelegatingDataSource", null)
          || applicationSources(beans).size() != 1) {
        throw new StartRefusedException(
            "synod.replicas.urls requires HikariCP, and a single or primary DataSource bean.",
            "Add spring-boot-starter-jdbc, and mark the primary's data source as @Primary.",
            null);
      }
      if (OPEN_IN_VIEW.stream().anyMatch(type -> hasBean(beans, type))) {
        throw new StartRefusedException(
            "Open-in-view keeps the first connection of a request, so a write after a read-only"
                + " transaction would go to a replica.",
            "Set spring.jpa.open-in-view=false, and remove any OpenEntityManagerInViewFilter.",
            null);
      }
    };
  }

  private static boolean hasBean(ListableBeanFactory beans, String type) {
    return ClassUtils.isPresent(type, null)
        && beans.getBeanNamesForType(ClassUtils.resolveClassName(type, null), true, false).length
            > 0;
  }

  private static List<String> applicationSources(ConfigurableListableBeanFactory beans) {
    List<String> all = List.of(beans.getBeanNamesForType(DataSource.class, true, false));
    return all.size() == 1
        ? all
        : all.stream()
            .filter(name ->
                beans.containsBeanDefinition(name) && beans.getBeanDefinition(name).isPrimary())
            .toList();
  }

  @Bean
  static DataSourceLayers synodReplicaDataSource(ConfigurableListableBeanFactory beans) {
    return new DataSourceLayers(
        name -> applicationSources(beans).contains(name), NativeDetector.inNativeImage());
  }

  @Bean
  ReplicaPools synodReplicaPools() {
    return new ReplicaPools();
  }

  @Bean
  @Lazy(false)
  @DependsOnDatabaseInitialization
  ReadReplicas synodReadReplicas(
      DataSource application,
      DataSourceLayers layers,
      ReplicaProperties properties,
      ReplicaPools pools,
      ObjectProvider<SetupWarnings> sharedWarnings) {
    SetupWarnings warnings = sharedWarnings.getIfAvailable(SetupWarnings::new);
    List<ReplicaUrl> urls = properties.urls().stream().map(ReplicaUrl::new).toList();
    try {
      RoutedPool routed = layers.routedPool(application);
      routed.start();
      ReadReplicas.Builder builder =
          ReadReplicas.of(routed.pool())
              .consistency(properties.consistency())
              .maxWait(properties.maxWait())
              .maxLag(properties.maxLag());
      for (ReplicaUrl url : urls) {
        builder.replica(url.name(), pools.forReplica(routed.pool(), url));
      }
      ReadReplicas replicas = builder.monitorThroughCopy(pools.forMonitor(routed.pool())).open();
      routed.routeThrough(replicas.dataSource());
      if (!routed.isProxy(application)) {
        new LayerCheck(application, replicas, warnings).run();
      }
      return replicas;
    } catch (UnroutableException unroutable) {
      pools.close();
      warnings.add(LOG, String.valueOf(unroutable.getMessage()));
      return ReadReplicas.unused(application, urls.stream().map(ReplicaUrl::name).toList());
    } catch (SQLException | RuntimeException failure) {
      throw new StartRefusedException(
          "Synod cannot route reads to synod.replicas.urls: " + failure.getMessage(),
          "Correct the cause above, or remove synod.replicas.urls to read from the primary.",
          failure);
    }
  }

  @Bean
  ReplicaMetrics synodReplicaMetrics(ReadReplicas replicas) {
    return new ReplicaMetrics(replicas);
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
  static final class Reactive {

    @Bean
    static BeanFactoryPostProcessor synodReactiveReplicas() {
      return beans -> {
        throw new StartRefusedException(
            "synod.replicas applies only to servlet applications, but this one uses WebFlux.",
            "Remove the properties, and enter a ReadSession around the blocking work.",
            null);
      };
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  static final class Servlets {

    /** After the request limit, and before the filters that write, such as those for a login. */
    private static final int ORDER = Ordered.HIGHEST_PRECEDENCE + 3;

    /**
     * The server creates its filters before the database is initialized, so the routing is lazy.
     */
    @Bean
    FilterRegistrationBean<ReadSessionFilter> synodReadSessionFilter(
        ObjectProvider<ReadReplicas> replicas, ReplicaProperties properties) {
      var registration =
          new FilterRegistrationBean<>(
              new ReadSessionFilter(
                  SingletonSupplier.<ReadReplicas>of(replicas::getObject)::obtain,
                  new TokenTransport(properties.header(), properties.cookie())));
      registration.setOrder(ORDER);
      registration.setDispatcherTypes(DispatcherType.REQUEST, DispatcherType.ASYNC);
      return registration;
    }
  }
}
