package dev.synod.spring.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

@Large
class JobInTransactionTest {

  static class Accounts {
    private final CoordinationStore store;
    private Optional<Entry> lockAfterCommit = Optional.empty();

    Accounts(CoordinationStore store) {
      this.store = store;
    }

    @Transactional
    @OnOneInstance(name = "balance")
    void balance() {
      TransactionSynchronizationManager.registerSynchronization(
          new TransactionSynchronization() {
            @Override
            public void afterCommit() {
              lockAfterCommit = store.read("lock/job/balance");
            }
          });
    }

    Optional<Entry> lockAfterCommit() {
      return lockAfterCommit;
    }
  }

  @Test
  void theNextInstanceSeesWhatTheJobHasWritten() {
    Applications.withDatabase()
        .withConfiguration(
            AutoConfigurations.of(
                AopAutoConfiguration.class,
                DataSourceTransactionManagerAutoConfiguration.class,
                TransactionAutoConfiguration.class))
        .withBean(Accounts.class)
        .run(application -> {
          Accounts accounts = application.getBean(Accounts.class);
          accounts.balance();
          assertThat(accounts.lockAfterCommit().map(Entry::held)).hasValue(true);
        });
  }
}
