package dev.synod.stores.mongodb;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static dev.synod.patterns.conformance.StoreUnderTest.nonce;
import static dev.synod.stores.mongodb.StoreCollection.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.mongodb.MongoCredential;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import dev.synod.fixtures.MongodbServer;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Capabilities.Replication;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.StoreException;
import dev.synod.testing.Essential;
import dev.synod.testing.GuideCode;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.time.Duration;
import java.util.regex.Pattern;
import org.bson.Document;
import org.junit.jupiter.api.Test;

/** A server that is no replica set, and asks who its clients are. */
@RequiresTool("mongod")
@Essential
class MongodbSingleServerTest implements OnMongodb {

  private MongodbStore store;

  @Override
  public CoordinationStore store() {
    return store;
  }

  @Test
  void aUserWithTheRightsOfTheGuideCanUseTheStoreAndNoOther() throws IOException {
    try (MongodbServer server = MongodbServer.start("--auth")) {
      server.admin(Document.parse("{createUser: 'root', pwd: 'change me', roles: ['root']}"));
      try (MongoClient root = login(server, "root", "admin");
          MongoClient user = login(server, "orders_app", "shop")) {
        MongodbStore.createSchema(root, SETTINGS);
        Pattern.compile("db\\.runCommand\\((.*?)\\)", Pattern.DOTALL)
            .matcher(GuideCode.after("## MongoDB", "docs/libraries/production.md"))
            .results()
            .forEach(typed -> root.getDatabase("shop").runCommand(Document.parse(typed.group(1))));
        store = MongodbStore.over(user, SETTINGS);

        Entry held = applied(Operation.claim("key", nonce(1), Bytes.EMPTY, LONG, Duration.ZERO));
        assertThat(refused(claim("key", 2))).isPresent();
        assertThat(entry("key").heldBy(nonce(1))).isTrue();
        assertThat(store.byKey("", "", 9)).hasSize(1);
        assertThat(store.due("", 9)).isEmpty();
        assertThatAReaderCanScan(server, root);
        applied(Operation.release(held, nonce(3)));
        assertThat(store.cleanUp(9)).isOne();
        assertThat(store.capabilities().replication()).isEqualTo(Replication.SINGLE_NODE);

        assertThatExceptionOfType(StoreException.class)
            .isThrownBy(() -> MongodbStore.over(user, SETTINGS.withCollection("other")))
            .withMessageContaining("not authorized")
            .matches(failure -> !failure.isTransient());
      }
    }
  }

  private static void assertThatAReaderCanScan(MongodbServer server, MongoClient root) {
    root.getDatabase("shop")
        .runCommand(Document.parse("{createUser: 'reader', pwd: 'change me', roles: ['read']}"));
    try (MongoClient reader = login(server, "reader", "shop")) {
      assertThat(MongodbStore.over(reader, SETTINGS).byKey("", "", 9)).hasSize(1);
    }
  }

  private static MongoClient login(MongodbServer server, String user, String database) {
    MongoCredential credential =
        MongoCredential.createCredential(user, database, "change me".toCharArray());
    return MongoClients.create(
        MongodbServer.connection(server.port()).credential(credential).build());
  }
}
