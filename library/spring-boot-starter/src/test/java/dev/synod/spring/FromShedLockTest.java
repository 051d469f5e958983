package dev.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.job.OnOneInstance;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;

/** Two deployments, during which instances of neighbouring releases exclude each other. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Large
@Essential
class FromShedLockTest {

  /** The job in one of the releases. */
  interface Report {
    void write() throws InterruptedException;
  }

  /** What all instances have done. */
  static final class Ledger {
    private final AtomicInteger reports = new AtomicInteger();
    private final CountDownLatch began = new CountDownLatch(1);
    private final CountDownLatch mayEnd = new CountDownLatch(1);

    void write() throws InterruptedException {
      reports.incrementAndGet();
      began.countDown();
      mayEnd.await();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableSchedulerLock(defaultLockAtMostFor = "10m", proxyTargetClass = true)
  static class Locks {
    @Bean
    LockProvider lockProvider(DataSource database) {
      return new JdbcTemplateLockProvider(database);
    }
  }

  static class Before implements Report {
    private final Ledger ledger;

    Before(Ledger ledger) {
      this.ledger = ledger;
    }

    @Override
    @Scheduled(cron = "0 0 2 * * *")
    @SchedulerLock(name = "report")
    public void write() throws InterruptedException {
      ledger.write();
    }
  }

  static class Between implements Report {
    private final Ledger ledger;

    Between(Ledger ledger) {
      this.ledger = ledger;
    }

    @Override
    @Scheduled(cron = "0 0 2 * * *")
    @OnOneInstance(name = "report")
    @SchedulerLock(name = "report")
    public void write() throws InterruptedException {
      ledger.write();
    }
  }

  static class After implements Report {
    private final Ledger ledger;

    After(Ledger ledger) {
      this.ledger = ledger;
    }

    @Override
    @Scheduled(cron = "0 0 2 * * *")
    @OnOneInstance(name = "report")
    public void write() throws InterruptedException {
      ledger.write();
    }
  }

  @ParameterizedTest
  @CsvSource({"Before, Between", "Between, Before", "Between, After", "After, Between"})
  void neighbouringReleasesExcludeEachOther(String first, String second) {
    Ledger ledger = new Ledger();
    ApplicationContextRunner instances =
        Applications.withDatabase()
            .withUserConfiguration(Locks.class)
            .withBean(Ledger.class, () -> ledger);
    instances
        .withBean(type(first))
        .run(one -> {
          JdbcClient.create(one.getBean(DataSource.class))
              .sql(
                  """
                  create table shedlock (name varchar(64) primary key, lock_until timestamp,
                    locked_at timestamp, locked_by varchar(255))
                  """)
              .update();
          FutureTask<Void> job =
              new FutureTask<>(() -> {
                one.getBean(Report.class).write();
                return null;
              });
          Thread.ofPlatform().start(job);
          ledger.began.await();
          instances.withBean(type(second)).run(two -> two.getBean(Report.class).write());
          ledger.mayEnd.countDown();
          job.get();
        });

    assertThat(ledger.reports).hasValue(1);
  }

  private static Class<? extends Report> type(String release) {
    return switch (release) {
      case "Before" -> Before.class;
      case "Between" -> Between.class;
      default -> After.class;
    };
  }
}
