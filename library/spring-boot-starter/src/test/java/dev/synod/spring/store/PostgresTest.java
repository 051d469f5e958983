package dev.synod.spring.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import java.time.Duration;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** An application on a PostgreSQL server that does not force its log, as in tests. */
@Large
class PostgresTest {

  private static final String URL = PostgresServer.unforced().newDatabase().url();

  /** With a pool that many set up like this for Hibernate. */
  private static ApplicationContextRunner instances() {
    return Applications.withDatabase()
        .withPropertyValues(
            "spring.datasource.url=" + URL, "spring.datasource.hikari.auto-commit=false");
  }

  @Test
  void twoInstancesExcludeEachOther() {
    ApplicationContextRunner instances =
        instances().withPropertyValues("synod.lock.purpose=efficiency");
    Duration minute = Duration.ofMinutes(1);
    instances.run(first -> {
      assertThat(first.getBean(DistributedLock.class).tryAcquire("stock", minute)).isPresent();
      instances.run(second ->
          assertThat(second.getBean(DistributedLock.class).tryAcquire("stock", minute)).isEmpty());
    });
  }

  @Test
  void aLockNeedsNoConnectionOfAPoolThatTransactionsHaveUsedUp() {
    instances()
        .withConfiguration(
            AutoConfigurations.of(DataSourceTransactionManagerAutoConfiguration.class))
        .withPropertyValues(
            "synod.lock.purpose=efficiency", "spring.datasource.hikari.maximum-pool-size=1")
        .run(application -> {
          DistributedLock lock = application.getBean(DistributedLock.class);
          TransactionTemplate transaction =
              new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
          String held = "select count(*) from synod_entry where not released";
          JdbcTemplate database = new JdbcTemplate(application.getBean(DataSource.class));
          transaction.executeWithoutResult(status -> {
            database.execute("select 1");
            assertThatCode(() -> lock.run("sale", () -> {})).doesNotThrowAnyException();
            assertThat(database.queryForObject(held, Long.class)).isOne();
          });
          assertThat(database.queryForObject(held, Long.class)).isZero();
        });
  }

  @Test
  void allTablesAreThereForTheNextInstance() {
    instances().run(first -> assertThat(first).hasNotFailed());
    instances()
        .withPropertyValues("synod.store.create-schema=false")
        .run(second -> {
          JdbcTemplate database = new JdbcTemplate(second.getBean(DataSource.class));
          assertThat(database.queryForObject("select count(*) from synod_step", Long.class))
              .isZero();
        });
  }
}
