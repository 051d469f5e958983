package dev.synod.stores.dynamodb;

import dev.synod.patterns.conformance.CoordinationStoreContract;
import dev.synod.patterns.reference.Engine;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.RequiresTool;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RequiresTool("dynalite")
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
    store = DynamodbStore.over(wire.reset().client(), Dynalite.newNamespace());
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

  @Override
  @Test
  @Tag("soak")
  public void tokensAscendAlsoWhileOthersForgetTheTombstones() throws Exception {
    CoordinationStoreContract.super.tokensAscendAlsoWhileOthersForgetTheTombstones();
  }

  @Override
  @Test
  @Tag("soak")
  public void underRandomFaultsEachIncrementCountsOnce() {
    CoordinationStoreContract.super.underRandomFaultsEachIncrementCountsOnce();
  }

  @Override
  @Test
  @Tag("soak")
  public void noIncrementByCompareAndSetIsLost() throws Exception {
    CoordinationStoreContract.super.noIncrementByCompareAndSetIsLost();
  }

  @Override
  @Test
  @Tag("soak")
  public void sixteenClaimersSeeOneLockWithAscendingTokens() throws Exception {
    CoordinationStoreContract.super.sixteenClaimersSeeOneLockWithAscendingTokens();
  }

  @Override
  @Test
  @Tag("soak")
  public void sixteenClaimersSeeOneLockAlsoWhenRepliesAreLost() throws Exception {
    CoordinationStoreContract.super.sixteenClaimersSeeOneLockAlsoWhenRepliesAreLost();
  }
}
