package dev.synod.stores.postgres;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static dev.synod.patterns.conformance.StoreUnderTest.nonce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.fixtures.PostgresDatabase;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.StoreUnderTest;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.Large;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Removes each safeguard from the update that claims a lock, on its way to a real server. */
@UsesSharedServer
@Large
class OverwriteMutationTest {

  private static PostgresDatabase database;

  private record Client(CoordinationStore store) implements StoreUnderTest {
    @Override
    public void tick() {}
  }

  @BeforeAll
  static void createDatabase() {
    database = SharedEngine.engine().newDatabase();
  }

  @Test
  void theUnchangedUpdateKeepsAllRulesOfAClaim() {
    assertRulesOfAClaim(UnaryOperator.identity());
  }

  @ParameterizedTest(name = "{2}")
  @CsvSource(
      delimiter = '|',
      value = {
        "e.released or e.lease_end <= synod_now() | true | a held lock is refused",
        "and not (e.nonce_high | and not (false and e.nonce_high | a repetition has no effect",
        "e.revision + 1 | 0 | tokens rise after the clock was set back"
      })
  void aMutantBreaksItsRule(String safeguard, String replacement, String rule) {
    assertThatThrownBy(() ->
            assertRulesOfAClaim(sql ->
                sql.startsWith("update synod_entry e") ? sql.replace(safeguard, replacement) : sql))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(rule);
  }

  private static void assertRulesOfAClaim(UnaryOperator<String> mutation) {
    PGSimpleDataSource connections = SharedEngine.engine().dataSource();
    connections.setDatabaseName(database.name());
    PostgresSchema.create(connections);
    DataSource mutating = rewriteSql(DataSource.class, connections, mutation);
    try (PostgresStore store = PostgresStore.over(mutating, PostgresOptions.DEFAULT)) {
      database.execute("delete from synod_entry");
      Client client = new Client(store);
      client.applied(claim("key", 1));
      store.apply(claim("key", 2));
      assertThat(client.entry("key").heldBy(nonce(1))).as("a held lock is refused").isTrue();

      database.execute("update synod_entry set lease_end = synod_now(), revision = 2 * revision");
      long expired = client.entry("key").revision();
      store.apply(claim("key", 1));
      assertThat(client.entry("key").held()).as("a repetition has no effect").isFalse();
      assertThat(client.applied(claim("key", 3)).revision())
          .as("tokens rise after the clock was set back")
          .isGreaterThan(expired);
    }
  }

  private static <T> T rewriteSql(Class<T> type, T real, UnaryOperator<String> mutation) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) -> {
              if (method.getName().equals("prepareStatement")) {
                arguments[0] = mutation.apply((String) arguments[0]);
              }
              try {
                Object result = method.invoke(real, arguments);
                return method.getName().equals("getConnection")
                    ? rewriteSql(Connection.class, (Connection) result, mutation)
                    : result;
              } catch (InvocationTargetException failure) {
                throw failure.getCause();
              }
            }));
  }
}
