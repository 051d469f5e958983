package dev.synod.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.commit.JdbcParticipant;
import dev.synod.patterns.commit.TwoPhaseCommit;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.StepGuard;
import dev.synod.patterns.saga.StepKey;
import dev.synod.patterns.saga.StepRefusedException;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.spring.saga.TransactionalStepGuard;
import dev.synod.testing.Large;
import java.io.IOException;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Sagas, step guards and two-phase commits together with Spring's transactions, on JDBC and JPA.
 */
@ParameterizedClass
@ValueSource(classes = {Shop.Jdbc.class, Shop.Jpa.class})
@Large
class SpringTransactionsTest {

  private static final StepKey KEY = new StepKey("order", "17", "reserve");

  private static Shop shop;

  @Parameter Class<?> dataAccess;

  private final List<String> calls = new ArrayList<>();

  record Order(String id) {}

  @BeforeParameterizedClassInvocation
  static void start(Class<?> dataAccess) {
    shop = Shop.start(dataAccess);
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    shop.close();
  }

  @AfterEach
  void leaveNothingBound() {
    assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
    assertThat(TransactionSynchronizationManager.isSynchronizationActive()).isFalse();
    shop.empty();
  }

  private static Sagas<Order> sagas(Saga<Order> saga) {
    return Sagas.over(shop.bean(CoordinationStore.class), saga);
  }

  private static Sagas<Order> inserting() {
    return sagas(
        Saga.of("order", Order.class)
            .pivot(
                "insert",
                (order, key) -> new Order(shop.in().required(() -> shop.insert(order.id())))));
  }

  private static Connection current() {
    return DataSourceUtils.getConnection(shop.database("orders"));
  }

  static List<Exception> checkedExceptions() {
    return List.of(new StepRefusedException("sold out"), new IOException("no answer"));
  }

  @ParameterizedTest
  @MethodSource("checkedExceptions")
  void aTransactionalStepThatThrowsLeavesNothingToCompensate(Exception failure) throws Exception {
    Saga<Order> saga =
        Saga.of("order", Order.class)
            .step(
                "reserve",
                (order, key) ->
                    shop.in()
                        .required(() -> {
                          StepGuard.begins(current(), key.toString());
                          throw failure;
                        }),
                (order, key) ->
                    shop.in()
                        .required(() ->
                            StepGuard.undoes(current(), key.toString())
                                && calls.add("stock returned")));

    assertThat(sagas(saga).run("17", new Order("17"))).isInstanceOf(SagaOutcome.Compensated.class);
    assertThat(calls).isEmpty();
  }

  @Test
  void aTransactionWithoutAStepStillCommitsOnACheckedException() {
    assertThatThrownBy(() ->
            shop.in()
                .required(() -> {
                  shop.insert("declined");
                  throw new StepRefusedException("declined");
                }))
        .isInstanceOf(StepRefusedException.class);

    assertThat(shop.rows("orders")).containsExactly("declined");
  }

  @Test
  void aStepMayCatchACheckedExceptionOfAMethodThatItCalls() throws Exception {
    shop.in()
        .required(() -> {
          StepGuard.begins(current(), KEY.toString());
          assertThatThrownBy(() ->
                  shop.in()
                      .required(() -> {
                        throw new IOException("optional");
                      }))
              .isInstanceOf(IOException.class);
          return shop.insert("a");
        });

    assertThat(shop.rows("orders")).containsExactly("a");
  }

  @Test
  void recordingAStepOutsideATransactionFails() throws Exception {
    try (Connection connection = shop.database("orders").getConnection()) {
      assertThatIllegalStateException()
          .isThrownBy(() -> StepGuard.undoes(connection, "a"))
          .withMessageContaining("auto-commit");
    }
  }

  @Test
  void theGuardBeanRunsAnEffectOnceAndRollsBackOnACheckedException() throws Exception {
    TransactionalStepGuard guard = shop.bean(TransactionalStepGuard.class);

    assertThatThrownBy(() ->
            guard.once(
                KEY,
                () -> {
                  shop.insert("lost");
                  throw new StepRefusedException("sold out");
                }))
        .isInstanceOf(StepRefusedException.class);
    assertThat(guard.once(KEY, () -> shop.in().required(() -> shop.insert("a")))).isTrue();
    assertThat(guard.once(KEY, () -> shop.insert("twice"))).isFalse();
    assertThat(guard.undo(KEY, () -> shop.insert("undone"))).isTrue();
    assertThat(guard.undo(KEY, () -> shop.insert("undone twice"))).isFalse();
    assertThatThrownBy(() -> guard.once(KEY, () -> shop.insert("late")))
        .isInstanceOf(StepRefusedException.class);

    assertThat(shop.rows("orders")).containsExactly("a", "undone");
  }

  @Test
  void theGuardBeanCompensatesOnlyTheStepsThatTookEffect() throws Exception {
    TransactionalStepGuard guard = shop.bean(TransactionalStepGuard.class);
    Saga<Order> saga =
        Saga.of("order", Order.class)
            .step(
                "a",
                guard.action(order -> shop.insert("a")),
                guard.compensation(order -> shop.insert("a undone")))
            .step(
                "b",
                guard.action(order -> {
                  throw new StepRefusedException("sold out");
                }),
                guard.compensation(order -> shop.insert("b undone")));

    sagas(saga).run("17", new Order("17"));

    assertThat(shop.rows("orders")).containsExactly("a", "a undone");
  }

  @Test
  void theGuardBeanRollsBackWithItsCaller() throws Exception {
    TransactionalStepGuard guard = shop.bean(TransactionalStepGuard.class);

    assertThatIllegalStateException()
        .isThrownBy(() ->
            shop.in()
                .required(() -> {
                  guard.once(KEY, () -> shop.insert("a"));
                  throw new IllegalStateException("the caller fails");
                }));

    assertThat(guard.once(KEY, () -> shop.insert("b"))).isTrue();
    assertThat(shop.rows("orders")).containsExactly("b");
  }

  @Test
  void theGuardBeanRunsAtTheIsolationLevelThatTheEffectAsksFor() throws Exception {
    TransactionalStepGuard guard = shop.bean(TransactionalStepGuard.class);
    Callable<Boolean> level =
        () -> calls.add(shop.jdbc().queryForObject("show transaction_isolation", String.class));

    guard.once("a", () -> shop.in().serializable(level));
    guard.once("b", () -> shop.in().repeatableRead(level));
    guard.once("c", () -> shop.in().required(level));

    assertThat(calls).containsExactly("serializable", "repeatable read", "read committed");
  }

  @Test
  void aSagaInAReadWriteTransactionFailsBeforeItsFirstStep() throws Exception {
    Sagas<Order> sagas = inserting();
    Callable<Object> run = () -> sagas.run("17", new Order("17"));

    assertThatIllegalStateException()
        .isThrownBy(() -> shop.in().required(run))
        .withMessageContainingAll("Sagas.run", "Transactions.required", "rollback");
    assertThatIllegalStateException().isThrownBy(() -> shop.in().requiresNew(run));
    assertThatIllegalStateException().isThrownBy(() -> shop.in().serializable(run));
    assertThat(sagas.find("17")).isEmpty();
  }

  @Test
  void aSagaInAReadOnlyOrSuspendedTransactionCommitsItsSteps() throws Exception {
    Sagas<Order> sagas = inserting();

    shop.in().readOnly(() -> sagas.run("a", new Order("a")));
    shop.in().required(() -> shop.in().notSupported(() -> sagas.run("b", new Order("b"))));

    assertThat(shop.rows("orders")).containsExactly("a", "b");
  }

  @Test
  void anotherThreadCanRunASagaAndAGuardedStepWhileItsCallerIsInATransaction() throws Exception {
    TransactionalStepGuard guard = shop.bean(TransactionalStepGuard.class);
    Sagas<Order> sagas =
        sagas(
            Saga.of("order", Order.class)
                .pivot("insert", guard.action(order -> shop.insert(order.id()))));
    FutureTask<Object> async = new FutureTask<>(() -> sagas.run("a", new Order("a")));

    shop.in()
        .required(() -> {
          Thread.startVirtualThread(async);
          return async.get();
        });

    assertThat(shop.rows("orders")).containsExactly("a");
  }

  @Test
  void theGuardBeanCommitsWithATransactionThatRequiresNew() throws Exception {
    TransactionalStepGuard guard = shop.bean(TransactionalStepGuard.class);

    assertThatIllegalStateException()
        .isThrownBy(() ->
            shop.in()
                .required(() -> {
                  shop.in().requiresNew(() -> guard.once(KEY, () -> shop.insert("a")));
                  throw new IllegalStateException("the outer transaction fails");
                }));

    assertThat(guard.once(KEY, () -> shop.insert("twice"))).isFalse();
    assertThat(shop.rows("orders")).containsExactly("a");
  }

  private static boolean once(StepGuard.Effect effect) throws Exception {
    return StepGuard.once(shop.database("orders")::getConnection, KEY, effect);
  }

  @Test
  void jdbcTemplateInsideStepGuardCommitsAndRollsBackWithTheStep() throws Exception {
    assertThatThrownBy(() ->
            once(connection -> {
              shop.jdbc().update("insert into item values ('lost')");
              throw new IOException("fails");
            }))
        .isInstanceOf(IOException.class);
    once(connection -> shop.jdbc().update("insert into item values ('a')"));

    assertThat(shop.rows("orders")).containsExactly("a");
  }

  @Test
  void stepGuardInsideATransactionKeepsItsWritesApartFromTheCallers() {
    assertThatIllegalStateException()
        .isThrownBy(() ->
            shop.in()
                .required(() -> {
                  shop.insert("before");
                  once(connection -> shop.jdbc().update("insert into item values ('step')"));
                  shop.insert("after");
                  throw new IllegalStateException("the caller fails");
                }))
        .withMessage("the caller fails");

    assertThat(shop.rows("orders")).containsExactly("step");
  }

  @Test
  void aNestedSpringTransactionInsideStepGuardMayOnlyRead() throws Exception {
    assertThatIllegalStateException()
        .isThrownBy(() -> once(connection -> shop.in().required(() -> shop.insert("a"))))
        .withMessageContaining("TransactionalStepGuard");
    assertThatThrownBy(() ->
            once(connection -> {
              shop.in().readOnly(() -> shop.rows("orders"));
              shop.jdbc().update("insert into item values ('routed again')");
              throw new IOException("fails");
            }))
        .isInstanceOf(IOException.class);

    assertThat(shop.rows("orders")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"update", "execute", "query"})
  void anotherDatabaseInsideStepGuardCanBeReadButNotWritten(String method) {
    JdbcTemplate payments = new JdbcTemplate(shop.database("payments"));
    String insert = "insert into item values ('a')";

    assertThatThrownBy(() ->
            once(connection -> {
              calls.add("read " + shop.rows("payments"));
              switch (method) {
                case "update" -> payments.update(insert);
                case "execute" -> payments.execute(insert);
                default -> payments.queryForList(insert + " returning id");
              }
            }))
        .hasStackTraceContaining(
            method.equals("update") ? "would commit independently" : "read-only");

    assertThat(calls).containsExactly("read []");
    assertThat(shop.rows("payments")).isEmpty();
    assertThat(payments.update(insert)).as("the pool's connection can write again").isOne();
  }

  private static void inBoth(String id, boolean fails) {
    JdbcParticipant orders = new JdbcParticipant("orders", shop.database("orders")::getConnection);
    JdbcParticipant payments =
        new JdbcParticipant("payments", shop.database("payments")::getConnection);
    TwoPhaseCommit.over(shop.bean(CoordinationStore.class))
        .run(transaction -> {
          transaction.join(orders);
          shop.jdbc().update("insert into item values (?)", id);
          transaction.join(payments);
          new JdbcTemplate(shop.database("payments")).update("insert into item values (?)", id);
          if (fails) {
            throw new IllegalStateException("the work fails");
          }
        });
  }

  @Test
  void jdbcTemplateInsideTwoPhaseCommitUsesTheJoinedConnections() throws Exception {
    assertThatIllegalStateException()
        .isThrownBy(() -> inBoth("lost", true))
        .withMessage("the work fails");
    inBoth("a", false);
    shop.in()
        .readOnly(() -> {
          inBoth("b", false);
          return shop.rows("orders");
        });

    assertThat(shop.rows("orders")).containsExactly("a", "b");
    assertThat(shop.rows("payments")).containsExactly("a", "b");
  }

  @Test
  void twoPhaseCommitRejectsAWriteBeforeTheJoinAndAReadWriteCaller() {
    TwoPhaseCommit commit = TwoPhaseCommit.over(shop.bean(CoordinationStore.class));

    assertThatIllegalStateException()
        .isThrownBy(
            () -> commit.run(transaction -> shop.jdbc().update("insert into item values ('a')")))
        .withMessageContaining("Join that database first");
    assertThatIllegalStateException()
        .isThrownBy(() -> shop.in().required(() -> commit.call(transaction -> calls.add("ran"))))
        .withMessageContaining("TwoPhaseCommit.run cannot be called inside");

    assertThat(shop.rows("orders")).isEmpty();
    assertThat(calls).isEmpty();
  }
}
