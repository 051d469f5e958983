package dev.synod.stores.mongodb;

import static com.mongodb.client.model.Filters.and;
import static com.mongodb.client.model.Filters.eq;
import static com.mongodb.client.model.Filters.exists;
import static com.mongodb.client.model.Filters.expr;
import static com.mongodb.client.model.Filters.gt;
import static com.mongodb.client.model.Filters.gte;
import static com.mongodb.client.model.Filters.in;
import static com.mongodb.client.model.Filters.lte;
import static com.mongodb.client.model.Filters.not;
import static dev.synod.stores.mongodb.Fields.CHECKED_AT;
import static dev.synod.stores.mongodb.Fields.CREATED_BY;
import static dev.synod.stores.mongodb.Fields.FLOOR;
import static dev.synod.stores.mongodb.Fields.FORGET_AT;
import static dev.synod.stores.mongodb.Fields.KEY;
import static dev.synod.stores.mongodb.Fields.LEASE_END;
import static dev.synod.stores.mongodb.Fields.RELEASED;
import static dev.synod.stores.mongodb.Fields.REVISION;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.mongodb.MongoClientSettings;
import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.FindOneAndUpdateOptions;
import com.mongodb.client.model.IndexOptions;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.ReturnDocument;
import com.mongodb.client.model.UpdateOptions;
import com.mongodb.client.model.Updates;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.bson.Document;
import org.bson.conversions.Bson;
import org.bson.types.ObjectId;
import org.jspecify.annotations.Nullable;

/** The commands on the collection. The driver's exceptions pass through. */
final class Entries {

  /** A placeholder is only lost if a clean-up deletes the key between two requests. */
  private static final int MOST_UPDATES = 16;

  /** Appended to a prefix, it gives an upper bound for all keys with that prefix. */
  private static final String GREATEST =
      Character.toString(Character.MAX_CODE_POINT).repeat(Limits.STANDARD.keyBytes() / 4);

  private static final int FLOOR_KEY = 0;

  /** Entries have strings as keys, so no document has this one. */
  private static final int ABSENT_KEY = 1;

  private final MongoClient client;
  private final MongoDatabase database;
  private final MongoCollection<Document> documents;
  private final Deployment deployment;

  /**
   * Asks the server for its topology. It overrides the client's read and write concerns and read
   * preference.
   */
  Entries(MongoClient client, Settings settings) {
    this.client = client;
    this.database =
        client
            .getDatabase(settings.database())
            .withCodecRegistry(MongoClientSettings.getDefaultCodecRegistry())
            .withReadPreference(ReadPreference.primary())
            .withReadConcern(ReadConcern.LOCAL)
            .withTimeout(settings.timeout().toMillis(), MILLISECONDS);
    this.deployment = Deployment.of(hello());
    // A standalone MongoDB 8.0 acknowledges "majority" before the journal is written, even with
    // j: true.
    WriteConcern members = deployment.replicaSet() ? WriteConcern.MAJORITY : WriteConcern.W1;
    this.documents =
        database.getCollection(settings.collection()).withWriteConcern(members.withJournal(true));
  }

  Deployment deployment() {
    return deployment;
  }

  /** The floor comes last, since it shows that the collection is set up. */
  void createSchema() {
    documents.createIndex(
        Indexes.ascending(LEASE_END, KEY),
        new IndexOptions().name("due").partialFilterExpression(eq(RELEASED, false)));
    documents.createIndex(Indexes.ascending(FORGET_AT), new IndexOptions().name("forgettable"));
    documents.updateOne(eq(FLOOR_KEY), Updates.max(FLOOR, 0L), new UpdateOptions().upsert(true));
    checkSchema();
  }

  /**
   * Under a collation, different keys may be equal and prefixes are no ranges. The role may lack
   * {@code listCollections}, so a query finds out: only binary order puts "B" before "a".
   */
  void checkSchema() {
    floor(documents.find(eq(FLOOR_KEY)).first());
    Bson binary = expr(new Document("$lt", List.of("B", "a")));
    if (documents.find(and(eq(FLOOR_KEY), binary)).first() == null) {
      throw new StoreException(
          ("The collection %s has a default collation, under which different keys can compare as"
                  + " equal. Use a collection without a default collation.")
              .formatted(documents.getNamespace()),
          false,
          null);
    }
  }

  /**
   * Sends the store's update and read for a document that does not exist, so that a server that
   * lacks one of their features fails now and not at the first lock.
   */
  void checkFeatures() {
    Bson none = eq(ABSENT_KEY);
    Operation claim =
        Operation.claim(
            "probe", new Nonce(0, 1), Bytes.EMPTY, Duration.ofSeconds(1), Duration.ZERO);
    try {
      documents.findOneAndUpdate(none, Update.first(claim).pipeline());
      newest().find(none).projection(Fields.asOfNow()).first();
    } catch (MongoException failure) {
      // A role that only reads, or a set without a majority, can still open the store.
      if (ServerErrors.isRejection(failure)) {
        throw failure;
      }
    }
  }

  Result apply(Operation operation) {
    FindOneAndUpdateOptions options = updated().upsert(true);
    Update update = Update.first(operation);
    // The session is causally consistent: the floor is at least as new as the placeholder.
    try (ClientSession session = client.startSession()) {
      for (int sent = 0; sent < MOST_UPDATES; sent++) {
        Document document =
            Objects.requireNonNull(
                documents.findOneAndUpdate(
                    session, eq(operation.key()), update.pipeline(), options));
        Optional<Result> result = Update.result(document);
        if (result.isPresent()) {
          return result.get();
        }
        ReadConcern concern = deployment.replicaSet() ? ReadConcern.MAJORITY : ReadConcern.LOCAL;
        long floor = floor(documents.withReadConcern(concern).find(session, eq(FLOOR_KEY)).first());
        update = new Update(operation, document.getObjectId(CREATED_BY), floor);
      }
    }
    return new Result.Unknown("the key was repeatedly deleted while it was being created");
  }

  Optional<Entry> read(String key) {
    if (deployment.replicaSet()) {
      return Fields.entry(newest().find(eq(key)).projection(Fields.asOfNow()).first());
    }
    // A single server has no linearizable reads, and shows writes that are not in its journal yet.
    Document check = new Document("$set", new Document(CHECKED_AT, Fields.now()));
    return Fields.entry(documents.findOneAndUpdate(eq(key), List.of(check), updated()));
  }

  List<Entry> byKey(String prefix, String after, int limit) {
    return scan(and(startsWith(prefix), gt(KEY, after), exists(REVISION)), limit, KEY);
  }

  List<Entry> due(String prefix, int limit) {
    Bson ended = and(eq(RELEASED, false), lte(LEASE_END, nowMicros()), startsWith(prefix));
    // The clock may have been set back between the two requests.
    return scan(ended, limit, LEASE_END, KEY).stream().filter(entry -> !entry.held()).toList();
  }

  /** Raises the floor, and then deletes only entries whose revisions it covers. */
  int cleanUp(int limit) {
    Bson forgettable = lte(FORGET_AT, nowMicros());
    List<Document> found =
        documents
            .find(forgettable)
            .sort(Indexes.ascending(FORGET_AT))
            .projection(Projections.include(REVISION))
            .limit(limit)
            .into(new ArrayList<>());
    if (found.isEmpty()) {
      return 0;
    }
    long greatest = found.stream().mapToLong(one -> Fields.number(one, REVISION)).max().orElse(0);
    floor(documents.findOneAndUpdate(eq(FLOOR_KEY), Updates.max(FLOOR, greatest)));
    Bson keys = in(KEY, found.stream().map(one -> one.getString(KEY)).toList());
    Bson covered = not(gt(REVISION, greatest));
    return (int) documents.deleteMany(and(keys, forgettable, covered)).getDeletedCount();
  }

  private List<Entry> scan(Bson filter, int limit, String... order) {
    List<Entry> entries =
        newest()
            .find(filter)
            .sort(Indexes.ascending(order))
            .projection(Fields.asOfNow())
            .limit(limit)
            .batchSize(limit)
            .map(document -> Fields.entry(document).orElseThrow())
            .into(new ArrayList<>());
    if (!deployment.replicaSet() && !entries.isEmpty()) {
      awaitJournal();
    }
    return entries;
  }

  /** The journal is sequential, so a journaled write waits for all writes that a scan has seen. */
  private void awaitJournal() {
    try {
      documents.updateOne(eq(FLOOR_KEY), Updates.set(Fields.CHECKED_BY, new ObjectId()));
    } catch (MongoException failure) {
      // A role that cannot write runs no pattern, and can still list the entries.
      if (failure.getCode() != ServerErrors.UNAUTHORIZED) {
        throw failure;
      }
    }
  }

  /** Reads for which a majority confirms that the server is still the primary. */
  private MongoCollection<Document> newest() {
    return deployment.replicaSet()
        ? documents.withReadConcern(ReadConcern.LINEARIZABLE)
        : documents;
  }

  private static Bson startsWith(String prefix) {
    return and(gte(KEY, prefix), lte(KEY, prefix + GREATEST));
  }

  private static FindOneAndUpdateOptions updated() {
    return new FindOneAndUpdateOptions().returnDocument(ReturnDocument.AFTER);
  }

  private long floor(@Nullable Document document) {
    if (document == null) {
      throw new StoreException(
          "The collection %s is not initialized; call MongodbStore.createSchema first"
              .formatted(documents.getNamespace()),
          false,
          null);
    }
    return Fields.number(document, FLOOR);
  }

  /**
   * Reads the server's clock. A query can use its index for a constant, but perhaps not for an
   * expression with the clock.
   */
  @SuppressWarnings("JavaUtilDate") // the driver's type
  private long nowMicros() {
    return MILLISECONDS.toMicros(hello().getDate("localTime").getTime());
  }

  private Document hello() {
    return database.runCommand(new Document("hello", 1));
  }
}
