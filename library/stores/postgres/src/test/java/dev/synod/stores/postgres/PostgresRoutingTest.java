package dev.synod.stores.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.Sql;
import dev.synod.testing.Integration;
import dev.synod.testing.Large;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** Data sources that select the destination of a connection by the calling thread. */
@UsesSharedServer
@Large
class PostgresRoutingTest {

  private static final int REQUESTS = 200;
  private static final ThreadLocal<Integer> TENANT = ThreadLocal.withInitial(() -> 0);

  private interface Router {
    Connection connect(int tenant) throws SQLException;
  }

  /** The clones have equal contents and object IDs. */
  @Test
  void eachRecordIsInTheDatabaseOfItsTenant() throws Exception {
    PGSimpleDataSource original = PostgresMigrationTest.newDatabase("routed");
    PostgresSchema.create(original);
    PGSimpleDataSource clone = SharedEngine.engine().dataSource();
    StoreDatabase.execute(clone, "create database routed_clone template routed");
    clone.setDatabaseName("routed_clone");

    try (HikariDataSource first = SharedEngine.pool(original, 4);
        HikariDataSource second = SharedEngine.pool(clone, 4)) {
      assertRunOnceForTheirTenants(tenant -> (tenant == 0 ? first : second).getConnection());
    }
  }

  @Test
  @Integration
  void eachRecordIsInTheSchemaThatAPooledConnectionIsSwitchedTo() throws Exception {
    PGSimpleDataSource database = PostgresMigrationTest.newDatabase("routed_by_schema");
    PostgresSchema.create(database, Schema.named("tenant0"));
    PostgresSchema.create(database, Schema.named("tenant1"));

    try (HikariDataSource pool = SharedEngine.pool(database, 4)) {
      assertRunOnceForTheirTenants(tenant -> with(pool, "set search_path = tenant" + tenant));
    }
  }

  @Test
  @Integration
  void eachRecordBelongsToItsTenantUnderRowLevelSecurity() throws Exception {
    PGSimpleDataSource database = PostgresMigrationTest.newDatabase("routed_by_policy");
    PostgresSchema.create(database);
    StoreDatabase.execute(
        database,
        """
        set app.tenant = 0;
        create role routed_app login;
        grant all on synod_entry, synod_floor to routed_app;
        alter table synod_entry add tenant text default current_setting('app.tenant'),
          enable row level security;
        create policy own on synod_entry using (tenant = current_setting('app.tenant'))
        """);
    database.setUser("routed_app");

    try (HikariDataSource pool = SharedEngine.pool(database, 4)) {
      assertRunOnceForTheirTenants(tenant -> with(pool, "set app.tenant = " + tenant));
    }
  }

  private static Connection with(DataSource pool, String setting) throws SQLException {
    Connection connection = pool.getConnection();
    Sql.update(connection, setting);
    return connection;
  }

  private static void assertRunOnceForTheirTenants(Router router) throws Exception {
    DataSource routed =
        (DataSource)
            Proxy.newProxyInstance(
                Router.class.getClassLoader(),
                new Class<?>[] {DataSource.class},
                (proxy, method, arguments) -> router.connect(TENANT.get()));
    AtomicInteger runs = new AtomicInteger();
    try (PostgresStore store = PostgresStore.over(routed, PostgresOptions.DEFAULT);
        ExecutorService threads = Executors.newFixedThreadPool(8)) {
      Idempotency idempotency = Idempotency.over(store);
      List<Callable<Object>> requests = new ArrayList<>();
      for (int request = 0; request < REQUESTS; request++) {
        int tenant = request % 2;
        IdempotencyScope scope = new IdempotencyScope("tenant" + tenant, "pay");
        IdempotencyKey key = new IdempotencyKey("key" + request);
        requests.add(() -> {
          TENANT.set(tenant);
          return idempotency.run(scope, key, "body", () -> "run " + runs.incrementAndGet());
        });
      }
      for (int round = 0; round < 2; round++) {
        for (Future<Object> response : threads.invokeAll(requests)) {
          response.get();
        }
      }
    }

    assertThat(runs).hasValue(REQUESTS);
    String records = "select count(*) from synod_entry";
    for (int tenant = 0; tenant < 2; tenant++) {
      try (Connection connection = router.connect(tenant)) {
        assertThat(Sql.numbers(connection, records)).containsExactly(REQUESTS / 2L);
      }
    }
  }
}
