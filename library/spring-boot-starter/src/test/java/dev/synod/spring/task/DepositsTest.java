package dev.synod.spring.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.spring.Applications;
import dev.synod.spring.Await;
import dev.synod.testing.Large;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;

/** The transactional handler of the guide. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Large
class DepositsTest {

  record Deposit(long cents) {}

  record Accounts(JdbcTemplate database) {

    void credit(Deposit deposit) {
      database.update("update account set cents = cents + ?", deposit.cents());
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Bank {

    @Bean
    Accounts accounts(DataSource database) {
      JdbcTemplate jdbc = new JdbcTemplate(database);
      jdbc.execute("create table account as select 0 as cents");
      return new Accounts(jdbc);
    }

    @Bean
    Tasks<Deposit> deposits(TaskQueues queues, Accounts accounts) {
      return queues
          .of("deposit", Deposit.class)
          .handleInTransaction((deposit, task, connection) -> accounts.credit(deposit));
    }
  }

  @Test
  void aDepositIsCreditedOnce() {
    Applications.withDatabase()
        .withConfiguration(
            AutoConfigurations.of(DataSourceTransactionManagerAutoConfiguration.class))
        .withUserConfiguration(Bank.class)
        .run(application -> {
          @SuppressWarnings("unchecked") // The application has one queue.
          Tasks<Deposit> deposits = application.getBean(Tasks.class);
          Deposit deposit = new Deposit(5);
          deposits.add("17", deposit);

          StoredTask stored = deposits.find("17").orElseThrow();
          assertThat(deposits.payload(stored)).isEqualTo(deposit);

          Await.finished(deposits, "17");
          assertThat(deposits.add("17", deposit)).isFalse();
          JdbcTemplate database = application.getBean(Accounts.class).database();
          assertThat(database.queryForObject("select cents from account", Long.class)).isEqualTo(5);
        });
  }
}
