package dev.synod.stores.dynamodb;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fixtures.Dynalite;
import dev.synod.patterns.conformance.ConnectionLossContract;
import dev.synod.patterns.conformance.FaultyProxy;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** With the dates that the server itself sends. */
@RequiresTool("dynalite")
@Essential
class DynamodbConnectionLossTest implements ConnectionLossContract {

  private final Settings settings = StoreTable.newNamespace().withTimeout(Duration.ofSeconds(1));
  private final FaultyProxy proxy = FaultyProxy.to(Dynalite.port());
  private Optional<DynamodbStore> store = Optional.empty();

  @BeforeEach
  void open() {
    await("the store opens, also on a busy machine", this::opens);
  }

  private boolean opens() {
    try {
      store = Optional.of(DynamodbStore.open(StoreTable.client(proxy.port()), settings));
    } catch (StoreException failure) {
      assertThat(failure.isTransient()).as(failure.getMessage()).isTrue();
    }
    return store.isPresent();
  }

  @AfterEach
  void close() {
    store.ifPresent(DynamodbStore::close);
    proxy.close();
  }

  @Override
  public CoordinationStore store() {
    return store.orElseThrow();
  }

  @Override
  public FaultyProxy proxy() {
    return proxy;
  }

  @Override
  public void tick() {
    LockSupport.parkNanos(200_000_000);
  }

  @Test
  void aLeaseEndsByTheDatesOfTheServer() {
    assertThat(untilKnown(claim("key", 1, shortLease()))).isInstanceOf(Result.Applied.class);

    await("another takes over", () -> untilKnown(claim("key", 2)) instanceof Result.Applied);
  }
}
