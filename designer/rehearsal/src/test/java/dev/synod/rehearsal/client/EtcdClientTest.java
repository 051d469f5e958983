package dev.synod.rehearsal.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.Loopback;
import dev.synod.fixtures.Program;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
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

/** Three members with the settings of a design, but for those of certificates. */
@RequiresTool({"etcd", "etcdctl"})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EtcdClientTest {

  @TempDir private static Path folder;

  private final List<Program> members = new ArrayList<>();
  private Customers customers;

  private final Loopback loopback = Loopback.of(List.of("etcd-1", "etcd-2", "etcd-3"), 2379, 2380);

  @BeforeAll
  void startMembers() throws Exception {
    customers = new Customers(Customers.files("etcd"), this::connect);
    for (int number = 1; number <= 3; number++) {
      members.add(start(number, customers.files().get("etcd/etcd.conf")));
    }
    try (EngineClient client = connect()) {
      members
          .getLast()
          .await(
              "they have a leader",
              () -> customers.call(client, "save", "ada", "ada@x").equals(new Answer.Done(true)));
    }
  }

  @AfterAll
  void stopMembers() {
    members.forEach(Program::close);
  }

  @ParameterizedTest
  @ValueSource(strings = {"replace", "edit"})
  void ofTwoConcurrentUpdatesExactlyOneIsApplied(String update) throws Exception {
    try (EngineClient one = etcdctl(1);
        EngineClient other = etcdctl(2)) {
      new ConditionalWrites(customers::statement, one, other).exactlyOneOfTwoCallersWins(update);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"replace", "edit"})
  void anUpdateThatIsRepeatedAfterALostResponseIsAppliedOnce(String update) {
    try (EngineClient one = etcdctl(1);
        EngineClient other = etcdctl(2)) {
      new ConditionalWrites(customers::statement, one, other)
          .aRepeatAfterALostResponseHasNoEffect(update);
    }
  }

  @Test
  void etcdctlReservesAUniqueColumnWithItsRow() {
    Map<String, String> booking =
        Map.of(
            "room",
            "1",
            "night",
            "2",
            "code",
            "c",
            "value",
            "{}",
            "number",
            "1",
            "last_revision",
            "0");
    Map<String, String> customer = Map.of("id", "cyd", "email", "cyd", "value", "{}");
    Map<String, String> rival = Map.of("id", "dan", "email", "cyd", "value", "{}");
    EngineClient client = etcdctl(1);

    assertThat(client.call(customers.statement("book"), booking)).isEqualTo(new Answer.Done(true));
    assertThat(client.call(customers.statement("join"), customer)).isEqualTo(new Answer.Done(true));
    assertThat(client.call(customers.statement("join"), rival)).isEqualTo(new Answer.Done(false));
  }

  @Test
  @Order(Integer.MAX_VALUE) // It kills a member.
  void addressesHaveOneOwnerAlsoWithoutTheFirstMember() throws Exception {
    try (EngineClient client = connect()) {
      customers.contendForAddresses();

      members.getFirst().kill();

      members
          .getLast()
          .await(
              "the others answer",
              () -> customers.call(client, "look", "ada", "") instanceof Answer.Rows);
      assertThat(customers.call(client, "save", "bob", "ada@x")).isEqualTo(new Answer.Done(false));
      assertThat(customers.call(client, "leave", "ada", "")).isEqualTo(new Answer.Done(true));
      assertThat(customers.call(client, "save", "bob", "ada@x")).isEqualTo(new Answer.Done(true));
    }
  }

  private EngineClient etcdctl(int member) {
    return new Etcdctl("http://%s:2379".formatted(loopback.in("etcd-" + member)));
  }

  private EngineClient connect() {
    try {
      return new EtcdClient(
          new EtcdGateway(
              loopback.addresses().values().stream().map("http://%s:2379"::formatted).toList(),
              InetAddress.getLoopbackAddress(),
              SSLContext.getDefault()));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private Program start(int number, String settings) {
    Path home = folder.resolve(Integer.toString(number));
    String address = loopback.in("etcd-" + number);
    Map<String, String> environment =
        settings
            .lines()
            .filter(line -> line.startsWith("Environment=") && !line.matches(".*(CERT|_FILE).*"))
            .map(line -> line.replace("%H", address).replace("0.0.0.0", address))
            .map(line -> loopback.in(line).replace("https:", "http:").split("=", 3))
            .collect(Collectors.toMap(line -> line[1], line -> line[2]));
    environment.put("ETCD_NAME", address);
    environment.put("ETCD_DATA_DIR", home.resolve("data").toString());
    try {
      Files.createDirectories(home);
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
    return Program.start(home, environment, List.of("etcd"));
  }
}
