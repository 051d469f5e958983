package dev.synod.spring.store;

import static dev.synod.spring.store.Services.assertRefused;
import static dev.synod.spring.store.Services.keys;
import static dev.synod.spring.store.Services.locked;
import static dev.synod.spring.store.Services.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.spring.saga.TransactionalStepGuard;
import dev.synod.stores.postgres.PostgresSchema;
import dev.synod.testing.Integration;
import dev.synod.testing.Large;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/** Data sources that route, or that return the connection of the caller's transaction. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Large
class RoutingTest {

  private final HikariDataSource main = Services.pool(PostgresServer.durable().newDatabase().url());
  private final HikariDataSource tenant =
      Services.pool(PostgresServer.durable().newDatabase().url());
  private final DataSource router = Services.router(main, tenant);

  @AfterEach
  void close() {
    Services.TENANT.remove();
    main.close();
    tenant.close();
  }

  @Test
  void aRouterWithTenantsFailsAtStartupAlsoBehindProxies() {
    DataSource wrapped =
        new TransactionAwareDataSourceProxy(
            new DelegatingDataSource(new LazyConnectionDataSourceProxy(router)));
    for (DataSource database : List.of(router, wrapped)) {
      assertThat(DataSourceRouting.hasTenants(database)).isTrue();
      assertRefused(Services.on(database), "2 of its targets accept writes");
    }
    assertRefused(Services.on(Services.router(main, main)), "more may be added later");
    assertRefused(
        Services.on(router).withPropertyValues("synod.store.data-source=other"), "no DataSource");
  }

  @Test
  @Integration
  void locksSagasJobsAndLeadersOfATenantAreInTheChosenDatabase() {
    Services.Patterns.in(Services.on(new LazyConnectionDataSourceProxy(router)))
        .withPropertyValues("synod.store.data-source=dataSource")
        .run(application -> {
          Services.TENANT.set("a");
          locked(application, "outside", () -> {});
          transaction(application).executeWithoutResult(t -> locked(application, "in", () -> {}));
          Services.Patterns.run(application);

          assertThat(keys(main, "synod_entry"))
              .contains("lock/outside", "lock/in", "election/dispatcher")
              .anyMatch(key -> key.startsWith("lock/job/"));
          assertThat(new JdbcTemplate(tenant).queryForList("select * from synod_step")).isEmpty();
        });
  }

  @Test
  void joinedRecordsAreInTheTenantsDatabaseAndAreCleanedUpThere() {
    Services.on(router)
        .withBean(
            "coordination",
            DataSource.class,
            () -> Services.pool(PostgresServer.durable().newDatabase().url()))
        .withPropertyValues(
            "synod.store.data-source=coordination", "synod.store.clean-up-every=10ms")
        .run(application -> {
          CoordinationStore store = application.getBean(TransactionalStore.class).store();
          Services.TENANT.set("a");
          transaction(application)
              .executeWithoutResult(t ->
                  store
                      .jdbcTransactions()
                      .orElseThrow()
                      .joining(DataSourceUtils.getConnection(router))
                      .apply(Services.claim("record")));

          assertThat(keys(tenant, "synod_entry")).containsExactly("record");
          assertThat(keys(main, "synod_entry")).isEmpty();
          assertThat(application.getBean(CoordinationStore.class).read("record")).isEmpty();
          new JdbcTemplate(tenant).update("update synod_entry set lease_end = 0");
          while (!keys(tenant, "synod_entry").isEmpty()) {
            Thread.onSpinWait();
          }
        });
  }

  @Test
  @Integration
  void aGuardedStepIsRecordedInTheTenantsDatabase() {
    Services.on(router)
        .withPropertyValues("synod.store.data-source=dataSource")
        .run(application -> {
          Services.TENANT.set("a");
          application.getBean(TransactionalStepGuard.class).once("step", () -> {});

          assertThat(new JdbcTemplate(tenant).queryForList("select * from synod_step")).hasSize(1);
          assertThat(new JdbcTemplate(main).queryForList("select * from synod_step")).isEmpty();
        });
  }

  @Test
  @Integration
  void aRouterToAReadReplicaNeedsNoSetting() {
    tenant.setConnectionInitSql("set default_transaction_read_only = on");
    DataSource replicaByDefault = new LazyConnectionDataSourceProxy(Services.router(tenant, main));
    assertThat(DataSourceRouting.hasTenants(replicaByDefault)).isFalse();

    Services.on(replicaByDefault).run(application -> locked(application, "stock", () -> {}));

    assertThat(keys(main, "synod_entry")).containsExactly("lock/stock");
  }

  @Test
  @Integration
  void theStoreDoesNotJoinTheCallersTransactionThroughAProxy() {
    DataSource proxy =
        new TransactionAwareDataSourceProxy(new DriverManagerDataSource(main.getJdbcUrl()));
    Services.on(proxy)
        .run(application -> {
          JdbcTemplate jdbc = new JdbcTemplate(proxy);
          jdbc.execute("create table item (n int)");
          transaction(application)
              .executeWithoutResult(status -> {
                jdbc.update("insert into item values (1)");
                locked(application, "stock", () -> {});
                status.setRollbackOnly();
              });

          assertThat(jdbc.queryForList("select * from item")).isEmpty();
          assertThat(keys(main, "synod_entry")).containsExactly("lock/stock");
        });
  }

  @Test
  @Integration
  void routingThatCannotBeSeenAtStartupFailsTheCall() {
    DataSource custom =
        new DelegatingDataSource(main) {
          @Override
          public Connection getConnection() throws SQLException {
            return (Services.TENANT.get() == null ? main : tenant).getConnection();
          }
        };
    Services.on(custom)
        .run(application -> {
          locked(application, "stock", () -> {});
          Services.TENANT.set("a");
          assertThatThrownBy(() -> locked(application, "stock", () -> {}))
              .hasMessageContaining("synod.store.data-source");
        });
  }

  @Test
  @Integration
  void aWriteDuringATransactionDoesNotBypassARouterOfUnknownClass() {
    PostgresSchema.create(tenant);
    Services.on(Services.hiddenRouter(main, tenant))
        .run(application -> {
          CoordinationStore store = application.getBean(CoordinationStore.class);
          Services.TENANT.set("a");

          store.apply(Services.claim("outside"));
          transaction(application).execute(status -> store.apply(Services.claim("inside")));

          assertThat(keys(tenant, "synod_entry")).containsExactlyInAnyOrder("outside", "inside");
          assertThat(keys(main, "synod_entry")).isEmpty();
        });
  }
}
