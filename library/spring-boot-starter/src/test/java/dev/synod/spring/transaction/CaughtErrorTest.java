package dev.synod.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.fixtures.PostgresDatabase;
import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.spring.Applications;
import dev.synod.spring.Await;
import dev.synod.spring.idempotency.Idempotent;
import dev.synod.spring.saga.TransactionalStepGuard;
import dev.synod.testing.Large;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;

/** PostgreSQL turns a commit into a rollback after an error, even one that was caught. */
@Timeout(120)
@Large
class CaughtErrorTest {

  record Order(String id) {}

  @EnableTransactionManagement
  @Configuration(proxyBeanMethods = false)
  static class Accounts {
    private final JdbcTemplate sql;
    private final ApplicationEventPublisher events;

    Accounts(DataSource database, ApplicationEventPublisher events) {
      this.sql = new JdbcTemplate(database);
      this.events = events;
    }

    /** Debits, and then catches an error either at once or in a before-commit listener. */
    void debit(boolean inListener) {
      sql.update("insert into debit values (1)");
      if (inListener) {
        events.publishEvent(new Order("17"));
      } else {
        audit(new Order("17"));
      }
    }

    @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
    void audit(Order order) {
      assertThatThrownBy(() -> sql.update("insert into debit values (1)"))
          .isInstanceOf(DuplicateKeyException.class);
    }
  }

  static class Payments {
    @Idempotent(key = "#key", required = false)
    public void pay(String key, Runnable work) {
      work.run();
    }
  }

  @Test
  void noWorkIsReportedAsDoneWithoutItsChanges() {
    PostgresDatabase database = PostgresServer.durable().newDatabase();
    database.execute("create table debit (id int primary key)");
    Applications.withDatabase()
        .withConfiguration(
            AutoConfigurations.of(DataSourceTransactionManagerAutoConfiguration.class))
        .withUserConfiguration(Accounts.class, Payments.class)
        .withPropertyValues("spring.datasource.url=" + database.url(), "synod.tasks.attempts=1")
        .run(application -> {
          Accounts accounts = application.getBean(Accounts.class);
          var guard = application.getBean(TransactionalStepGuard.class);
          Tasks<Order> tasks = application.getBean(TaskQueues.class).of("debits", Order.class);
          tasks.handleInTransaction(
              (order, task, connection) -> accounts.debit(Boolean.parseBoolean(order.id())));

          for (boolean inListener : List.of(false, true)) {
            Runnable debit = () -> accounts.debit(inListener);
            assertThatThrownBy(() -> guard.once("debit", debit::run))
                .hasMessageContaining("caught a database error");
            for (String key : List.of("17", "")) {
              assertThatThrownBy(() -> application.getBean(Payments.class).pay(key, debit))
                  .hasStackTraceContaining("current transaction is aborted");
            }
            String id = Boolean.toString(inListener);
            tasks.add(id, new Order(id));
            assertThat(Await.finished(tasks, id).note()).contains("current transaction is aborted");
          }
        });
    assertThat(database.value("select count(*) from debit")).isEqualTo("0");
  }
}
