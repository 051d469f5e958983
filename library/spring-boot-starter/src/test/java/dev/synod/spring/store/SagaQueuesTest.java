package dev.synod.spring.store;

import static dev.synod.spring.store.Services.assertRefused;
import static dev.synod.spring.store.Services.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.spring.Applications;
import dev.synod.spring.store.Services.Order;
import dev.synod.spring.task.TaskWorkers;
import dev.synod.testing.Large;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * Sagas that are defined without queues get those of the application, and need them only if used.
 */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Large
class SagaQueuesTest {

  private static final Saga<Order> PLAIN =
      Saga.of("order", Order.class).step("open", (order, key) -> order, (order, key) -> {});

  private final HikariDataSource main = Services.pool(Applications.newDatabase());

  @Configuration(proxyBeanMethods = false)
  static class Plain {

    @Bean
    Sagas<Order> sagas(Leases leases, SagaOptions options) {
      return new Sagas<>(leases, options, PLAIN, List.of());
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Waiting {

    @Bean
    Sagas<Order> sagas(Leases leases, SagaOptions options) {
      Saga<Order> saga = PLAIN.await("paid", Order.class, Duration.ofDays(1), (old, paid) -> paid);
      return new Sagas<>(leases, options, saga, List.of());
    }
  }

  @AfterEach
  void close() {
    main.close();
  }

  @SuppressWarnings("unchecked") // The applications have one kind of saga.
  private static Sagas<Order> sagas(ApplicationContext application) {
    return application.getBean(Sagas.class);
  }

  private static SagaOutcome<Order> end(Sagas<Order> sagas, String id) throws InterruptedException {
    SagaOutcome<Order> outcome;
    do {
      outcome = sagas.await(id, Duration.ofSeconds(1)).orElseThrow();
    } while (outcome instanceof SagaOutcome.UnderWay);
    return outcome;
  }

  private static void assertRunsAsBefore(ApplicationContextRunner runner, String missing) {
    runner
        .withBean(CoordinationStore.class, () -> new MemoryStore(InstantSource.system()))
        .withUserConfiguration(Plain.class)
        .run(application -> {
          Sagas<Order> sagas = sagas(application);
          assertThat(sagas.run("1", new Order(1))).isInstanceOf(SagaOutcome.Completed.class);
          assertThat(sagas.find("unknown")).isEmpty();
          assertThatThrownBy(() -> sagas.start("2", new Order(2))).hasMessageContaining(missing);
        });
  }

  @Test
  void withoutAUsableTableOrdinarySagasRunAndStartSaysWhatIsMissing() {
    assertRunsAsBefore(Applications.bare(), "there is no DataSource bean");
    assertRunsAsBefore(
        Services.on(disguised(DataSource.class, main)), "does not support Microsoft SQL Server");
    new JdbcTemplate(main).execute("create user restricted password ''");
    try (HikariDataSource restricted = Services.pool(main.getJdbcUrl().replaceAll(";.*", ""))) {
      restricted.setUsername("restricted");
      assertRunsAsBefore(Services.on(restricted), "run the task migrations");
    }
  }

  /** Makes H2 report the name of an unsupported database. */
  private static <T> T disguised(Class<T> type, T target) {
    ProxyFactory proxy =
        new ProxyFactory(
            type,
            (MethodInterceptor)
                call ->
                    switch (call.proceed()) {
                      case Connection connection -> disguised(Connection.class, connection);
                      case DatabaseMetaData metadata -> disguised(DatabaseMetaData.class, metadata);
                      case String product when product.equals("H2") -> "Microsoft SQL Server";
                      case Object other -> other;
                      case null -> null;
                    });
    proxy.setTarget(target);
    return type.cast(proxy.getProxy());
  }

  @Test
  void aSagaThatWaitsNeedsTheTableAtStartup() {
    assertRefused(Applications.bare().withUserConfiguration(Waiting.class), "no DataSource bean");
  }

  @Test
  void theFirstStartCreatesTheTableAndARunningInstanceFindsIt() {
    ApplicationContextRunner runner =
        Services.on(new DelegatingDataSource(main)).withUserConfiguration(Plain.class);
    runner.run(worker -> {
      assertThat(sagas(worker).find("1")).isEmpty();
      assertThat(worker.getBean(TaskWorkers.class).storeInUse()).isEmpty();

      runner
          .withPropertyValues("synod.tasks.workers-enabled=false")
          .run(producer -> {
            transaction(producer).execute(status -> sagas(producer).start("1", new Order(1)));
            assertThat(end(sagas(producer), "1")).isInstanceOf(SagaOutcome.Completed.class);
          });
      assertThat(worker.getBean(TaskWorkers.class).storeInUse()).isPresent();
    });
  }

  @Test
  void startAndSignalJoinTheTransaction() {
    Services.on(main)
        .withUserConfiguration(Waiting.class)
        .run(application -> {
          Sagas<Order> sagas = sagas(application);
          transaction(application)
              .executeWithoutResult(status -> {
                sagas.start("1", new Order(0));
                sagas.signal("1", "paid", new Order(1));
                status.setRollbackOnly();
              });
          assertThat(sagas.find("1")).isEmpty();

          transaction(application).execute(status -> sagas.start("1", new Order(0)));
          transaction(application).execute(status -> sagas.signal("1", "paid", new Order(2)));
          assertThat(end(sagas, "1")).isEqualTo(new SagaOutcome.Completed<>(new Order(2)));
        });
  }
}
