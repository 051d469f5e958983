package dev.synod.deployment.engine.mongodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.synod.deployment.QueueAndRanking;
import dev.synod.deployment.Sample;
import dev.synod.deployment.engine.mongodb.MongodbShell.Refused;
import dev.synod.deployment.template.BuildFile;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Machines;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.design.document.DocumentException;
import dev.synod.design.document.YamlNode.Mapping;
import dev.synod.design.document.YamlReader;
import dev.synod.fixtures.MongodbServer;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The scripts run on a replica set, also those for a sharded cluster. Of the settings, the tests
 * know the names that MongoDB documents.
 */
@RequiresTool("mongod")
@Essential
class MongodbTest {

  private static final String DATA =
      """
      system: shop
      regions: [us-east-1]
      dataClasses:
        - id: customers
          key: customer
          ops:
            - {id: join, kind: insert, rate: 1}
            - {id: save, kind: write, rate: 1}
            - {id: leave, kind: delete, rate: 1}
          invariants:
            - {id: one-mail, expr: unique(customers.mail), type: unique, ops: [join, save]}
        - id: orders
          ops: [{id: place, kind: insert, rate: 1}, {id: advance, kind: rmw, rate: 1}]
          invariants:
            - {id: owner, expr: orders.owner in customers.customer, type: foreign-key, ops: [place]}
            - {id: no-gaps, expr: sequence(orders.number), type: sequence, ops: [place]}
            - {id: in-order, expr: placed -> paid, type: transition, ops: [advance]}
      """;

  private static final AtomicInteger DATABASES = new AtomicInteger();

  /** Opens a shell on a new database of a replica set, which transactions need. */
  private static MongodbShell newShell() {
    return new MongodbShell(MongodbServer.shared().client(), "shop" + DATABASES.incrementAndGet());
  }

  private static Sample.Files made(String id) {
    return made(id, DATA);
  }

  private static Sample.Files made(String id, String data) {
    return new Sample(
            id,
            "MongoDB",
            "9.0",
            Scheme.SINGLE_LEADER,
            2,
            List.of(),
            new Machines("eu-west-1", "a", Role.VOTER, 2),
            new Machines("eu-west-1", "b", Role.VOTER, 2),
            new Machines("eu-west-1", "c", Role.VOTER, 2))
        .files(data);
  }

  /** Runs the statements of the page. */
  private record Client(MongodbShell shell, Sample.Files files, String cluster) {

    static Client of(String cluster) {
      return of(cluster, DATA);
    }

    static Client of(String cluster, String data) {
      Client client = new Client(newShell(), made(cluster, data), cluster);
      client.shell.run(client.files.text(cluster + "/schema.js"));
      return client;
    }

    /** In a function, whose names end with it. */
    void call(String operation, String... values) {
      String statement = files.statement(cluster, operation).replace(":value", "{}");
      for (int i = 0; i < values.length; i += 2) {
        String value = values[i + 1];
        statement =
            statement.replaceAll(
                ":%s\\b".formatted(values[i]),
                List.of("score", "amount", "version").contains(values[i])
                    ? value
                    : "\"%s\"".formatted(value));
      }
      shell.run("(() => {%s})()".formatted(statement));
    }

    void refuses(String reason, String operation, String... values) {
      assertThatExceptionOfType(Refused.class)
          .isThrownBy(() -> call(operation, values))
          .withMessageContaining(reason);
    }
  }

  @Test
  void aLookupFindsItsDocumentsThroughAnIndex() {
    Client client =
        Client.of(
            "mongodb",
            """
            system: shop
            regions: [us-east-1]
            dataClasses:
              - id: orders
                key: tenant,id
                ops: [{id: add, kind: insert, rate: 1}, {id: list, kind: read, key: tenant, rate: 1}]
            """);
    client.call("add", "tenant", "ada", "id", "1");
    client.call("add", "tenant", "bob", "id", "2");
    String list = client.files.statement("mongodb", "list").replace(":tenant", "'bob'");
    String filter = list.substring(list.indexOf('{'), list.indexOf('}') + 1);

    assertThat(client.shell.run(list + ".toArray().map(order => order._id.id)")).isEqualTo("2");
    assertThat(
            client.shell.run(
                ("run({explain: {find: 'orders', filter: %s}})"
                        + ".queryPlanner.winningPlan.inputStage.stage")
                    .formatted(filter)))
        .isEqualTo("IXSCAN");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mongodb", "mongodb-sharded"})
  void aMailBelongsToOneCustomer(String cluster) {
    Client client = Client.of(cluster);
    client.call("join", "customer", "ada", "mail", "ada@x");
    client.call("join", "customer", "bob", "mail", "bob@x");

    client.refuses("E11000", "join", "customer", "eve", "mail", "ada@x");
    client.refuses("E11000", "save", "customer", "bob", "mail", "ada@x");
    client.call("save", "customer", "bob", "mail", "new@x");
    client.call("join", "customer", "eve", "mail", "bob@x");
    client.call("leave", "customer", "bob");
    client.call("save", "customer", "carl", "mail", "new@x");

    assertThat(client.shell.run("db.customers.find().toArray().map(c => c._id + c.mail).sort()"))
        .isEqualTo("adaada@x,carlnew@x,evebob@x");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mongodb", "mongodb-sharded"})
  void ordersHaveACustomerAndNumbersWithoutGaps(String cluster) {
    Client client = Client.of(cluster);
    client.call("join", "customer", "ada", "mail", "ada@x");

    client.refuses("no such document in customers", "place", "id", "1", "owner", "bob");
    client.call("place", "id", "1", "owner", "ada");
    client.refuses("E11000", "place", "id", "1", "owner", "ada");
    client.call("place", "id", "2", "owner", "ada");
    client.refuses("orders still references this document", "leave", "customer", "ada");
    client.call("advance", "id", "2", "state", "placed", "next_state", "paid");

    assertThat(client.shell.run("db.orders.find().toArray().map(o => o.number + o.state)"))
        .isEqualTo("1placed,2paid");
    assertThat(client.shell.run("db.customers.find().toArray().length")).isEqualTo("1");
  }

  @Test
  void aJobIsTakenOnceAndTheBestComeFirst() {
    Client client = Client.of("mongodb", QueueAndRanking.DATA);
    client.call("enqueue", "id", "1");
    String next = client.files.statement("mongodb", "next");

    assertThat(client.shell.run("(%s)._id".formatted(next))).isEqualTo("1");
    assertThat(client.shell.run(next)).as("nothing else is due").isEqualTo("null");

    client.call("join", "player", "ada", "score", "3");
    client.call("join", "player", "bob", "score", "5");
    client.call("win", "player", "ada", "amount", "7");
    assertThat(
            client.shell.run(
                client.files.statement("mongodb", "best") + ".toArray().map(s => s.score)"))
        .isEqualTo("10,5");
  }

  /** The server deletes expired documents only once a minute, so the test looks at the index. */
  @Test
  void anIndexLetsValuesExpireAnHourAfterTheirLastWrite() {
    Client client = Client.of("mongodb", QueueAndRanking.EXPIRING);
    client.call("save", "id", "ada");

    assertThat(client.shell.run("db.sessions.findOne({}).written != null")).isEqualTo("true");
    assertThat(client.files.text("mongodb/schema.js"))
        .contains("createIndex({\"written\": 1}, {expireAfterSeconds: 3600})");
  }

  /** A shard is a replica set of its own, and config servers are not all in one zone. */
  @Test
  void eachSetHasAServerInEachZone() {
    String script = made("mongodb-sharded").text("mongodb-sharded/initiate.js");

    for (String set : List.of("shard-1", "shard-2", "config")) {
      String begin =
          """
          const process = {env: {SET: "mongodb-sharded-%s"}};
          const made = [];
          rs = {initiate: config => made.push(config)};
          """
              .formatted(set);
      assertThat(
              newShell()
                  .run(
                      begin
                          + script.substring(0, script.indexOf("while ("))
                          + "made[0].members.map(member => member.tags.zone)"))
          .isEqualTo("a,b,c");
    }
  }

  /** As in the example on MongoDB's page "replSetGetStatus". */
  @Test
  void aSetIsWellIfAllMembersHaveTheLatestData() {
    String script =
        """
        rs = {status: () => ({members: [
          {name: "a:27017", stateStr: "PRIMARY", optimeDate: new Date(1723763173000)},
          {name: "b:27017", stateStr: "%s", optimeDate: new Date(%d)}
        ]})};
        """
            + made("mongodb").text("mongodb/healthy.js");

    newShell().run(script.formatted("SECONDARY", 1_723_763_171_000L));
    assertThatExceptionOfType(Refused.class)
        .isThrownBy(() -> newShell().run(script.formatted("SECONDARY", 1_723_763_073_000L)))
        .withMessageContaining("b:27017: SECONDARY, 100000 ms behind");
    assertThatExceptionOfType(Refused.class)
        .isThrownBy(() -> newShell().run(script.formatted("(not reachable/healthy)", 0L)))
        .withMessageContaining("not reachable");
  }

  /** Names of settings, from MongoDB's page "Configuration File Options". */
  @Test
  void settingsAreAmongThoseThatMongodbDocuments() throws DocumentException {
    Map<String, String> documented =
        Map.of(
            "storage", "dbPath|wiredTiger",
            "net", "port|bindIp|tls",
            "security", "authorization|keyFile",
            "replication", "replSetName",
            "sharding", "clusterRole|configDB");
    for (BuildFile file : made("mongodb-sharded").all()) {
      if (file.path().endsWith(".conf")) {
        Mapping settings =
            (Mapping) YamlReader.read(file.path(), file.text().getBytes(StandardCharsets.UTF_8));
        settings
            .entries()
            .forEach((section, entry) ->
                assertThat(((Mapping) entry.value()).entries().keySet())
                    .as(section)
                    .allMatch(Pattern.compile(documented.get(section)).asMatchPredicate()));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"mongodb", "mongodb-sharded"})
  void anOverwriteNeedsTheVersionAndAUniqueRuleMayIncludeAPartOfTheKey(String cluster) {
    Client client =
        Client.of(
            cluster,
            """
            system: shop
            regions: [us-east-1]
            dataClasses:
              - id: users
                key: tenant,id
                ops: [{id: join, kind: insert, rate: 1}, {id: save, kind: write, rate: 1}]
                invariants: [{id: one, expr: "unique(tenant, mail)", type: unique, ops: [join, save]}]
                never: [lost]
            """);
    client.call("join", "tenant", "x", "id", "1", "mail", "a");
    client.call("join", "tenant", "y", "id", "1", "mail", "a");
    client.refuses("E11000", "join", "tenant", "x", "id", "2", "mail", "a");

    client.call("save", "tenant", "x", "id", "1", "mail", "first", "version", "0");
    String[] stale = {"tenant", "x", "id", "1", "mail", "second", "version", "0"};
    if (cluster.equals("mongodb")) {
      client.call("save", stale);
    } else {
      client.refuses("changed since it was read", "save", stale);
    }

    assertThat(client.shell.run("db.users.find().toArray().map(user => user.mail).sort()"))
        .isEqualTo("a,first");
  }

  @Test
  void oneOfTwoConcurrentWritesIsRejectedAndSoIsARetryAfterALostResponse() {
    Client client =
        Client.of(
            "mongodb",
            """
            system: shop
            regions: [us-east-1]
            dataClasses:
              - id: notes
                ops: [{id: add, kind: insert, rate: 1}, {id: save, kind: write, rate: 1}]
                never: [lost]
            """);
    client.call("add", "id", "n");
    String save =
        client
            .files
            .statement("mongodb", "save")
            .replace(":id", "'n'")
            .replace(":version", "0")
            .replace(":value", "{}");
    String matched = "(%s).matchedCount".formatted(save.strip().replaceFirst(";$", ""));

    List<CompletableFuture<String>> writers =
        Stream.of(client.shell, client.shell.another())
            .map(shell -> CompletableFuture.supplyAsync(() -> shell.run(matched)))
            .toList();

    assertThat(writers).map(CompletableFuture::join).containsExactlyInAnyOrder("1", "0");
    assertThat(client.shell.run(matched)).as("the retry").isEqualTo("0");
    assertThat(client.shell.run("db.notes.findOne({}).version")).isEqualTo("1");
  }

  @Test
  void aTransitionWithoutAnArrowChangesNothing() {
    Client client = Client.of("mongodb");
    client.call("join", "customer", "ada", "mail", "a");
    client.call("place", "id", "1", "owner", "ada");
    client.call("advance", "id", "1", "state", "placed", "next_state", "paid");
    client.call("advance", "id", "1", "state", "paid", "next_state", "placed");

    assertThat(client.shell.run("db.orders.findOne({}).state")).isEqualTo("paid");
  }
}
