package dev.synod.stores.postgres;

import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.crash.SagaKillContract;
import dev.synod.patterns.crash.SagaSite;
import dev.synod.testing.Essential;
import dev.synod.testing.Integration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;

@Integration
@Essential
class PostgresSagaProcessFaultTest implements SagaKillContract {

  @AutoClose private static final PostgresServer SERVER = StoreDatabase.start();

  @BeforeAll
  static void create() {
    for (String database : List.of(PostgresSagaWorker.WAREHOUSE, PostgresSagaWorker.BANK)) {
      StoreDatabase.execute(SERVER.dataSource(), "create database " + database);
    }
  }

  private record Site(int port) implements SagaSite {

    @Override
    public List<String> workerCommand() {
      return PostgresSagaWorker.command(port);
    }

    @Override
    public Shop openShop() {
      return PostgresSagaWorker.open(port);
    }
  }

  @Override
  public SagaSite site() {
    StoreDatabase.clear(SERVER);
    return new Site(SERVER.port());
  }
}
