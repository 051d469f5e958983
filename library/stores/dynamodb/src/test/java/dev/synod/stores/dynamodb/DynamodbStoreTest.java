package dev.synod.stores.dynamodb;

import dev.synod.fixtures.Dynalite;
import dev.synod.patterns.conformance.CoordinationStoreContract;
import dev.synod.patterns.reference.Engine;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

@RequiresTool("dynalite")
@Essential
class DynamodbStoreTest implements CoordinationStoreContract {

  private static Wire wire;
  private DynamodbStore store;

  @BeforeAll
  static void connect() {
    wire = new Wire(Dynalite.port());
  }

  @AfterAll
  static void disconnect() {
    wire.client().close();
  }

  @BeforeEach
  void open() {
    store = DynamodbStore.over(wire.reset().client(), StoreTable.newNamespace());
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Override
  public Engine engine() {
    return Engine.DYNAMODB;
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  /** More than the margin of any answer, however slow the machine is. */
  @Override
  public void tick() {
    wire.pass(Duration.ofMinutes(2));
  }

  /** An operation takes up to four HTTP requests, and dynalite serves them one at a time. */
  @Override
  public int rounds(int full) {
    return Math.max(2, full / 10);
  }
}
