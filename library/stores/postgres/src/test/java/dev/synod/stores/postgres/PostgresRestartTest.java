package dev.synod.stores.postgres;

import static dev.synod.patterns.conformance.StoreUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.conformance.RestartContract;
import dev.synod.patterns.conformance.StalledCalls;
import dev.synod.patterns.conformance.StalledDiskContract;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.stores.jdbc.Schema;
import dev.synod.testing.DiskStall;
import dev.synod.testing.Integration;
import dev.synod.testing.RequiresTool;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@Integration
class PostgresRestartTest implements RestartContract, StalledDiskContract {

  private final PostgresServer engine = StoreDatabase.start();
  private final HikariDataSource pool = SharedEngine.pool(engine.dataSource());
  private final PostgresStore store = PostgresStore.over(pool, PostgresOptions.DEFAULT);

  @AfterEach
  void close() {
    store.close();
    pool.close();
    engine.close();
  }

  @Test
  @RequiresTool("strace")
  void noCallerOfAGroupGetsItsResultBeforeTheDiskHasIt() throws Exception {
    HeldUpStore groups = new HeldUpStore(pool, PostgresOptions.DEFAULT, Schema.DEFAULT);
    Entry running = applied(put("running", 1, Guard.absent(), ""));
    Operation[] writes = {
      put("running", 2, Guard.owner(running), "response"), put("new", 3, Guard.absent(), "")
    };
    StalledCalls calls = new StalledCalls();

    try (DiskStall stall = stallLog()) {
      for (HeldUpStore.Call call : groups.gather(writes)) {
        calls.start(call.toString(), () -> call.result().join() instanceof Result.Applied);
      }
      groups.release();
      stall.awaitBlockedWrite();
      calls.start(
          "group of retries",
          () -> groups.together(writes).stream().anyMatch(Result.Applied.class::isInstance));
      calls.crashAndVerify(stall, this::killAndRestart);
    }

    assertThat(writes).allMatch(write -> untilKnown(write) instanceof Result.Applied);
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  @Override
  public void killAndRestart() {
    engine.killAndRestart();
  }

  @Override
  public void tick() {}

  @Override
  public DiskStall stallLog() {
    return engine.stallLog();
  }

  @Override
  public DataSource database() {
    return pool;
  }
}
