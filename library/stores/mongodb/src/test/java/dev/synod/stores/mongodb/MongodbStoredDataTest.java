package dev.synod.stores.mongodb;

import static dev.synod.stores.mongodb.StoreCollection.SETTINGS;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import dev.synod.fixtures.MongodbServer;
import dev.synod.patterns.conformance.StoredData;
import dev.synod.patterns.conformance.StoredDataContract;
import dev.synod.patterns.conformance.StoredTransactionsContract;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bson.Document;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The documents of each format, one a line in extended JSON. */
@RequiresTool("mongod")
@Essential
class MongodbStoredDataTest {

  private final MongoClient client = MongodbServer.shared().client();
  private final MongoCollection<Document> documents = StoreCollection.emptied(client);

  @Nested
  class Format1 implements StoredDataContract, StoredTransactionsContract, OnMongodb {
    private MongodbStore store;

    String recording() {
      return "format-1.jsonl";
    }

    @BeforeEach
    void restore() throws IOException {
      documents.deleteMany(Filters.empty());
      try (InputStream file = getClass().getResourceAsStream(recording())) {
        String lines = new String(file.readAllBytes(), StandardCharsets.UTF_8);
        documents.insertMany(lines.lines().map(Document::parse).toList());
      }
      MongodbStore.createSchema(client, SETTINGS);
      store = MongodbStore.over(client, SETTINGS);
    }

    @Override
    public CoordinationStore store() {
      return store;
    }
  }

  @Nested
  class Release43871858 extends Format1 {
    @Override
    public boolean describesRequests() {
      return true;
    }

    @Override
    String recording() {
      return "format-1-43871858.jsonl";
    }
  }

  @Nested
  class Release0a254c921 extends Release43871858 {
    @Override
    String recording() {
      return "format-1-0a254c921.jsonl";
    }
  }

  @Nested
  class Releaseedf431041 extends Release43871858 {
    @Override
    String recording() {
      return "format-1-edf431041.jsonl";
    }
  }

  @Nested
  class Release97bf3545d extends Release43871858 {
    @Override
    String recording() {
      return "format-1-97bf3545d.jsonl";
    }
  }

  @Test
  @Tag("recording")
  void recordWhatThisVersionWrites() throws Exception {
    try (MongodbStore store = MongodbStore.over(client, SETTINGS)) {
      StoredData.write(store);
    }
    JsonWriterSettings exact = JsonWriterSettings.builder().outputMode(JsonMode.EXTENDED).build();
    List<String> lines = new ArrayList<>();
    for (Document document : documents.find().sort(new Document("_id", 1))) {
      lines.add(movedToTheFuture(document).toJson(exact));
    }
    Files.write(Path.of("target", "format.jsonl"), lines);
  }

  /** As {@link StoredData#moveToTheFuture}. */
  private static Document movedToTheFuture(Document document) {
    document.replace("floor", StoredData.FAR);
    if (Fields.number(document, "leaseEnd") > Fields.number(document, "revision") + 1_000_000) {
      document.put("leaseEnd", StoredData.FAR);
      document.put("forgetAt", StoredData.FAR + document.getLong("retention"));
    } else if (document.containsKey("forgetAt")) {
      document.put("forgetAt", StoredData.FAR);
    }
    return document;
  }
}
