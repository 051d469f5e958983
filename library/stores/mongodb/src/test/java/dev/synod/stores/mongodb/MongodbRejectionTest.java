package dev.synod.stores.mongodb;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static dev.synod.stores.mongodb.StoreCollection.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.model.Collation;
import com.mongodb.client.model.CollationStrength;
import com.mongodb.client.model.CreateCollectionOptions;
import dev.synod.fixtures.MongodbServer;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import dev.synod.testing.RequiresTool;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers and collections on which the store cannot meet its contract. */
@RequiresTool("mongod")
class MongodbRejectionTest {

  private static final String APPLICATION = "rejected";
  private static final int COMMAND_NOT_SUPPORTED = 115;
  private static final int INTERRUPTED = 11601;

  private final MongodbServer server = MongodbServer.shared();
  private final MongoClient client =
      MongoClients.create(
          MongodbServer.connection(server.port()).applicationName(APPLICATION).build());

  @BeforeEach
  void empty() {
    StoreCollection.emptied(server.client());
  }

  @AfterEach
  void close() {
    server.admin(new Document("configureFailPoint", "failCommand").append("mode", "off"));
    client.close();
  }

  private void failUpdatesWith(int code) {
    Document data =
        new Document("failCommands", List.of("findAndModify"))
            .append("errorCode", code)
            .append("appName", APPLICATION);
    server.admin(
        new Document("configureFailPoint", "failCommand")
            .append("mode", "alwaysOn")
            .append("data", data));
  }

  private static void assertPermanent(ThrowingCallable call, String message) {
    assertThatExceptionOfType(StoreException.class)
        .isThrownBy(call)
        .withMessageContaining(message)
        .matches(failure -> !failure.isTransient());
  }

  @ParameterizedTest
  @EnumSource(names = {"SECONDARY", "TERTIARY"})
  void aCollectionWithACollationIsRejected(CollationStrength strength) {
    Settings settings = SETTINGS.withCollection("collated-" + strength);
    Collation english = Collation.builder().locale("en").collationStrength(strength).build();
    client
        .getDatabase(settings.database())
        .createCollection(settings.collection(), new CreateCollectionOptions().collation(english));
    assertPermanent(() -> MongodbStore.createSchema(client, settings), "default collation");
    assertPermanent(() -> MongodbStore.over(client, settings), "default collation");
  }

  @ParameterizedTest
  @ValueSource(ints = {COMMAND_NOT_SUPPORTED, 168})
  void aServerThatLacksAFeatureIsAPermanentError(int code) {
    try (MongodbStore store = MongodbStore.over(client, SETTINGS)) {
      failUpdatesWith(code);
      assertPermanent(() -> store.apply(claim("key", 1)), "updating 'key'");
      assertPermanent(() -> MongodbStore.over(client, SETTINGS), "opening the store");
    }
  }

  @Test
  void aTransientErrorLeavesTheOutcomeUnknown() {
    failUpdatesWith(INTERRUPTED);
    try (MongodbStore store = MongodbStore.over(client, SETTINGS)) {
      assertThat(store.apply(claim("key", 1))).isInstanceOf(Result.Unknown.class);
    }
  }
}
