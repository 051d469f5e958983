package dev.synod.stores.postgres;

import dev.synod.patterns.crash.ShopOperations;
import dev.synod.patterns.crash.ShopSoakContract;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

class PostgresShopSoakTest implements ShopSoakContract {

  @TempDir private Path folder;
  private final PostgresEngine engine = PostgresEngine.start(Map.of());

  @AfterEach
  void stop() {
    engine.close();
  }

  @Override
  public ShopOperations site() throws Exception {
    return PostgresShop.create(engine, folder.resolve("password"));
  }
}
