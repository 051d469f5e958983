package dev.synod.stores.mongodb;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoException;
import com.mongodb.MongoTimeoutException;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import dev.synod.testing.DiskStall;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.bson.Document;

/** A {@code mongod} on loopback. It ends with the tests' process, however that ends. */
public final class MongodbServer implements AutoCloseable {

  static final Settings SETTINGS = Settings.in("shop").withTimeout(Duration.ofMinutes(1));

  private static final int MOST_POLLS = 6_000;

  private final Path folder;
  private final int port;
  private final List<String> options;
  private final MongoClient client;
  private Process shell;

  private MongodbServer(List<String> options) throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      this.port = free.getLocalPort();
    }
    this.folder = Files.createTempDirectory("mongodb");
    this.options = options;
    this.client = MongoClients.create(connection(port).build());
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    launch();
  }

  /** A server with these options. */
  public static MongodbServer start(String... options) {
    try {
      return new MongodbServer(List.of(options));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** The members of a new replica set, once one is its primary. */
  static List<MongodbServer> replicaSet(int size) {
    List<MongodbServer> servers = new ArrayList<>();
    List<Document> members = new ArrayList<>();
    for (int id = 0; id < size; id++) {
      servers.add(start("--replSet", "set", "--setParameter", "enableTestCommands=1"));
      members.add(new Document("_id", id).append("host", servers.getLast().address()));
    }
    Document configuration =
        new Document("_id", "set")
            .append("members", members)
            .append("settings", new Document("electionTimeoutMillis", 3_000));
    servers.getFirst().admin(new Document("replSetInitiate", configuration));
    servers.getFirst().await(() -> servers.stream().anyMatch(MongodbServer::isPrimary));
    return servers;
  }

  private static final class Shared {
    static final MongodbServer SERVER = replicaSet(1).getFirst();
  }

  /** A replica set of one member, for all tests that do not harm it. */
  static MongodbServer shared() {
    return Shared.SERVER;
  }

  /** Connects to this port alone, and soon again after a failure. */
  static MongoClientSettings.Builder connection(int port) {
    return MongoClientSettings.builder()
        .applyConnectionString(
            new ConnectionString("mongodb://127.0.0.1:" + port + "/?directConnection=true"))
        .applyToServerSettings(server -> server.minHeartbeatFrequency(20, TimeUnit.MILLISECONDS));
  }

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

  /** Starts it on its data, and waits until it answers. */
  void launch() {
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "\"$@\" & read -r line; kill -9 $!; wait", "sh"));
    command.addAll(List.of("mongod", "--bind_ip=127.0.0.1", "--port=" + port, "--nounixsocket"));
    command.addAll(List.of("--dbpath=" + folder, "--wiredTigerCacheSizeGB=0.25", "--quiet"));
    command.addAll(List.of("--setParameter", "diagnosticDataCollectionEnabled=false"));
    command.addAll(options);
    try {
      shell =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(folder.resolve("log").toFile())
              .start();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    await(() -> admin(new Document("ping", 1)).containsKey("ok"));
  }

  /** Blocks the writes to the journal. */
  DiskStall stallLog() {
    return DiskStall.of(shell.children().toList(), folder.resolve("journal"));
  }

  /** SIGKILL. */
  void kill() {
    try {
      shell.getOutputStream().close();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    shell.onExit().join();
  }

  boolean isPrimary() {
    return shell.isAlive() && admin(new Document("hello", 1)).getBoolean("isWritablePrimary");
  }

  Document admin(Document command) {
    return client.getDatabase("admin").runCommand(command);
  }

  void await(BooleanSupplier condition) {
    for (int poll = 0; poll < MOST_POLLS; poll++) {
      try {
        if (condition.getAsBoolean()) {
          return;
        }
      } catch (MongoException notYet) {
        if (poll > 1 && notYet instanceof MongoTimeoutException) {
          throw new AssertionError("no answer; see " + folder.resolve("log"), notYet);
        }
      }
      LockSupport.parkNanos(20_000_000);
    }
    throw new AssertionError("waited in vain; see " + folder.resolve("log"));
  }

  MongoClient client() {
    return client;
  }

  int port() {
    return port;
  }

  /** Host and port. */
  public String address() {
    return "127.0.0.1:" + port;
  }

  @Override
  public void close() {
    client.close();
    kill();
    if (Files.exists(folder)) {
      try (Stream<Path> files = Files.walk(folder)) {
        files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }
  }
}
