package dev.synod.spring.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.call.Calls;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.patterns.work.StrictMode;
import dev.synod.spring.Applications;
import dev.synod.spring.Await;
import dev.synod.spring.call.PaymentProvider.Behavior;
import dev.synod.spring.call.PaymentProvider.Dialect;
import dev.synod.spring.idempotency.Idempotent;
import dev.synod.spring.saga.TransactionalStepGuard;
import dev.synod.testing.Large;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

/** Each loop in which Synod repeats application code sends the same keys again. */
@Timeout(120)
class RepeatedCodeTest {

  private final AtomicInteger runs = new AtomicInteger();

  @EnableTransactionManagement
  @Configuration(proxyBeanMethods = false)
  @Import({Ledger.class, Payments.class})
  static class Application {}

  static class Ledger {
    @Transactional(isolation = Isolation.SERIALIZABLE)
    public void book() {}
  }

  static class Payments {
    @Idempotent(key = "#key", required = false)
    public void pay(String key, Runnable work) {
      work.run();
    }
  }

  private interface Work {
    void run() throws Exception;
  }

  /** Runs work in a task and outside any, and expects one charge for each of two runs. */
  private void assertChargedOnce(Shop shop, Work work) throws Exception {
    assertThat(shop.run((order, task) -> work.run()).state()).isEqualTo(TaskState.COMPLETED);
    assertThat(shop.provider.ledger()).hasSize(1);
    assertThat(runs.getAndSet(0)).isEqualTo(2);

    work.run();
    assertThat(shop.provider.ledger()).hasSize(2);
    assertThat(runs).hasValue(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Large
  void aCallPolicyRetriesATransaction(boolean strict) throws Exception {
    Scope mode = strict ? StrictMode.enable() : Scope.NONE;
    try (mode;
        var shop = new Shop(Dialect.STRIPE)) {
      Calls database = Calls.to("database").timeoutDuration(Duration.ofMinutes(1)).build();
      assertChargedOnce(
          shop,
          () ->
              database.idempotent(() -> {
                shop.bank.charge("5");
                if (runs.incrementAndGet() == 1) {
                  throw new SQLException("could not serialize access", "40001");
                }
                return true;
              }));
    }
  }

  @Test
  void outsideARunARepetitionThatSkipsTheFirstOfTwoEqualRequestsLosesNothing() throws Exception {
    try (var shop = new Shop(Dialect.STRIPE)) {
      shop.provider.next(Behavior.HEALTHY, Behavior.UNAVAILABLE);

      shop.bank
          .policies()
          .to("outer")
          .idempotent(() -> {
            for (; runs.get() < 2; runs.incrementAndGet()) {
              shop.bank.charge("5");
            }
            return true;
          });

      assertThat(shop.provider.ledger()).hasSize(2);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void inStrictModeNamesMakeEqualRequestsOfRepeatedCodeTakeEffectOnce(boolean skipsFinished)
      throws Exception {
    Scope strict = StrictMode.enable();
    try (strict;
        var shop = new Shop(Dialect.STRIPE)) {
      shop.provider.next(Behavior.HEALTHY, Behavior.LOST_RESPONSE);

      shop.bank
          .policies()
          .to("outer")
          .idempotent(() -> {
            for (int item = skipsFinished ? runs.get() : 0; item < 2; runs.set(++item)) {
              shop.bank.charge("item " + item, "5");
            }
            return true;
          });

      assertThat(shop.provider.ledger()).hasSize(2);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Large
  void aHedgeOvertakesAnAttemptThatHasCharged(boolean strict) throws Exception {
    Scope mode = strict ? StrictMode.enable() : Scope.NONE;
    try (mode;
        var shop = new Shop(Dialect.STRIPE, "outer.hedge-after=1ms")) {
      Semaphore charged = new Semaphore(0);
      assertChargedOnce(
          shop,
          () ->
              shop.bank
                  .policies()
                  .to("outer")
                  .idempotent(() -> {
                    if (runs.incrementAndGet() == 1) {
                      shop.bank.charge("5");
                      charged.release();
                      new CountDownLatch(1).await();
                    }
                    charged.acquire();
                    shop.bank.charge("5");
                    return true;
                  }));
    }
  }

  @ParameterizedTest
  @CsvSource({"false, guard", "true, guard", "false, ''", "true, ''", "true, key"})
  @Large
  void aTransactionRunsAgain(boolean strict, String kind) throws IOException {
    try (var shop = new Shop(Dialect.STRIPE)) {
      application(strict)
          .run(context -> {
            Runnable charge =
                () -> {
                  shop.bank.charge("5");
                  boolean isFirst = runs.incrementAndGet() == 1;
                  if (kind.equals("guard")) {
                    context.getBean(Ledger.class).book();
                  } else if (isFirst) {
                    throw new IllegalStateException(new SQLException("deadlock", "40001"));
                  }
                };
            var guard = context.getBean(TransactionalStepGuard.class);
            Payments payments = context.getBean(Payments.class);
            assertChargedOnce(
                shop,
                kind.equals("guard")
                    ? () -> guard.once(UUID.randomUUID().toString(), charge::run)
                    : () ->
                        payments.pay(kind.isEmpty() ? "" : UUID.randomUUID().toString(), charge));
          });
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Large
  void aHandlerRunsAgainAtAHigherIsolationLevel(boolean strict) throws IOException {
    try (var shop = new Shop(Dialect.STRIPE)) {
      application(strict)
          .run(context -> {
            Tasks<Order> tasks = context.getBean(TaskQueues.class).of("charges", Order.class);
            tasks.handleInTransaction((order, task, connection) -> {
              runs.incrementAndGet();
              shop.bank.charge("5");
              context.getBean(Ledger.class).book();
            });
            tasks.add("17", Shop.ORDER);

            assertThat(Await.finished(tasks, "17").state()).isEqualTo(TaskState.COMPLETED);
            assertThat(runs.get()).isGreaterThan(1);
            assertThat(shop.provider.ledger()).hasSize(1);
          });
    }
  }

  @Test
  void equalRequestsOfOneRepetitionStayDistinctOutsideStrictMode() throws Exception {
    try (var shop = new Shop(Dialect.STRIPE)) {
      shop.run((order, task) -> {
        shop.bank.charge("5");
        shop.bank
            .policies()
            .to("outer")
            .idempotent(() -> {
              shop.bank.charge("5");
              if (runs.incrementAndGet() == 1) {
                throw new IOException("connection reset");
              }
              return true;
            });
        shop.bank.charge("5");
      });

      assertThat(shop.provider.ledger()).hasSize(3);
    }
  }

  private static ApplicationContextRunner application(boolean strict) {
    return Applications.withDatabase()
        .withConfiguration(
            AutoConfigurations.of(DataSourceTransactionManagerAutoConfiguration.class))
        .withUserConfiguration(Application.class)
        .withPropertyValues("synod.strict=" + strict);
  }
}
