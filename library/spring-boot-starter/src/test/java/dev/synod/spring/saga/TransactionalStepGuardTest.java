package dev.synod.spring.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;

/** The guard of the guide, and one that is wired wrongly. */
class TransactionalStepGuardTest {

  private final List<String> calls = new ArrayList<>();

  record Order(String item) {}

  private void reserve(Order order) {
    calls.add("reserve " + order.item());
  }

  private void release(Order order) {
    calls.add("release " + order.item());
  }

  @Test
  @Large
  void aStepRunsItsEffectWithTheDataOfTheSaga() {
    Applications.withDatabase()
        .run(shop -> {
          DataSource database = shop.getBean(DataSource.class);
          TransactionalStepGuard guard =
              new TransactionalStepGuard(new JdbcTransactionManager(database), database);
          Saga<Order> saga =
              Saga.of("order", Order.class)
                  .step("stock", guard.action(this::reserve), guard.compensation(this::release));

          new Sagas<>(shop.getBean(Leases.class), shop.getBean(SagaOptions.class), saga, List.of())
              .run("17", new Order("hat"));
        });

    assertThat(calls).containsExactly("reserve hat");
  }

  @Test
  void aManagerOfAnotherDataSourceFailsBeforeTheEffect() {
    DataSource managed = new DriverManagerDataSource(Applications.newDatabase());
    DataSource other = new DriverManagerDataSource(Applications.newDatabase());
    TransactionalStepGuard guard =
        new TransactionalStepGuard(new JdbcTransactionManager(managed), other);

    assertThatThrownBy(() -> guard.once("key", () -> calls.add("ran")))
        .hasMessageContaining("does not manage the guard's data source");
    assertThat(calls).isEmpty();
  }
}
