package dev.synod.stores.h2;

import dev.synod.patterns.conformance.StalledDiskContract;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.stores.jdbc.Schema;
import dev.synod.testing.DiskStall;
import dev.synod.testing.Integration;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** H2 shows a commit to other sessions before it writes it to the file. */
@ParameterizedClass
@EnumSource(
    value = Durability.class,
    names = {"PROCESS_CRASH", "POWER_LOSS"})
@Integration
class H2StalledDiskTest implements StalledDiskContract {

  private final Durability durability;
  @TempDir private Path directory;
  private H2Server server;
  private CoordinationStore store;

  H2StalledDiskTest(Durability durability) {
    this.durability = durability;
  }

  @BeforeEach
  void open() {
    server = new H2Server(directory);
    H2Store.createSchema(database(), Schema.DEFAULT);
    store = otherClient();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  @Override
  public CoordinationStore otherClient() {
    return H2Store.over(database(), durability);
  }

  @Override
  public DataSource database() {
    return server.dataSource();
  }

  @Override
  public DiskStall stallLog() {
    return server.stallLog();
  }

  @Override
  public void killAndRestart() {
    server.killAndRestart();
  }

  @Override
  public void tick() {}
}
