package dev.synod.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.commit.JdbcParticipant;
import dev.synod.patterns.commit.TwoPhaseCommit;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.StepGuard;
import dev.synod.patterns.saga.StepKey;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.spring.Applications;
import dev.synod.spring.saga.TransactionalStepGuard;
import dev.synod.testing.Integration;
import java.io.IOException;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Patterns that run after a Spring transaction, inside each other, or in a child context. */
@Integration
class TransactionScopesTest {

  private static final StepKey KEY = new StepKey("order", "17", "reserve");

  private static Shop shop;

  record Order(String id) {}

  @BeforeAll
  static void start() {
    shop = Shop.start(Shop.Jpa.class);
  }

  @AfterAll
  static void stop() {
    shop.close();
  }

  @AfterEach
  void leaveNothingBound() {
    assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
    assertThat(TransactionSynchronizationManager.isActualTransactionActive()).isFalse();
    shop.empty();
  }

  private static void runSaga(String id, Callable<?> step) {
    Saga<Order> saga =
        Saga.of("order", Order.class)
            .pivot(
                "insert",
                (order, key) -> {
                  step.call();
                  return order;
                });
    try {
      Sagas.over(shop.bean(CoordinationStore.class), saga).run(id, new Order(id));
    } catch (InterruptedException interrupt) {
      throw new AssertionError(interrupt);
    }
  }

  private static void insertInSaga(String id) {
    runSaga(id, () -> shop.in().required(() -> shop.insert(id)));
  }

  private static int insert(String id) {
    return shop.jdbc().update("insert into item values (?)", id);
  }

  private static void commitWith(TransactionSynchronization callbacks) throws Exception {
    shop.in()
        .required(() -> {
          TransactionSynchronizationManager.registerSynchronization(callbacks);
          return shop.insert("order");
        });
  }

  /** Spring calls a {@code @TransactionalEventListener} from {@code afterCompletion}. */
  @Test
  void sagasCanStartAfterTheCallersCommit() throws Exception {
    commitWith(
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            insertInSaga("a");
            insertInSaga("b");
          }

          @Override
          public void afterCompletion(int status) {
            insertInSaga("c");
            insertInSaga("d");
          }
        });

    assertThat(shop.rows("orders")).containsExactly("a", "b", "c", "d", "order");
  }

  @Test
  void theGuardBeanBeginsItsOwnTransactionAfterTheCallersCommit() throws Exception {
    TransactionalStepGuard guard = shop.bean(TransactionalStepGuard.class);

    commitWith(
        new TransactionSynchronization() {
          @Override
          public void afterCompletion(int status) {
            assertThatCode(() -> guard.once("a", () -> shop.insert("a")))
                .doesNotThrowAnyException();
          }
        });

    assertThat(shop.rows("orders")).containsExactly("a", "order");
  }

  @Test
  void aSagaCannotStartJustBeforeTheCallersCommit() {
    assertThatIllegalStateException()
        .isThrownBy(() ->
            commitWith(
                new TransactionSynchronization() {
                  @Override
                  public void beforeCommit(boolean readOnly) {
                    insertInSaga("a");
                  }
                }))
        .withMessageContaining("Sagas.run cannot be called inside");

    assertThat(shop.rows("orders")).isEmpty();
  }

  @Test
  void aStepThatThrowsIsNotRecordedIfTheCallersTransactionCatchesTheException() throws Exception {
    Callable<Object> step =
        () -> {
          StepGuard.begins(DataSourceUtils.getConnection(shop.database("orders")), "a");
          throw new IOException("no answer");
        };

    assertThatThrownBy(() ->
            shop.in()
                .required(() ->
                    assertThatThrownBy(() -> shop.in().required(step))
                        .isInstanceOf(IOException.class)))
        .isInstanceOf(UnexpectedRollbackException.class);

    assertThat(shop.bean(TransactionalStepGuard.class).undo("a", () -> {})).isFalse();
  }

  private static void rollBackTwoPhaseCommitAfter(Callable<?> work) {
    JdbcParticipant orders = new JdbcParticipant("orders", shop.database("orders")::getConnection);
    assertThatThrownBy(() ->
            TwoPhaseCommit.over(shop.bean(CoordinationStore.class))
                .run(transaction -> {
                  transaction.join(orders);
                  work.call();
                  insert("rolled back");
                  throw new IOException("the work fails");
                }))
        .hasMessage("the work fails");
  }

  @Test
  void aCompletedSagaKeepsItsWritesIfTheEnclosingPatternRollsBack() {
    rollBackTwoPhaseCommitAfter(() -> {
      runSaga("a", () -> insert("a"));
      return true;
    });

    assertThat(shop.rows("orders")).containsExactly("a");
  }

  @Test
  void aReadOnlyTransactionInsideTwoPatternsLeavesEachItsConnection() {
    rollBackTwoPhaseCommitAfter(() ->
        StepGuard.once(
            shop.database("orders")::getConnection,
            KEY,
            connection -> {
              shop.in().readOnly(() -> shop.rows("orders"));
              insert("a");
            }));

    assertThat(shop.rows("orders")).containsExactly("a");
  }

  @Test
  void aDataSourceOfTheParentContextTakesPartInAStep() {
    DataSource database = new DriverManagerDataSource(Applications.newDatabase());
    JdbcTemplate jdbc = new JdbcTemplate(database);
    jdbc.execute("create table item (id text)");
    try (GenericApplicationContext parent = new GenericApplicationContext()) {
      parent.registerBean(DataSource.class, () -> database);
      parent.refresh();

      Applications.bare()
          .withParent(parent)
          .run(child ->
              assertThatThrownBy(() ->
                      StepGuard.once(
                          database::getConnection,
                          KEY,
                          connection -> {
                            jdbc.update("insert into item values ('lost')");
                            throw new IOException("the step fails");
                          }))
                  .hasMessage("the step fails"));
    }

    assertThat(jdbc.queryForList("select id from item")).isEmpty();
  }
}
