package dev.synod.rehearsal.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.Loopback;
import dev.synod.fixtures.Program;
import dev.synod.rehearsal.instructions.Operations.Statement;
import dev.synod.testing.Integration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three servers with the settings of a design, but for those of certificates. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Integration
class ZooKeeperClientTest {

  private static final int SESSION_MILLIS = 6_000;

  @TempDir private static Path folder;

  private final List<Program> servers = new ArrayList<>();
  private Customers customers;

  private final Loopback loopback =
      Loopback.of(List.of("zookeeper-1", "zookeeper-2", "zookeeper-3"), 2181, 2888, 3888);

  @BeforeAll
  void startServers() throws Exception {
    customers = new Customers(Customers.files("zookeeper"), this::connect);
    for (int number = 1; number <= 3; number++) {
      servers.add(start(number, customers.files().get("zookeeper/zoo.cfg")));
    }
    makeNodes(servers.getLast(), customers.files().get("zookeeper/nodes.txt"));
  }

  @AfterAll
  void stopServers() {
    servers.forEach(Program::close);
  }

  @ParameterizedTest
  @ValueSource(strings = {"replace", "edit"})
  void ofTwoConcurrentUpdatesExactlyOneIsApplied(String update) throws Exception {
    try (EngineClient one = connected();
        EngineClient other = connected()) {
      new ConditionalWrites(customers::statement, one, other).exactlyOneOfTwoCallersWins(update);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"replace", "edit"})
  void anUpdateThatIsRepeatedAfterALostResponseIsAppliedOnce(String update) {
    try (EngineClient one = connected();
        EngineClient other = connected()) {
      new ConditionalWrites(customers::statement, one, other)
          .aRepeatAfterALostResponseHasNoEffect(update);
    }
  }

  @Test
  void rowsWithACompositeKeyAreNumberedAndReserveTheirUniqueColumn() {
    try (EngineClient client = connected()) {
      assertThat(book(client, "1", "a")).isEqualTo(new Answer.Done(true));
      assertThat(book(client, "2", "a")).isEqualTo(new Answer.Done(false));
      assertThat(book(client, "2", "b")).isEqualTo(new Answer.Done(true));

      Answer found = client.call(customers.statement("find"), Map.of("room", "2", "night", "1"));
      assertThat(((Answer.Rows) found).rows().getFirst())
          .containsEntry("value", "{\"number\": \"2\"}");
    }
  }

  private Answer book(EngineClient client, String room, String code) {
    return client.call(
        customers.statement("book"),
        Map.of("room", room, "night", "1", "code", code, "value", "{}"));
  }

  @Test
  void aStatementThatDoesNotCompileFails() {
    String java = customers.statement("file").text().replace("acl", "acls");
    Statement broken = new Statement("documents", "file", "insert", "leader", "java", java);

    try (EngineClient client = connect()) {
      assertThat(client.call(broken, Map.of("id", "broken", "value", "{}")))
          .isInstanceOfSatisfying(
              Answer.Failed.class,
              failed -> assertThat(failed.why()).contains("does not compile", "acls"));
    }
  }

  @Test
  @Order(Integer.MAX_VALUE) // It kills a server.
  void addressesHaveOneOwnerAlsoWithoutTheFirstServer() throws Exception {
    try (EngineClient client = connected()) {
      customers.contendForAddresses();
      assertThat(customers.call(client, "save", "ada", "ada@x")).isEqualTo(new Answer.Done(true));

      servers.getFirst().kill();

      servers
          .getLast()
          .await(
              "the others answer",
              () -> customers.call(client, "look", "ada", "") instanceof Answer.Rows);
      assertThat(customers.call(client, "save", "bob", "ada@x")).isEqualTo(new Answer.Done(false));
      assertThat(customers.call(client, "leave", "ada", "")).isEqualTo(new Answer.Done(true));
      assertThat(customers.call(client, "save", "bob", "ada@x")).isEqualTo(new Answer.Done(true));
    }
  }

  /** A client whose session has begun; its first server may not have joined the others yet. */
  private EngineClient connected() {
    EngineClient client = connect();
    servers
        .getLast()
        .await(
            "it answers", () -> customers.call(client, "look", "ada", "") instanceof Answer.Rows);
    return client;
  }

  /** Clients have a password in place of a certificate. */
  private EngineClient connect() {
    return new ZooKeeperClient(this::begin);
  }

  private ZooKeeper begin() throws IOException {
    String servers =
        loopback.addresses().values().stream()
            .map("%s:2181"::formatted)
            .collect(Collectors.joining(","));
    ZooKeeper session = new ZooKeeper(servers, SESSION_MILLIS, event -> {});
    session.addAuthInfo("digest", "service:secret".getBytes(UTF_8));
    return session;
  }

  private void makeNodes(Program server, String nodes) throws Exception {
    ZooKeeper session = begin();
    try {
      for (String node : nodes.lines().filter(line -> line.startsWith("create ")).toList()) {
        String path = node.split(" ", -1)[1];
        byte[] data = node.split(" ", -1)[2].replace("\"", "").getBytes(UTF_8);
        server.await(
            path + " is there",
            () ->
                session.exists(path, false) != null
                    || !session
                        .create(path, data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)
                        .isEmpty());
      }
    } finally {
      session.close();
    }
  }

  private Program start(int number, String settings) throws IOException {
    Path home = folder.resolve(Integer.toString(number));
    Files.createDirectories(home.resolve("data"));
    Files.writeString(home.resolve("data/myid"), Integer.toString(number));
    Files.writeString(
        home.resolve("zoo.cfg"),
        loopback
                .in(
                    settings
                        .lines()
                        .filter(line -> !line.matches("(ssl|secure|serverCnxn).*"))
                        .collect(Collectors.joining("\n")))
                .replace("/var/lib/zookeeper", home.resolve("data").toString())
            + "\nclientPort=2181\nclientPortAddress="
            + loopback.in("zookeeper-" + number));
    return Program.start(
        home,
        Map.of(),
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            // Bytecode verification is a large part of the startup time.
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote",
            "-Xmx128m",
            "-Dzookeeper.preAllocSize=1024",
            "-cp",
            System.getProperty("java.class.path"),
            QuorumPeerMain.class.getName(),
            home.resolve("zoo.cfg").toString()));
  }
}
