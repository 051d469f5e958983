package dev.synod.inspection.mongodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.bson.Document.parse;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import dev.synod.fixtures.Certificates;
import dev.synod.fixtures.Ports;
import dev.synod.fixtures.Program;
import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Outcome;
import dev.synod.inspection.server.Inspection;
import dev.synod.inspection.server.Schema;
import dev.synod.inspection.server.Schema.Table;
import dev.synod.inspection.server.Snapshot;
import dev.synod.inspection.server.SyncTimer;
import dev.synod.inspection.sql.Check;
import dev.synod.inspection.timing.DiskTime;
import dev.synod.inspection.workload.Rates;
import dev.synod.testing.Essential;
import dev.synod.testing.GuideCode;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("rehearsal")
@RequiresTool("mongod")
@Essential
class MongodbInspectionTest {

  @TempDir private Path folder;

  private final List<Program> servers = new ArrayList<>();

  @AfterEach
  void stop() throws IOException {
    for (Program server : servers) {
      server.close();
    }
  }

  /** Starts a program of MongoDB, and returns its name and port. */
  private String start(String command) throws IOException {
    int port = Ports.free();
    String data =
        command.startsWith("mongod")
            ? " --dbpath " + Files.createDirectory(folder.resolve("data" + port))
            : "";
    String all = "%s --bind_ip 127.0.0.1 --nounixsocket --port %d%s".formatted(command, port, data);
    servers.add(Program.start(folder, List.of(all.split(" "))));
    return "127.0.0.1:" + port;
  }

  private static void admin(String host, String command) {
    try (MongoClient client = MongoClients.create("mongodb://" + host)) {
      client.getDatabase("admin").runCommand(parse(command));
    }
  }

  /** Repeats a command until all members that it names are there. */
  private void repeat(String host, String command) {
    servers
        .getFirst()
        .await(() -> {
          admin(host, command);
          return true;
        });
  }

  private static List<String> causes(Inspection inspection, Outcome outcome) {
    return inspection.findings().stream()
        .filter(finding -> finding.outcome() == outcome)
        .map(Finding::cause)
        // It depends on the computer.
        .filter(cause -> !cause.equals(MongodbChecks.DISK.cause()))
        .toList();
  }

  private void awaitFound(String url, Check<?>... questions) {
    servers
        .getFirst()
        .await(() -> {
          try (Inspection inspection = MongodbInspection.open(url, "", null)) {
            assertThat(causes(inspection, Outcome.FOUND))
                .containsExactlyElementsOf(Stream.of(questions).map(Check::cause).toList());
            return causes(inspection, Outcome.UNKNOWN).isEmpty();
          }
        });
  }

  private static void createShop(MongoDatabase shop) {
    String validator = "validator: {$jsonSchema: {properties: {stock: {minimum: 0}}}}";
    shop.runCommand(parse("{create: 'articles', %s}".formatted(validator)));
    shop.runCommand(parse("{create: 'drafts', %s, validationAction: 'warn'}".formatted(validator)));
    shop.runCommand(
        parse("{createIndexes: 'users', indexes: [{key: {email: 1}, name: 'one', unique: true}]}"));
    shop.runCommand(parse("{create: 'all', viewOn: 'users', pipeline: []}"));
    shop.getCollection("users").insertOne(parse("{email: 'ann'}"));
  }

  /** 20 each of reads, inserts, updates and deletes, and 20 more reads and updates by commands. */
  private static void work(MongoDatabase shop) {
    MongoCollection<Document> articles =
        shop.getCollection("articles").withWriteConcern(WriteConcern.JOURNALED);
    for (int number = 0; number < 20; number++) {
      Document id = new Document("_id", number);
      articles.insertOne(new Document(id).append("stock", 9));
      articles.find(id).first();
      articles.aggregate(List.of(new Document("$match", id))).first();
      articles.updateOne(id, parse("{$inc: {stock: -1}}"));
      articles.findOneAndUpdate(id, parse("{$inc: {stock: -1}}"));
      articles.deleteOne(id);
    }
  }

  private static void assertRatesOfWork(Inspection inspection, MongoDatabase shop, String table) {
    Snapshot first = inspection.counters();
    Schema schema = inspection.schema();
    work(shop);
    Snapshot second = inspection.counters();
    double rate = 20 / (second.seconds() - first.seconds());
    assertThat(Rates.between(schema, first, second))
        .containsEntry(table, new Rates(2 * rate, rate, 2 * rate, rate));
  }

  @Test
  void theRoleOfTheGuideSeesAllButDocuments() throws IOException {
    String host = start("mongod --auth");
    admin(host, "{createUser: 'root', pwd: 'root', roles: ['root']}");
    String url = "mongodb://synod@%s/shop".formatted(host);
    try (MongoClient root = MongoClients.create("mongodb://root:root@" + host)) {
      MongoDatabase shop = root.getDatabase("shop");
      createShop(shop);
      GuideCode.after("### MongoDB", "docs/review/running-database.md")
          .replace("passwordPrompt()", "'a b@c'")
          .transform(script -> Stream.of(script.split("db\\.runCommand\\(", -1)).skip(1))
          .forEach(command -> shop.runCommand(parse(command.replaceFirst("\\)\\s*$", ""))));

      try (Inspection inspection = MongodbInspection.open(url, "synod", "a b@c")) {
        SyncTimer timer = inspection.syncTimer();
        assertRatesOfWork(inspection, shop, "articles");
        assertThat(DiskTime.between(timer, inspection.syncTimer()))
            .isInstanceOf(DiskTime.Mean.class);
        assertThat(inspection.schema().tables())
            .extracting(Table::name, Table::rows)
            .containsExactlyInAnyOrder(
                tuple("articles", 0L), tuple("drafts", 0L), tuple("users", 1L));
        assertThat(inspection.schema().rules())
            .containsExactlyInAnyOrder(
                new Schema.Bound("articles", "stock", ">=", 0, "articles_stock_minimum"),
                new Schema.Unique("users", List.of("email"), "users_one"));
        assertThat(causes(inspection, Outcome.UNKNOWN)).isEmpty();
        assertThat(causes(inspection, Outcome.FOUND))
            .containsExactly(
                MongodbChecks.NO_FAILOVER.cause(),
                MongodbChecks.ACKNOWLEDGED_EARLY.cause(),
                MongodbChecks.NOT_ENFORCED.cause());
        assertThat(inspection.roundTripMillis()).isPositive();
      }
    }
    try (Commands commands = new Commands(url, "synod", "a b@c")) {
      assertThatThrownBy(() -> commands.run("shop", parse("{find: 'users'}")))
          .hasMessageStartingWith("the user lacks a privilege");
    }
    assertThatThrownBy(() -> MongodbInspection.open(url, "synod", "wrong"))
        .hasMessageStartingWith("authentication failed");
    assertThatThrownBy(() -> MongodbInspection.open(url, "", null))
        .hasMessageStartingWith("authentication is required");
  }

  private List<String> replicaSet(String more, String third) throws IOException {
    List<String> hosts = new ArrayList<>();
    for (int member = 0; member < 3; member++) {
      hosts.add(start("mongod --replSet set --oplogSize 50"));
    }
    repeat(
        hosts.getFirst(),
        """
        {replSetInitiate: {_id: 'set', %s members: [{_id: 0, host: '%s', priority: 2},
          {_id: 1, host: '%s'}, {_id: 2, host: '%s' %s}]}}
        """
            .formatted(more, hosts.get(0), hosts.get(1), hosts.get(2), third));
    return hosts;
  }

  @Test
  void threeMembersWithDataKeepAllPromisesUntilOneIsLost() throws IOException {
    List<String> hosts = replicaSet("", "");
    String url = "mongodb://%s/shop".formatted(String.join(",", hosts));
    awaitFound(url);
    String secondary = "mongodb://%s/shop?directConnection=true".formatted(hosts.get(1));
    try (Inspection one = MongodbInspection.open(url, "", null);
        Inspection other = MongodbInspection.open(secondary, "", null);
        MongoClient client = MongoClients.create(url)) {
      assertThat(one.system()).isEqualTo(other.system()).isNotEmpty();
      createShop(client.getDatabase("shop"));
      client.getDatabase("shop").getCollection("drafts").drop();
      assertRatesOfWork(one, client.getDatabase("shop"), "articles");
    }

    repeat(String.join(",", hosts), "{setDefaultRWConcern: 1, defaultWriteConcern: {w: 3}}");
    awaitFound(url, MongodbChecks.MAJORITY_HANGS);
    repeat(String.join(",", hosts), "{setDefaultRWConcern: 1, defaultWriteConcern: {w: 1}}");
    awaitFound(url, MongodbChecks.ACKNOWLEDGED_EARLY);
    servers.getLast().close();
    awaitFound(
        url, MongodbChecks.NO_FAILOVER, MongodbChecks.ACKNOWLEDGED_EARLY, MongodbChecks.MEMBER);
  }

  @Test
  void anArbiterWeakensTheDefaultOfWrites() throws IOException {
    List<String> hosts =
        replicaSet("writeConcernMajorityJournalDefault: false,", ", arbiterOnly: true");

    awaitFound(
        "mongodb://%s/shop?replicaSet=set".formatted(hosts.getFirst()),
        MongodbChecks.ACKNOWLEDGED_EARLY,
        MongodbChecks.MAJORITY_HANGS,
        MongodbChecks.NO_JOURNAL);
  }

  @Test
  void aRouterCountsInSumAndDoesNotKnowTheMembers() throws IOException {
    String config = start("mongod --configsvr --replSet config --oplogSize 50");
    repeat(config, "{replSetInitiate: {}}");
    String router = start("mongos --configdb config/" + config);
    repeat(router, "{transitionFromDedicatedConfigServer: 1}");
    String url = "mongodb://%s/shop".formatted(router);
    try (Inspection inspection = MongodbInspection.open(url, "", null);
        MongoClient client = MongoClients.create(url)) {
      createShop(client.getDatabase("shop"));

      assertRatesOfWork(inspection, client.getDatabase("shop"), Snapshot.SERVER);
      assertThat(inspection.schema().tables()).extracting(Table::rows).contains(1L);
      assertThat(causes(inspection, Outcome.UNKNOWN)).contains(MongodbChecks.NO_FAILOVER.cause());
    }
  }

  @Test
  void theServerIsCheckedByItsCertificate() throws IOException {
    Certificates.selfSigned(folder, "own");
    Certificates.selfSigned(folder, "other");
    Program.runScript(folder, "cat own.key own.crt > own.pem");
    String host =
        start("mongod --tlsMode requireTLS --tlsCertificateKeyFile own.pem --tlsCAFile own.crt");
    String url =
        "mongodb://%1$s/shop?tlsCAFile=%2$s/own.crt&tlsCertificateKeyFile=%2$s/own.pem"
            .formatted(host, folder);

    awaitFound(url, MongodbChecks.NO_FAILOVER, MongodbChecks.ACKNOWLEDGED_EARLY);

    assertThatThrownBy(() -> MongodbInspection.open(url.replaceFirst("own", "other"), "", null))
        .hasMessageStartingWith("cannot connect to any server");
  }
}
