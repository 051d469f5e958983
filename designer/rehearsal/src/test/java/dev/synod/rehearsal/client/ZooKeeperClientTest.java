package dev.synod.rehearsal.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.Loopback;
import dev.synod.deployment.Program;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three servers with the settings of a design, but for those of certificates. */
class ZooKeeperClientTest {

  private static final int SESSION_MILLIS = 6_000;

  @TempDir private Path folder;

  private final Loopback loopback =
      Loopback.of(List.of("zookeeper-1", "zookeeper-2", "zookeeper-3"), 2181, 2888, 3888);

  @Test
  void addressesHaveOneOwnerAlsoWithoutTheFirstServer() throws Exception {
    Customers customers = new Customers(Customers.files("zookeeper"), this::connect);
    List<Program> servers = new ArrayList<>();
    try (EngineClient client = connect()) {
      for (int number = 1; number <= 3; number++) {
        servers.add(start(number, customers.files().get("zookeeper/zoo.cfg")));
      }
      makeNodes(servers.getLast(), customers.files().get("zookeeper/nodes.txt"));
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
    } finally {
      servers.forEach(Program::close);
    }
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
        server.await(
            path + " is there",
            () ->
                session.exists(path, false) != null
                    || !session
                        .create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)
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
            "-Xmx128m",
            "-Dzookeeper.preAllocSize=1024",
            "-cp",
            System.getProperty("java.class.path"),
            QuorumPeerMain.class.getName(),
            home.resolve("zoo.cfg").toString()));
  }
}
