package dev.synod.stores.mongodb;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static dev.synod.patterns.conformance.StoreUnderTest.nonce;
import static dev.synod.patterns.conformance.StoreUnderTest.put;
import static dev.synod.stores.mongodb.StoreCollection.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import com.mongodb.event.CommandListener;
import com.mongodb.event.CommandStartedEvent;
import dev.synod.fixtures.MongodbServer;
import dev.synod.patterns.conformance.StoredData;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.testing.RequiresTool;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.bson.BsonDocument;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the store sends, and what happens if others act between two of its commands. */
@RequiresTool("mongod")
class MongodbCommandsTest implements OnMongodb, CommandListener {

  private final MongodbServer server = MongodbServer.shared();
  private final List<BsonDocument> commands = new CopyOnWriteArrayList<>();
  private final Map<Integer, Runnable> beforeCommand = new ConcurrentHashMap<>();
  private MongoCollection<Document> documents;
  private MongodbStore store;
  private MongodbStore other;

  @BeforeEach
  void open() {
    documents = StoreCollection.emptied(server.client());
    other = MongodbStore.over(server.client(), SETTINGS);
    store =
        MongodbStore.open(
            MongodbServer.connection(server.port())
                .writeConcern(WriteConcern.UNACKNOWLEDGED)
                .readPreference(ReadPreference.secondary())
                .addCommandListener(this)
                .build(),
            SETTINGS);
    commands.clear();
  }

  @AfterEach
  void closeTheOther() {
    other.close();
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  @Override
  public void commandStarted(CommandStartedEvent event) {
    commands.add(event.getCommand().clone());
    Runnable action = beforeCommand.remove(commands.size());
    if (action != null) {
      action.run();
    }
  }

  private List<String> sentBy(Runnable call) {
    commands.clear();
    call.run();
    return commands.stream().map(BsonDocument::getFirstKey).toList();
  }

  @Test
  void operationsTakeTheRoundTripsOfTheManual() {
    assertThat(sentBy(() -> applied(claim("key", 1))))
        .containsExactly("findAndModify", "find", "findAndModify");
    Entry held = entry("key");

    assertThat(sentBy(() -> refused(claim("key", 2)))).hasSize(1);
    assertThat(sentBy(() -> applied(Operation.renew(held, nonce(3), LONG)))).hasSize(1);
    assertThat(sentBy(() -> applied(Operation.release(held, nonce(4))))).hasSize(1);
    assertThat(sentBy(() -> applied(claim("key", 5)))).hasSize(1);
    assertThat(sentBy(() -> store.read("key"))).hasSize(1);
    assertThat(sentBy(() -> store.byKey("", "", 9))).hasSize(1);
    assertThat(sentBy(() -> store.due("", 9))).hasSize(2);
    assertThat(sentBy(() -> store.cleanUp(9))).hasSize(2);
  }

  @Test
  void theConcernsAreTheStoresAndNotTheClients() {
    applied(claim("key", 1));
    entry("key");

    assertThat(commands.getFirst().get("writeConcern"))
        .isEqualTo(BsonDocument.parse("{w: 'majority', j: true}"));
    assertThat(commands.get(1).getDocument("readConcern")).containsKey("afterClusterTime");
    assertThat(commands.getLast().get("readConcern"))
        .isEqualTo(BsonDocument.parse("{level: 'linearizable'}"));
  }

  @Test
  void aRevisionAscendsAlthoughTheKeyCameAndWentAfterTheFloorWasRead() {
    AtomicLong deleted = new AtomicLong();
    beforeCommand.put(
        3,
        () -> {
          // Revisions are far ahead of the clock, as after it was set back.
          documents.updateOne(Filters.eq(0), Updates.set("floor", StoredData.FAR));
          deleted.set(releasedByTheOther(10));
          other.cleanUp(9);
        });

    assertThat(applied(claim("key", 1)).revision()).isGreaterThan(deleted.get());
    assertThat(deleted.get()).isGreaterThan(StoredData.FAR);
  }

  @Test
  void aCleanUpKeepsWhatWasWrittenAfterItRaisedTheFloor() {
    releasedByTheOther(10);
    AtomicLong later = new AtomicLong();
    beforeCommand.put(4, () -> later.set(releasedByTheOther(20)));

    assertThat(store.cleanUp(9)).isZero();
    assertThat(entry("key").revision()).isEqualTo(later.get());
  }

  private long releasedByTheOther(long nonce) {
    Operation claim = Operation.claim("key", nonce(nonce), Bytes.EMPTY, LONG, Duration.ZERO);
    Entry held = ((Result.Applied) other.apply(claim)).entry();
    Result released = other.apply(Operation.release(held, nonce(nonce + 1)));
    return ((Result.Applied) released).entry().revision();
  }

  @Test
  void aPlaceholderIsNoEntryAndIsDeletedInTheEnd() {
    assertThat(refused(put("key", 1, new Guard.Revision(7), "x"))).isEmpty();

    assertThat(store.read("key")).isEmpty();
    assertThat(store.byKey("", "", 9)).isEmpty();
    assertThat(store.cleanUp(9)).isZero();
    documents.updateOne(Filters.eq("key"), Updates.inc("forgetAt", -60_000_000L));
    assertThat(store.cleanUp(9)).isOne();
  }

  @Test
  void scansAndCleanUpsExamineNoEntryThatTheyDoNotNeed() {
    for (int number = 0; number < 20; number++) {
      applied(claim("held/" + number, number));
    }
    long before = examined();

    store.due("", 9);
    store.cleanUp(9);
    store.byKey("other/", "", 9);

    assertThat(examined() - before).isLessThan(20);
  }

  private long examined() {
    return server
        .admin(new Document("serverStatus", 1))
        .getEmbedded(List.of("metrics", "queryExecutor", "scannedObjects"), Long.class);
  }
}
