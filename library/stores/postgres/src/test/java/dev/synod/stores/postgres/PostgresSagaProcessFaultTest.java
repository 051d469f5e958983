package dev.synod.stores.postgres;

import dev.synod.patterns.crash.SagaKillContract;
import dev.synod.patterns.crash.SagaSite;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;

class PostgresSagaProcessFaultTest implements SagaKillContract {

  @BeforeAll
  static void create() {
    for (String database : List.of(PostgresSagaWorker.WAREHOUSE, PostgresSagaWorker.BANK)) {
      StoreDatabase.execute(SharedEngine.engine().dataSource(), "create database " + database);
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
    StoreDatabase.clear(SharedEngine.engine());
    return new Site(SharedEngine.engine().port());
  }
}
