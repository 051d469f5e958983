package dev.synod.spring.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.patterns.election.LeaderWork;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.spring.Applications;
import dev.synod.spring.job.OnOneInstance;
import dev.synod.spring.saga.TransactionalStepGuard;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Applications on real databases, and the steps that the tests of this package share. */
final class Services {

  static final ThreadLocal<String> TENANT = new ThreadLocal<>();

  record Order(int number) {}

  private Services() {}

  /** An application with a transaction manager and the given data source. */
  static ApplicationContextRunner on(DataSource database) {
    return Applications.bare()
        .withBean("dataSource", DataSource.class, () -> database, bean -> bean.setPrimary(true))
        .withBean(PlatformTransactionManager.class, () -> new JdbcTransactionManager(database));
  }

  static HikariDataSource pool(String url) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(url);
    pool.setMinimumIdle(0);
    return pool;
  }

  /** Routes by {@link #TENANT}, whose only value is "a". */
  static AbstractRoutingDataSource router(DataSource byDefault, DataSource tenant) {
    AbstractRoutingDataSource router =
        new AbstractRoutingDataSource() {
          @Override
          protected @Nullable Object determineCurrentLookupKey() {
            return TENANT.get();
          }
        };
    router.setTargetDataSources(Map.of("a", tenant));
    router.setDefaultTargetDataSource(byDefault);
    router.afterPropertiesSet();
    return router;
  }

  /** Routes like {@link #router}, but no class shows it. */
  static DataSource hiddenRouter(DataSource byDefault, DataSource tenant) {
    return (DataSource)
        Proxy.newProxyInstance(
            Services.class.getClassLoader(),
            new Class<?>[] {DataSource.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "equals" -> System.identityHashCode(proxy) == arguments[0].hashCode();
                  case "hashCode" -> System.identityHashCode(proxy);
                  default -> method.invoke(TENANT.get() == null ? byDefault : tenant, arguments);
                });
  }

  static TransactionTemplate transaction(ApplicationContext application) {
    return new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
  }

  static void locked(ApplicationContext application, String resource, Runnable work) {
    try {
      application.getBean(DistributedLock.class).run(resource, work::run);
    } catch (InterruptedException unexpected) {
      throw new IllegalStateException(unexpected);
    }
  }

  static boolean isHeld(ApplicationContext application, String resource) {
    CoordinationStore store = application.getBean(CoordinationStore.class);
    return store.read("lock/" + resource).filter(Entry::held).isPresent();
  }

  static List<String> keys(DataSource database, String table) {
    return new JdbcTemplate(database)
        .queryForList("select convert_from(entry_key, 'UTF8') from " + table, String.class);
  }

  static Operation claim(String key) {
    return Operation.claim(key, new Nonce(1, 1), Bytes.EMPTY, Duration.ofHours(1), Duration.ZERO);
  }

  static void assertRefused(ApplicationContextRunner runner, String reason) {
    runner.run(application -> {
      assertThat(application).getFailure().hasStackTraceContaining("StartRefusedException");
      assertThat(application).getFailure().hasStackTraceContaining(reason);
    });
  }

  /** A saga whose first run is interrupted, a job and a leader. */
  @Configuration(proxyBeanMethods = false)
  static class Patterns {

    private final AtomicInteger attempts = new AtomicInteger();
    private final CountDownLatch elected = new CountDownLatch(1);

    @Bean
    Sagas<Order> sagas(Leases leases, SagaOptions options, TransactionalStepGuard guard) {
      return new Sagas<>(
          leases,
          options,
          Saga.of("order", Order.class)
              .then(
                  "mail",
                  (order, key) -> {
                    if (attempts.incrementAndGet() == 1) {
                      throw new InterruptedException("the request was cancelled");
                    }
                    guard.once(key, () -> {});
                    return order;
                  }),
          List.of());
    }

    @Bean
    LeaderWork dispatcher() {
      return term -> {
        elected.countDown();
        new CountDownLatch(1).await();
      };
    }

    @Bean
    Export export() {
      return new Export();
    }

    static ApplicationContextRunner in(ApplicationContextRunner runner) {
      return runner
          .withUserConfiguration(Patterns.class)
          .withPropertyValues("synod.saga.lease=2s", "synod.saga.recover-every=100ms");
    }

    /** The saga is completed by the recovery thread, which has no tenant. */
    @SuppressWarnings("unchecked") // The context has one bean of this type.
    static void run(ApplicationContext application) throws InterruptedException {
      Sagas<Order> sagas = application.getBean(Sagas.class);
      assertThatThrownBy(() -> sagas.run("17", new Order(1)))
          .isInstanceOf(InterruptedException.class);
      while (!(sagas.find("17").orElseThrow() instanceof SagaOutcome.Completed)) {
        LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
      }
      application.getBean(Patterns.class).elected.await();
      Export export = application.getBean(Export.class);
      export.run();
      assertThat(export.runs()).isOne();
    }
  }

  static class Export {

    private final AtomicInteger runs = new AtomicInteger();

    @OnOneInstance
    public void run() {
      runs.incrementAndGet();
    }

    public int runs() {
      return runs.get();
    }
  }
}
