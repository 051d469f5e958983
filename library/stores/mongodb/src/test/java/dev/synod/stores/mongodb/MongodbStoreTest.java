package dev.synod.stores.mongodb;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static dev.synod.stores.mongodb.StoreCollection.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.mongodb.client.MongoClient;
import dev.synod.fixtures.MongodbServer;
import dev.synod.patterns.conformance.CoordinationStoreContract;
import dev.synod.patterns.reference.Engine;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.time.Duration;
import org.bson.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@RequiresTool("mongod")
@Essential
class MongodbStoreTest implements CoordinationStoreContract, OnMongodb {

  private final MongoClient client = MongodbServer.shared().client();
  private MongodbStore store;

  @BeforeEach
  void open() {
    StoreCollection.emptied(client);
    store = MongodbStore.over(client, SETTINGS);
  }

  @Override
  public Engine engine() {
    return Engine.MONGODB;
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  /** Each write waits for the journal. {@link MongodbContentionSoakTest} runs the full counts. */
  @Override
  public int rounds(int full) {
    return full / 10;
  }

  @Test
  void anInterruptEndsNoCallAndIsKept() {
    Thread.currentThread().interrupt();
    try {
      applied(claim("key", 1));
      assertThat(entry("key").held()).isTrue();
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  @Test
  void aKeyThatLooksLikeAnExpressionIsText() {
    applied(claim("$$NOW", 1));
    applied(claim("0", 2));

    assertThat(store.byKey("$", "", 9)).singleElement().matches(one -> one.key().equals("$$NOW"));
    assertThat(store.byKey("", "", 9)).hasSize(2);
  }

  @Test
  void aCollectionThatIsNotSetUpIsNamed() {
    assertThatExceptionOfType(StoreException.class)
        .isThrownBy(() -> MongodbStore.over(client, SETTINGS.withCollection("other")))
        .withMessageContainingAll("shop.other", "createSchema")
        .matches(failure -> !failure.isTransient());
  }

  @Test
  void routersAndOldServersAreRefused() {
    assertThatExceptionOfType(StoreException.class)
        .isThrownBy(() -> Deployment.of(Document.parse("{msg: 'isdbgrid', maxWireVersion: 25}")))
        .withMessageContaining("Sharded clusters are not supported");
    assertThatExceptionOfType(StoreException.class)
        .isThrownBy(() -> Deployment.of(Document.parse("{maxWireVersion: 9}")))
        .withMessageContaining("5.0 or later");
  }

  @Test
  void badSettingsAreNamed() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Settings.in("a.b"))
        .withMessageContaining("database 'a.b'");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SETTINGS.withCollection("$cmd"))
        .withMessageContaining("collection '$cmd'");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SETTINGS.withTimeout(Duration.ZERO))
        .withMessageContaining("timeout PT0S");
  }
}
