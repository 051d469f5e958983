package dev.synod.stores.postgres;

import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.crash.ShopOperations;
import dev.synod.patterns.crash.ShopSoakContract;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

class PostgresShopSoakTest implements ShopSoakContract {

  @TempDir private Path folder;
  private final PostgresServer engine = StoreDatabase.start();

  @AfterEach
  void stop() {
    engine.close();
  }

  @Override
  public ShopOperations site() throws Exception {
    return PostgresShop.create(engine, folder.resolve("password"));
  }
}
