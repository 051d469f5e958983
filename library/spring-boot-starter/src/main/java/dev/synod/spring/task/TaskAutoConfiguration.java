package dev.synod.spring.task;

import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.idempotency.JsonMapping;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TaskRuntime;
import dev.synod.patterns.task.TaskTransactions;
import dev.synod.spring.PropertyCheck;
import dev.synod.spring.store.DurabilityPolicy;
import dev.synod.spring.store.StoreAutoConfiguration;
import dev.synod.spring.store.TaskDatabase;
import dev.synod.stores.jdbc.OptionalScript;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/** Auto-configuration for task queues in the application's database. */
@AutoConfiguration(after = StoreAutoConfiguration.class)
@EnableConfigurationProperties(TaskProperties.class)
public final class TaskAutoConfiguration {

  private static final String SPRING_JDBC = "org.springframework.jdbc.datasource.DataSourceUtils";
  private static final String SHUTDOWN_TIMEOUT = "spring.lifecycle.timeout-per-shutdown-phase";

  @Bean
  @DependsOnDatabaseInitialization
  TaskTable synodTaskTable(TaskDatabase.Finder databases, TaskProperties properties) {
    return new TaskTable(databases, properties);
  }

  @Bean
  @ConditionalOnMissingBean
  TaskStore synodTaskStore(
      TaskTable table,
      SagaQueues sagas,
      ConfigurableListableBeanFactory beans,
      Environment environment) {
    return new DeferredStore(
        table,
        sagas,
        transactions(table, table::store, beans),
        allowsOtherTables(Binder.get(environment)));
  }

  private static boolean allowsOtherTables(Binder binder) {
    return binder.bind("synod.tasks.allow-other-tables", Boolean.class).orElse(false);
  }

  @Bean
  QueueSettings synodQueueSettings(
      TaskProperties properties, TaskTable table, Environment environment) {
    return new QueueSettings(properties, Binder.get(environment), table::poolSize);
  }

  @Bean
  @ConditionalOnMissingBean
  JsonMapping synodJsonMapping(ConfigurableListableBeanFactory beans, Environment environment) {
    return ApplicationMapper.deferred(beans, environment);
  }

  @Bean
  static PropertyCheck synodTaskCheck(ListableBeanFactory beans) {
    return (binder, leases) -> {
      TaskProperties properties = PropertyCheck.bind(binder, TaskProperties.class);
      new QueueSettings(properties, binder, OptionalInt::empty).checkQueues();
      boolean unused = allowsOtherTables(binder);
      String name = properties.dataSource();
      // A slice has only some of the application's beans.
      if (name != null
          && leases.isPresent()
          && !beans.containsBean(DurabilityPolicy.TEST_SLICE)
          && !(beans.containsBean(name) && beans.isTypeMatch(name, DataSource.class))) {
        throw new IllegalArgumentException("no DataSource bean has that name");
      }
    };
  }

  /** The workers' bean stops the queues, within the application's shutdown timeout. */
  @Bean(destroyMethod = "")
  @ConditionalOnMissingBean
  TaskQueues synodTaskQueues(
      TaskStore store,
      TaskTable table,
      QueueSettings settings,
      Leases leases,
      JsonMapping json,
      ConfigurableListableBeanFactory beans) {
    return new TaskQueues(
        new TaskRuntime(
            store,
            transactions(table, () -> store, beans),
            new ApplicationHost(new JvmHost(), loader(beans)),
            leases.observer(),
            settings,
            json));
  }

  private static TaskTransactions transactions(
      TaskTable table, Supplier<TaskStore> store, ConfigurableListableBeanFactory beans) {
    return ClassUtils.isPresent(SPRING_JDBC, loader(beans))
        ? new JoinedTransactions(table, store, beans)
        : new WithoutSpringJdbc(table, store);
  }

  private static ClassLoader loader(ConfigurableListableBeanFactory beans) {
    return Objects.requireNonNullElse(
        beans.getBeanClassLoader(), TaskAutoConfiguration.class.getClassLoader());
  }

  @Bean
  @ConditionalOnBean(name = "synodTaskQueues")
  TaskWorkers synodTaskWorkers(
      @Qualifier("synodTaskQueues") TaskQueues queues,
      SagaQueues sagas,
      TaskTable table,
      QueueSettings settings,
      TaskProperties properties,
      ConfigurableListableBeanFactory beans,
      Environment environment) {
    boolean slice = beans.containsBean(DurabilityPolicy.TEST_SLICE);
    TaskUse use = new TaskUse(queues, table, properties, settings, sagas, slice);
    Duration timeout =
        Binder.get(environment)
            .bind(SHUTDOWN_TIMEOUT, Duration.class)
            .orElseGet(() -> Duration.ofSeconds(30));
    return new TaskWorkers(queues, table, use, properties.workersEnabled(), timeout);
  }

  /** Flyway fails on any error in a callback, also in that of an optional upgrade. */
  @Bean
  static BeanPostProcessor synodOptionalUpgrades() {
    return new BeanPostProcessor() {
      @Override
      public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean.getClass().getName().equals("org.flywaydb.core.Flyway")) {
          var flyway = new BeanWrapperImpl(bean);
          if (ObjectUtils.nullSafeToString(flyway.getPropertyValue("configuration.locations"))
                  .matches(".*db/synod/tasks/(h2|mysql).*")
              && flyway.getPropertyValue("configuration.dataSource") instanceof DataSource own) {
            flyway.setPropertyValue("configuration.dataSource", OptionalScript.tolerating(own));
          }
        }
        return bean;
      }
    };
  }

  @Bean
  static SagaQueues synodSagaQueues(ObjectProvider<TaskQueues> queues) {
    return new SagaQueues(queues);
  }

  @Bean
  static EagerHandlers synodEagerHandlers(ConfigurableListableBeanFactory beans) {
    return new EagerHandlers(beans);
  }
}
