package dev.synod.spring.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.lock.LockNotAcquiredException;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Locks inside transactions of the database that has them. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Large
class LockInTransactionTest {

  private static final int POOL = 3;

  private static ApplicationContextRunner shop() {
    return Applications.withDatabase()
        .withConfiguration(
            AutoConfigurations.of(
                DataSourceTransactionManagerAutoConfiguration.class,
                JdbcTemplateAutoConfiguration.class))
        .withPropertyValues("spring.datasource.hikari.maximum-pool-size=" + POOL);
  }

  private static TransactionTemplate transaction(ApplicationContext application) {
    return new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
  }

  private static boolean isHeld(ApplicationContext application) {
    Optional<Entry> entry = application.getBean(CoordinationStore.class).read("lock/stock");
    return entry.orElseThrow().held();
  }

  /** Each meets the others while it has a connection, so none is left for the lock. */
  @Test
  void transactionsThatUseUpThePoolSellEachPieceOnce() {
    shop()
        .run(application -> {
          JdbcTemplate database = application.getBean(JdbcTemplate.class);
          DistributedLock lock = application.getBean(DistributedLock.class);
          database.execute("create table stock (free int)");
          database.execute("insert into stock values (30)");
          CyclicBarrier allInside = new CyclicBarrier(POOL);
          List<Future<?>> buyers = new ArrayList<>();
          try (ExecutorService threads = Executors.newFixedThreadPool(POOL)) {
            for (int buyer = 0; buyer < 30; buyer++) {
              buyers.add(
                  threads.submit(() ->
                      transaction(application)
                          .execute(status -> {
                            database.queryForObject("select 1", Integer.class);
                            return buy(database, lock, allInside);
                          })));
            }
          }
          for (Future<?> buyer : buyers) {
            buyer.get();
          }
          assertThat(database.queryForObject("select free from stock", Integer.class)).isZero();
        });
  }

  /** The holder needs a connection, and the waiters have them all. */
  @Test
  void waitersThatExhaustThePoolOfTheHolderAreToldWhy() {
    shop()
        .run(application -> {
          DistributedLock lock = application.getBean(DistributedLock.class);
          CyclicBarrier allInside = new CyclicBarrier(POOL + 1);
          Callable<Throwable> waiter =
              () ->
                  transaction(application)
                      .execute(status ->
                          catchThrowable(() -> {
                            allInside.await();
                            lock.executeWithLock(
                                "stock",
                                Duration.ofMinutes(1),
                                Duration.ofMillis(300),
                                handle -> 0);
                          }));
          List<Future<Throwable>> waiters = new ArrayList<>();
          try (ExecutorService threads = Executors.newFixedThreadPool(POOL)) {
            lock.run(
                "stock",
                () -> {
                  for (int each = 0; each < POOL; each++) {
                    waiters.add(threads.submit(waiter));
                  }
                  allInside.await();
                  transaction(application).executeWithoutResult(status -> {});
                  for (Future<Throwable> each : waiters) {
                    assertThat(each.get())
                        .isInstanceOf(LockNotAcquiredException.class)
                        .hasMessageContainingAll("exhaust the connection pool", "always around it");
                  }
                });
          }
        });
  }

  private static int buy(JdbcTemplate database, DistributedLock lock, CyclicBarrier allInside) {
    try {
      allInside.await();
      return lock.run(
          "stock",
          handle -> {
            int free = database.queryForObject("select free from stock", Integer.class);
            return database.update("update stock set free = ?", free - 1);
          });
    } catch (Exception failure) {
      throw new IllegalStateException(failure);
    }
  }

  @Test
  void itIsReleasedAfterARollbackToo() {
    shop()
        .run(application -> {
          DistributedLock lock = application.getBean(DistributedLock.class);
          assertThatThrownBy(() ->
                  transaction(application)
                      .executeWithoutResult(status -> {
                        run(lock);
                        assertThat(isHeld(application)).isTrue();
                        throw new IllegalStateException("sold out");
                      }))
              .hasMessage("sold out");
          assertThat(isHeld(application)).isFalse();
        });
  }

  @Test
  void aSeparateTransactionInsideHasItsOwnLocks() {
    shop()
        .run(application -> {
          DistributedLock lock = application.getBean(DistributedLock.class);
          TransactionTemplate separate = transaction(application);
          separate.setPropagationBehavior(TransactionTemplate.PROPAGATION_REQUIRES_NEW);
          transaction(application)
              .executeWithoutResult(outer -> {
                separate.executeWithoutResult(inner -> run(lock));
                assertThat(isHeld(application)).isFalse();
              });
        });
  }

  private static void run(DistributedLock lock) {
    try {
      lock.run("stock", () -> {});
    } catch (InterruptedException unexpected) {
      throw new IllegalStateException(unexpected);
    }
  }
}
