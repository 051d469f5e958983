package dev.synod.deployment.engine.mongodb;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import dev.synod.deployment.Loopback;
import dev.synod.fixtures.Program;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bson.Document;

/** A MongoDB replica set with one member, which is enough for transactions. */
final class MongodbServer implements AutoCloseable {

  private final Program program;
  private final MongoClient client;
  private int databases;

  MongodbServer(Path directory) {
    String address = Loopback.of(List.of("mongod"), 27017).in("mongod");
    program = start(directory, address, "shop");
    client =
        MongoClients.create(
            "mongodb://%s/?directConnection=true&serverSelectionTimeoutMS=5000".formatted(address));
    program.await("it responds", () -> admin("{ping: 1}").containsKey("ok"));
    admin("{replSetInitiate: {_id: 'shop', members: [{_id: 0, host: '%s'}]}}".formatted(address));
    program.await("it is the primary", () -> admin("{hello: 1}").getBoolean("isWritablePrimary"));
  }

  /** Starts a member of a replica set that is not yet initiated. */
  static Program start(Path directory, String address, String set) {
    return Program.start(
        directory,
        Map.of(),
        List.of(
            "mongod",
            "--dbpath=" + directory,
            "--bind_ip=" + address,
            "--nounixsocket",
            "--replSet=" + set,
            "--wiredTigerCacheSizeGB=0.25"));
  }

  private Document admin(String command) {
    return client.getDatabase("admin").runCommand(Document.parse(command));
  }

  /** Opens a shell on a new, empty database. */
  MongodbShell shell() {
    return new MongodbShell(client, "shop" + databases++);
  }

  @Override
  public void close() {
    client.close();
    program.close();
  }
}
