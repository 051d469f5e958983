package dev.synod.stores.mongodb;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import java.time.Duration;
import org.bson.Document;

/** The collection that the store's tests use. */
final class StoreCollection {

  static final Settings SETTINGS = Settings.in("shop").withTimeout(Duration.ofMinutes(1));

  private StoreCollection() {}

  /** The collection of {@link #SETTINGS}, set up and without entries. */
  static MongoCollection<Document> emptied(MongoClient client) {
    MongoCollection<Document> documents =
        client
            .getDatabase(SETTINGS.database())
            .getCollection(SETTINGS.collection())
            .withWriteConcern(WriteConcern.MAJORITY.withJournal(true));
    documents.deleteMany(Filters.ne("_id", 0));
    if (documents.replaceOne(Filters.eq(0), new Document("floor", 0L)).getMatchedCount() == 0) {
      MongodbStore.createSchema(client, SETTINGS);
    }
    return documents;
  }
}
