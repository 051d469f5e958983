package dev.synod.stores.postgres;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.OracleContract;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.Integration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.postgresql.ds.PGSimpleDataSource;

/** In a schema of its own, whose function of the time of day reads a row. */
@UsesSharedServer
@Integration
class PostgresOraclePropertyTest implements OracleContract {

  private final PGSimpleDataSource connections = connections();
  private final HikariDataSource pool = SharedEngine.pool(connections);
  private PostgresStore store;

  /** The pool may connect at any time, and each of its connections needs the schema. */
  private static PGSimpleDataSource connections() {
    PGSimpleDataSource connections = SharedEngine.engine().dataSource();
    connections.setCurrentSchema("oracle");
    return connections;
  }

  @BeforeEach
  void open() {
    StoreDatabase.execute(
        connections, "drop schema if exists oracle cascade; create schema oracle");
    PostgresSchema.create(connections);
    StoreDatabase.execute(
        connections,
        "create table oracle_clock (micros bigint); insert into oracle_clock values (0);"
            + " create or replace function synod_now() returns bigint language sql volatile"
            + " as 'select micros from oracle_clock'");
    store = PostgresStore.over(pool, PostgresOptions.DEFAULT);
  }

  @AfterEach
  void close() {
    store.close();
    pool.close();
  }

  @Override
  public void setClock(long micros) {
    StoreDatabase.execute(pool, "update oracle_clock set micros = " + micros);
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  @Override
  public void tick() {}
}
