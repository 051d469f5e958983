package dev.synod.stores.postgres;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static dev.synod.patterns.conformance.StoreUnderTest.nonce;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.testing.RequiresTool;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pooler of transactions between the store and its server. */
@RequiresTool("pgbouncer")
@UsesSharedServer
class PostgresPoolerTest {

  private static final int CLIENTS = 8;
  private static final int ROUNDS = 50;

  /** Prepared statements are missing on the next server connection, or are somebody else's. */
  @ParameterizedTest
  @ValueSource(strings = {"read committed", "repeatable read"})
  void operationsMayGoToAnotherServerConnectionEachTime(String isolation) throws Exception {
    String first = "set default_transaction_isolation = '" + isolation + "'";
    String prefix = "pooled/" + isolation.length() + "/";
    try (PgBouncer pooler = PgBouncer.start(SharedEngine.engine(), first);
        HikariDataSource pool = SharedEngine.pool(pooler.dataSource());
        PostgresStore store = PostgresStore.over(pool, PostgresOptions.DEFAULT);
        ExecutorService executor = Executors.newFixedThreadPool(CLIENTS)) {
      List<Callable<List<Result>>> clients = new ArrayList<>();
      for (int client = 0; client < CLIENTS; client++) {
        String key = prefix + client;
        clients.add(() -> rounds(store, key));
      }
      for (Future<List<Result>> results : executor.invokeAll(clients)) {
        assertThat(results.get()).hasSize(2 * ROUNDS).hasOnlyElementsOfType(Result.Applied.class);
      }
      assertThat(store.byKey(prefix, "", 100)).hasSize(CLIENTS);
    }
  }

  private static List<Result> rounds(PostgresStore store, String key) {
    return IntStream.range(0, ROUNDS).boxed().flatMap(n -> round(store, key, n).stream()).toList();
  }

  private static List<Result> round(PostgresStore store, String key, int number) {
    Result claimed = store.apply(claim(key, 2L * number + 1));
    return claimed instanceof Result.Applied(Entry held)
        ? List.of(claimed, store.apply(Operation.release(held, nonce(2L * number + 2))))
        : List.of(claimed);
  }

  @Test
  void aServerWithoutAPoolerIsToldFromOneWith() throws Exception {
    try (PgBouncer pooler = PgBouncer.start(SharedEngine.engine(), "select 1");
        var through = pooler.dataSource().getConnection();
        var direct = SharedEngine.engine().dataSource().getConnection()) {
      assertThat(PostgresSettings.read(through).pooled()).isTrue();
      assertThat(PostgresSettings.read(direct).pooled()).isFalse();
    }
  }
}
