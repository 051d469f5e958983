package dev.synod.clients;

import static org.assertj.core.api.Assertions.catchThrowable;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.bson.BsonDocument;
import org.bson.Document;
import org.bson.RawBsonDocument;

/** The driver, against the primary of a replica set that loses the response to the first update. */
final class MongodbFacts {

  private static final String DRIVER = "MongoDB driver";
  private static final int OP_REPLY = 1;
  private static final int OP_QUERY = 2004;

  private static final String HELLO =
      """
      {ok: 1, ismaster: true, isWritablePrimary: true, setName: 'set', minWireVersion: 0,
       maxWireVersion: 21, logicalSessionTimeoutMinutes: 30, n: 1, nModified: 1}
      """;

  private MongodbFacts() {}

  @Fact(of = DRIVER, when = "updateOne loses its connection to a replica set")
  static String updateOne(Setting setting) throws IOException {
    return update(setting, stock -> stock.updateOne(Filters.eq(42), Updates.inc("count", 1)));
  }

  @Fact(of = DRIVER, when = "updateMany loses its connection to a replica set")
  static String updateMany(Setting setting) throws IOException {
    return update(setting, stock -> stock.updateMany(Filters.empty(), Updates.inc("count", 1)));
  }

  @Fact(of = DRIVER, when = "Server selection and read timeouts")
  static String timeouts(Setting setting) {
    var uri = new ConnectionString("mongodb://127.0.0.1/?" + setting.text());
    var settings = MongoClientSettings.builder().applyConnectionString(uri).build();
    return Words.millis(
            settings.getClusterSettings().getServerSelectionTimeout(TimeUnit.MILLISECONDS))
        + ", "
        + Words.millis(settings.getSocketSettings().getReadTimeout(TimeUnit.MILLISECONDS));
  }

  private static String update(Setting setting, Consumer<MongoCollection<Document>> write)
      throws IOException {
    List<BsonDocument> updates = new CopyOnWriteArrayList<>();
    try (var server = new LoopbackServer((in, out) -> serve(in, out, updates))) {
      var uri =
          new ConnectionString(
              "mongodb://127.0.0.1:" + server.port() + "/?directConnection=true&" + setting.text());
      var settings =
          MongoClientSettings.builder()
              .applyConnectionString(uri)
              .applyToServerSettings(
                  monitor -> monitor.minHeartbeatFrequency(10, TimeUnit.MILLISECONDS));
      try (var client = MongoClients.create(settings.build())) {
        if (catchThrowable(() -> write.accept(client.getDatabase("shop").getCollection("stock")))
            != null) {
          return Words.sent(updates.size()) + ", fails";
        }
      }
    }
    long identities =
        updates.stream()
            .map(one -> List.of(one.get("lsid"), one.get("txnNumber")))
            .distinct()
            .count();
    return Words.sent(updates.size()) + (identities == 1 ? ", same txnNumber" : ", new txnNumber");
  }

  private static void serve(DataInputStream in, OutputStream out, List<BsonDocument> updates)
      throws IOException {
    while (true) {
      byte[] bytes = in.readNBytes(Integer.reverseBytes(in.readInt()) - 4);
      ByteBuffer request = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
      boolean legacy = request.getInt(8) == OP_QUERY;
      if (!legacy) {
        // The command follows the rest of the header, the flags and the kind of the section.
        BsonDocument command = new RawBsonDocument(bytes, 17, request.getInt(17));
        if (command.containsKey("update") && updates.add(command) && updates.size() == 1) {
          return;
        }
      }
      ByteBuffer body = RawBsonDocument.parse(HELLO).getByteBuffer().asNIO();
      int start = legacy ? 36 : 21;
      ByteBuffer reply =
          ByteBuffer.allocate(start + body.remaining()).order(ByteOrder.LITTLE_ENDIAN);
      reply.putInt(reply.capacity()).putInt(0).putInt(request.getInt(0));
      reply.putInt(legacy ? OP_REPLY : request.getInt(8));
      if (legacy) {
        reply.putInt(32, 1);
      }
      out.write(reply.position(start).put(body).array());
    }
  }
}
