package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.testing.Large;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** What the guides state about Spring's transactions. */
@Large
class TransactionFactsTest extends LibraryFacts {
  @Nested
  class Transactions {
    @BeforeEach
    void register() {
      other.update("create unique index customer_email on customer (email)");
      other.update("insert into customer (email) values ('ann')");
    }

    @Test
    void aViolationThatIsCaughtInsideStillRollsBack() {
      Runnable duplicate = () -> customers.saveAndFlush(new Customer("ann"));
      assertThatThrownBy(() ->
              inTransaction(() ->
                  assertThatThrownBy(duplicate::run)
                      .isInstanceOf(DataIntegrityViolationException.class)))
          .isInstanceOf(UnexpectedRollbackException.class);
    }

    @Test
    void workContinuesAfterAViolationThatIsCaughtOutside() {
      assertThatThrownBy(() -> inTransaction(() -> customers.save(new Customer("ann"))))
          .isInstanceOf(DataIntegrityViolationException.class);
      inTransaction(() -> customers.save(new Customer("bob")));
      assertThat(number("select count(*) from customer")).isEqualTo(2);
    }

    @Test
    void withoutJpaTheRollbackAfterACaughtViolationIsSilent() {
      new TransactionTemplate(new JdbcTransactionManager(jdbc.getDataSource()))
          .executeWithoutResult(status -> {
            jdbc.update("update wallet set balance = 0");
            assertThatThrownBy(() -> jdbc.update("insert into customer (email) values ('ann')"))
                .isInstanceOf(DuplicateKeyException.class);
          });
      assertThat(number("select balance from wallet")).isEqualTo(100);
    }

    @Test
    void aMethodThatJoinsATransactionKeepsItsIsolationLevel() {
      Nesting nesting = bean(Nesting.class);
      assertThat(nesting.isolation()).isEqualTo("serializable");
      inTransaction(() -> assertThat(nesting.isolation()).isEqualTo("read committed"));
    }
  }

  @Nested
  class AfterCommit {
    private void afterCommit(Runnable work) {
      inTransaction(() -> context.publishEvent(new Committed(work)));
    }

    @Test
    void anExceptionDoesNotReachTheCaller() {
      List<String> calls = new ArrayList<>();
      afterCommit(() -> {
        calls.add("called");
        throw new IllegalStateException("the broker is down");
      });
      assertThat(calls).hasSize(1);
    }

    @Test
    void anEventOutsideATransactionIsDropped() {
      List<String> calls = new ArrayList<>();
      context.publishEvent(new Committed(() -> calls.add("called")));
      assertThat(calls).isEmpty();
    }

    @Test
    void aSaveIsLostUnlessItHasANewTransaction() {
      Runnable save = () -> wallets.save(new Wallet("bob", 0));
      afterCommit(save);
      assertThat(number("select count(*) from wallet")).isEqualTo(1);
      var separate = new TransactionTemplate(transactions.getTransactionManager());
      separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
      afterCommit(() -> separate.executeWithoutResult(status -> save.run()));
      assertThat(number("select count(*) from wallet")).isEqualTo(2);
    }
  }

  static class Caller {
    interface Work {
      void run() throws Exception;
    }

    @Transactional
    public void call(Work work) throws Exception {
      work.run();
    }
  }

  @Nested
  class InACallersTransaction {
    @Autowired Transfers transfers;

    @Test
    void aCheckedExceptionCommitsUnlessARuleCoversIt() {
      Caller caller = bean(Caller.class);
      Transfers repaired = bean(Transfers.Repaired.class);
      assertThatThrownBy(() -> caller.call(() -> repaired.transfer("ann", "nobody", 30)))
          .isInstanceOf(UnexpectedRollbackException.class);
      assertThat(number("select balance from wallet")).isEqualTo(100);
      assertThatThrownBy(() -> caller.call(() -> transfers.transfer("ann", "nobody", 30)))
          .isInstanceOf(Transfers.UnknownWalletException.class);
      assertThat(number("select balance from wallet")).isEqualTo(70);
    }

    @Test
    void anUncheckedRethrowRollsBackEvenACallOnThis() {
      Caller.Work tip =
          () -> {
            try {
              transfers.tip("ann", "nobody");
            } catch (Transfers.UnknownWalletException unknown) {
              throw new IllegalStateException(unknown);
            }
          };
      assertThatThrownBy(() -> bean(Caller.class).call(tip))
          .isInstanceOf(IllegalStateException.class);
      assertThat(number("select balance from wallet")).isEqualTo(100);
    }
  }
}
