package dev.synod.spring.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Locks inside transactions whose pool has no second one beside it: any but that of HikariCP. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Large
class LockInSharedPoolTest {

  private static final String DBCP = "org.apache.commons.dbcp2.BasicDataSource";

  private static ApplicationContextRunner shop(String pool) {
    return Applications.withDatabase()
        .withConfiguration(
            AutoConfigurations.of(
                DataSourceTransactionManagerAutoConfiguration.class,
                JdbcTemplateAutoConfiguration.class))
        .withPropertyValues("spring.datasource.type=" + pool);
  }

  /** Runs work in a transaction that has a connection. */
  private static void inTransaction(ApplicationContext application, Runnable work) {
    new TransactionTemplate(application.getBean(PlatformTransactionManager.class))
        .executeWithoutResult(status -> {
          application.getBean(JdbcTemplate.class).execute("select 1");
          work.run();
        });
  }

  private static void lock(ApplicationContext application, String resource) {
    lock(application, resource, Duration.ofMinutes(1));
  }

  private static void lock(ApplicationContext application, String resource, Duration wait) {
    try {
      application
          .getBean(DistributedLock.class)
          .executeWithLock(resource, Duration.ofMinutes(1), wait, handle -> 0);
    } catch (InterruptedException unexpected) {
      throw new IllegalStateException(unexpected);
    }
  }

  /** A pool of two: one for the transaction with the lock, and one for the store. */
  @ParameterizedTest
  @CsvSource({
    DBCP + ", dbcp2.max-total, maxTotal",
    "org.apache.tomcat.jdbc.pool.DataSource, tomcat.max-active, maxActive"
  })
  void theLastConnectionIsLeftToTheStore(String pool, String setting, String size) {
    shop(pool)
        .withPropertyValues("spring.datasource." + setting + "=2")
        .run(application -> {
          try (ExecutorService others = Executors.newSingleThreadExecutor()) {
            inTransaction(
                application,
                () -> {
                  lock(application, "stock");
                  assertThatThrownBy(() ->
                          others
                              .submit(
                                  () -> inTransaction(application, () -> lock(application, "hats")))
                              .get())
                      .hasRootCauseInstanceOf(StoreException.class)
                      .hasMessageContaining(pool + " with " + size + "=2");
                });
            inTransaction(application, () -> lock(application, "hats"));
          }
          assertThat(application.getBean(CoordinationStore.class).read("lock/stock"))
              .hasValueSatisfying(entry -> assertThat(entry.held()).isFalse());
        });
  }

  /** Its only connection is free for the store. */
  @Test
  void aTransactionOfAnotherDatabaseTakesNoConnection() {
    JdbcDataSource another = new JdbcDataSource();
    another.setUrl(Applications.newDatabase());
    shop(DBCP)
        .withPropertyValues("spring.datasource.dbcp2.max-total=1")
        .run(application ->
            new TransactionTemplate(new DataSourceTransactionManager(another))
                .executeWithoutResult(status -> lock(application, "stock")));
  }

  /** More buyers than connections, as in a sale. A refused one tries again. */
  @Test
  void transactionsGoOnThoughMoreWantTheLockThanThePoolHasConnections() {
    shop(DBCP)
        .withPropertyValues("spring.datasource.dbcp2.max-total=4")
        .run(application -> {
          JdbcTemplate database = application.getBean(JdbcTemplate.class);
          database.execute("create table stock (free int)");
          database.execute("insert into stock values (40)");
          try (ExecutorService buyers = Executors.newFixedThreadPool(8)) {
            List<Future<?>> all = new ArrayList<>();
            for (int buyer = 0; buyer < 40; buyer++) {
              all.add(buyers.submit(() -> buy(application, database)));
            }
            for (Future<?> one : all) {
              one.get();
            }
          }
          assertThat(database.queryForObject("select free from stock", Integer.class)).isZero();
        });
  }

  private static void buy(ApplicationContext application, JdbcTemplate database) {
    boolean bought = false;
    while (!bought) {
      try {
        inTransaction(
            application,
            () -> {
              lock(application, "stock");
              Integer free = database.queryForObject("select free from stock", Integer.class);
              database.update("update stock set free = ? - 1", free);
            });
        bought = true;
      } catch (StoreException refused) {
        Thread.onSpinWait();
      }
    }
  }

  /** Commons DBCP waits for ever by default. */
  @Test
  void aTransactionDoesNotWaitForeverForAConnectionOfTheStore() {
    shop(DBCP)
        .withPropertyValues("spring.datasource.dbcp2.max-total=2", "synod.store.timeout=100ms")
        .run(application -> {
          try (Connection another = application.getBean(DataSource.class).getConnection()) {
            inTransaction(
                application,
                () ->
                    assertThatThrownBy(() -> lock(application, "stock", Duration.ofMillis(300)))
                        .isInstanceOf(StoreException.class)
                        .hasMessageContaining(
                            "No connection from " + DBCP + " became available within 100 ms"));
            assertThat(another.isClosed()).isFalse();
          }
          inTransaction(application, () -> lock(application, "stock"));
        });
  }
}
