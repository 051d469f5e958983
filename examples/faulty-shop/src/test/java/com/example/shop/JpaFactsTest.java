package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.testing.Large;
import jakarta.persistence.LockModeType;
import jakarta.persistence.OptimisticLockException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.orm.ObjectOptimisticLockingFailureException;

/** What the guides state about versions and the persistence context. */
@Large
class JpaFactsTest extends LibraryFacts {
  @Nested
  class Versions {
    private void sellWhile(Runnable concurrently) {
      inTransaction(() -> {
        Article article = entities.find(Article.class, "hat");
        CompletableFuture.runAsync(() -> inTransaction(concurrently)).join();
        article.stock--;
      });
    }

    @Test
    void aConflictIsThrownByTheCommit() {
      assertThatThrownBy(() -> sellWhile(() -> entities.find(Article.class, "hat").stock--))
          .isInstanceOf(ObjectOptimisticLockingFailureException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConflictPreventsAnExternalEffectOnlyAfterAFlush(boolean flush) {
      List<String> sent = new ArrayList<>();
      Runnable sell =
          () -> {
            entities.find(Article.class, "hat").stock--;
            other.update("update article set version = 1");
            if (flush) {
              entities.flush();
            }
            sent.add("sold");
          };
      assertThatThrownBy(() -> inTransaction(sell))
          .isInstanceOfAny(
              OptimisticLockException.class, ObjectOptimisticLockingFailureException.class);
      assertThat(sent).hasSize(flush ? 0 : 1);
    }

    @Test
    void aRetryOutsideTheTransactionAppliesBothSales() {
      try {
        sellWhile(() -> entities.find(Article.class, "hat").stock--);
      } catch (ObjectOptimisticLockingFailureException conflict) {
        sellWhile(() -> {});
      }
      assertThat(number("select stock from article")).isEqualTo(8);
    }

    @Test
    void aBulkUpdateBypassesTheVersion() {
      sellWhile(() -> entities.createQuery("update Article set stock = stock - 1").executeUpdate());
      assertThat(number("select stock from article")).as("after two sales").isEqualTo(9);
    }

    @Test
    void myBatisBypassesTheVersion(@Autowired Article.Table articles) {
      sellWhile(articles::sell);
      assertThat(number("select stock from article")).as("after two sales").isEqualTo(9);
    }

    @ParameterizedTest
    @ValueSource(
        strings = {
          "update Article set stock = stock - 1, version = version + 1",
          "update versioned Article set stock = stock - 1"
        })
    void aBulkUpdateThatIncrementsTheVersionIsNoticed(String update) {
      assertThatThrownBy(() -> sellWhile(() -> entities.createQuery(update).executeUpdate()))
          .isInstanceOf(ObjectOptimisticLockingFailureException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void aComparisonAcceptsOnlyTheCurrentVersion(int clientsVersion) {
      other.update("update article set version = 5");
      inTransaction(() -> {
        Article article = entities.find(Article.class, "hat");
        if (article.version == clientsVersion) {
          article.stock = 1;
        }
      });
      assertThat(number("select stock from article")).isEqualTo(clientsVersion == 5 ? 1 : 10);
    }

    @Test
    void anOldVersionThatIsCopiedIntoALoadedEntityIsIgnored() {
      other.update("update article set version = 5");
      inTransaction(() -> {
        Article article = entities.find(Article.class, "hat");
        article.version = 0;
        article.stock = 1;
      });
      assertThat(number("select stock from article")).isEqualTo(1);
    }
  }

  @Nested
  class PersistenceContext {
    @Test
    void aLockingQueryReturnsTheStaleEntityUntilItIsRefreshed() {
      inTransaction(() -> {
        wallets.findById("ann");
        other.update("update wallet set balance = 70");
        Wallet wallet = wallets.findLockedByCustomer("ann").orElseThrow();
        assertThat(wallet.balance()).isEqualTo(100);
        entities.refresh(wallet, LockModeType.PESSIMISTIC_WRITE);
        assertThat(wallet.balance()).isEqualTo(70);
      });
    }

    @Test
    void aLockingQueryExcludesOtherWriters() {
      inTransaction(() -> {
        wallets.findLockedByCustomer("ann");
        assertThatThrownBy(() -> other.execute("select * from wallet for update nowait"))
            .hasStackTraceContaining("could not obtain lock");
      });
    }

    @Test
    void anEntityLoadedBeforeAnUpdateQueryUndoesIt() {
      inTransaction(() -> {
        Wallet wallet = wallets.findById("ann").orElseThrow();
        wallets.debit("ann", 30);
        wallet.rename("savings");
      });
      assertThat(number("select balance from wallet")).isEqualTo(100);
    }

    @Test
    void dynamicUpdateProtectsOtherColumnsOnly() {
      inTransaction(() -> {
        var wallet = entities.find(Article.DynamicWallet.class, "ann");
        other.update("update wallet set balance = balance - 30, label = 'new'");
        wallet.balance -= 30;
      });
      assertThat(other.queryForMap("select balance, label from wallet"))
          .isEqualTo(Map.of("balance", 70, "label", "new"));
    }

    @Test
    void dynamicUpdateDoesNotProtectFromADetachedEntity() {
      var detached = entities.find(Article.DynamicWallet.class, "ann");
      other.update("update wallet set balance = 70");
      detached.label = "savings";
      inTransaction(() -> entities.merge(detached));
      assertThat(number("select balance from wallet")).isEqualTo(100);
    }

    @Test
    void saveWithAnAssignedIdOverwritesTheRow() {
      wallets.save(new Wallet("ann", 0));
      assertThat(number("select balance from wallet")).isZero();
    }
  }

  @Nested
  class SavingADeletedEntity {
    @Test
    void anAssignedIdRestoresTheRow() {
      Wallet detached = entities.find(Wallet.class, "ann");
      other.update("delete from wallet");
      wallets.save(detached);
      assertThat(number("select count(*) from wallet")).isEqualTo(1);
    }

    @Test
    void aGeneratedIdIsRejected() {
      Customer detached = customers.save(new Customer("ann"));
      other.update("delete from customer");
      assertThatThrownBy(() -> customers.save(detached))
          .isInstanceOf(ObjectOptimisticLockingFailureException.class);
    }

    @Test
    void aVersionIsRejected() {
      Article detached = entities.find(Article.class, "hat");
      other.update("delete from article");
      assertThatThrownBy(() -> inTransaction(() -> entities.merge(detached)))
          .isInstanceOf(OptimisticLockException.class);
    }
  }
}
