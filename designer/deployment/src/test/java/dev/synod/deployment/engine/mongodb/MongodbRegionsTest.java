package dev.synod.deployment.engine.mongodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import dev.synod.deployment.ForcedFailover;
import dev.synod.deployment.Loopback;
import dev.synod.deployment.Sample;
import dev.synod.deployment.engine.mongodb.MongodbShell.Refused;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Machines;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.fixtures.MongodbServer;
import dev.synod.fixtures.Program;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The generated scripts for the loss of a region run on three servers. */
@RequiresTool("mongod")
@Order(2) // The longest classes start first.
class MongodbRegionsTest {

  private static final List<String> NODES = List.of("mongodb-1", "mongodb-2", "mongodb-3");
  private static final String MEMBERS =
      "rs.conf().members.map(each => [each.tags.region, each.votes, each.priority]).sort().join('"
          + " ')";

  @TempDir private Path directory;

  private final Loopback loopback = Loopback.of(NODES, 27017);
  private final Sample.Files files = twoSites().local(loopback);
  private final List<Program> servers = new ArrayList<>();
  private final List<MongoClient> clients = new ArrayList<>();

  private static Sample.Files twoSites() {
    return ForcedFailover.files(
        new Sample(
            "mongodb",
            "MongoDB",
            "9.0",
            Scheme.SINGLE_LEADER,
            2,
            List.of(),
            Sample.machine("a", Role.PRIMARY),
            Sample.machine("b", Role.VOTER),
            new Machines("us-east-1", "a", Role.VOTER, 1)));
  }

  @AfterEach
  void stop() {
    clients.forEach(MongoClient::close);
    servers.forEach(Program::close);
  }

  private MongoClient connect(String hosts, String options) {
    clients.add(MongoClients.create(loopback.in("mongodb://%s/?%s".formatted(hosts, options))));
    return clients.getLast();
  }

  private MongoClient start(String node) throws IOException {
    Path data = Files.createTempDirectory(directory, node);
    servers.add(
        Program.start(
            data,
            MongodbServer.command(data, "--bind_ip=" + loopback.in(node), "--replSet=mongodb")));
    MongoClient client = connect(node, "directConnection=true");
    servers
        .getLast()
        .await(
            "it responds",
            () ->
                client.getDatabase("admin").runCommand(new Document("ping", 1)).containsKey("ok"));
    return client;
  }

  private String script(String name) {
    return "(() => {%s})()".formatted(files.text("mongodb/" + name));
  }

  @Test
  void theSecondSiteTakesOverOnlyWithoutAMajorityAndHandsBackAllItsData() throws IOException {
    MongodbShell first = new MongodbShell(start("mongodb-1"), "admin");
    start("mongodb-2");
    MongoClient remote = start("mongodb-3");
    String initiate = files.text("mongodb/initiate.js");
    first.run(
        initiate.substring(0, initiate.indexOf("rs.initiate"))
            + """
            answer({replSetInitiate: {
              _id: "mongodb",
              members: sets.mongodb.map((member, index) => Object.assign({_id: index}, member)),
              settings: {electionTimeoutMillis: 3000, heartbeatIntervalMillis: 500}}});
            """);
    MongoClient application =
        connect(String.join(",", NODES), "replicaSet=mongodb&serverSelectionTimeoutMS=120000");
    MongodbShell shop = new MongodbShell(application, "shop");
    shop.run("answer({insert: 'orders', documents: [{_id: 1}], writeConcern: {w: 3}})");
    MongodbShell second = new MongodbShell(remote, "admin");
    servers.getLast().await("all are up", () -> second.run(script("healthy.js")) != null);
    assertThat(second.run(MEMBERS)).isEqualTo("eu-west-1,1,1 eu-west-1,1,2 us-east-1,1,0");

    assertThatExceptionOfType(Refused.class)
        .isThrownBy(() -> second.run(script("force-failover.js")))
        .withMessageContaining("A majority of the voters is reachable");

    servers.get(0).kill();
    servers.get(1).kill();
    servers.get(2).await("it takes over", () -> second.run(script("force-failover.js")) != null);
    shop.run("answer({insert: 'orders', documents: [{_id: 2}], writeConcern: {w: 'majority'}})");

    MongoClient replacement = start("mongodb-1");
    start("mongodb-2");
    new MongodbShell(application, "admin").run(script("fail-back.js"));

    MongodbShell back = new MongodbShell(replacement, "admin");
    assertThat(back.run("db.hello().isWritablePrimary")).isEqualTo("true");
    assertThat(back.run(MEMBERS)).isEqualTo("eu-west-1,1,1 eu-west-1,1,2 us-east-1,1,0");
    assertThat(replacement.getDatabase("shop").getCollection("orders").countDocuments())
        .isEqualTo(2);
  }
}
