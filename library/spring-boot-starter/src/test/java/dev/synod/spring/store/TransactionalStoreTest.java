package dev.synod.spring.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.spring.Applications;
import dev.synod.stores.h2.H2Store;
import dev.synod.testing.Large;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ApplicationContext;

/** What is committed with the rows of the application is in its database, wherever locks are. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Large
class TransactionalStoreTest {

  private static final Duration MOMENT = Duration.ofMillis(1);

  @TempDir private Path folder;

  private static void claimInATransaction(ApplicationContext application) throws SQLException {
    CoordinationStore store = application.getBean(TransactionalStore.class).store();
    try (Connection connection = application.getBean(DataSource.class).getConnection()) {
      connection.setAutoCommit(false);
      Result result =
          store
              .jdbcTransactions()
              .orElseThrow()
              .joining(connection)
              .apply(Operation.claim("key", new Nonce(1, 1), Bytes.EMPTY, MOMENT, Duration.ZERO));
      connection.commit();
      assertThat(result).isInstanceOf(Result.Applied.class);
    }
  }

  @Test
  void itIsTheOnlyOneIfAllIsInTheDatabase() {
    Applications.withDatabase()
        .run(application ->
            assertThat(application.getBean(TransactionalStore.class).store())
                .isSameAs(application.getBean(CoordinationStore.class)));
  }

  @Test
  void itIsInTheDatabaseIfLocksAreInAFile() {
    Applications.withDatabase()
        .withPropertyValues("synod.store.file=" + folder.resolve("synod"))
        .run(TransactionalStoreTest::claimInATransaction);
  }

  @Test
  void itIsInTheDatabaseIfLocksAreInAnotherDatabase() {
    Applications.withDatabase()
        .withBean(
            CoordinationStore.class,
            () -> H2Store.open(folder.resolve("other"), Durability.POWER_LOSS))
        .run(TransactionalStoreTest::claimInATransaction);
  }

  @Test
  void itForgetsWhatIsOverAlsoIfLocksAreElsewhere() {
    Applications.withDatabase()
        .withBean(CoordinationStore.class, () -> new MemoryStore(InstantSource.system()))
        .withPropertyValues("synod.store.clean-up-every=1ms")
        .run(application -> {
          claimInATransaction(application);
          CoordinationStore store = application.getBean(TransactionalStore.class).store();
          while (store.read("key").isPresent()) {
            Thread.onSpinWait();
          }
        });
  }
}
