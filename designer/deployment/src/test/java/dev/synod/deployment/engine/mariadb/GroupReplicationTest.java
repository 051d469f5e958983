package dev.synod.deployment.engine.mariadb;

import static dev.synod.deployment.Sample.machine;
import static dev.synod.deployment.engine.mariadb.GroupMember.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.synod.deployment.Sample;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.fixtures.Ports;
import dev.synod.fixtures.Program;
import dev.synod.testing.Large;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three MySQL servers run the generated settings and scripts, and a client uses the generated URL.
 */
@Order(2) // The longest classes start first.
class GroupReplicationTest {

  private static final String REQUIREMENTS =
      """
      system: shop
      regions: [eu-west-1]
      dataClasses:
        - {id: notes, ops: [{id: add, kind: insert, rate: 1}], never: [%s]}
      """;

  @TempDir private Path directory;

  private final Map<String, Integer> ports = new LinkedHashMap<>();
  private final List<GroupMember> members = new ArrayList<>();

  @AfterEach
  void stopServers() {
    members.forEach(GroupMember::close);
  }

  private static Sample.Files files(String never) {
    return new Sample(
            CLUSTER,
            "MySQL",
            "8.4",
            Scheme.SINGLE_LEADER,
            2,
            List.of(),
            machine("a", Role.PRIMARY),
            machine("b", Role.VOTER),
            machine("c", Role.VOTER))
        .files(REQUIREMENTS.formatted(never));
  }

  @Test
  @Large
  void readsAreConfirmedByTheGroupOnlyIfStaleReadsAreForbidden() {
    assertThat(address(files("lost, stale"))).contains("group_replication_consistency='BEFORE'");
    assertThat(address(files("lost"))).doesNotContain("group_replication_consistency");
  }

  @Test
  @RequiresTool("openssl")
  void anAcknowledgedWriteSurvivesAnAutomaticFailover() throws Exception {
    String url = failOver();

    assertThat(notes(url)).containsExactly("after", "before");
    assertThatThrownBy(() -> members.getLast().run("sh check.sh"))
        .hasMessageContaining(CLUSTER + "-1 is neither an online member");
  }

  /** Writes a row, kills the primary, and writes another. Returns the client's URL. */
  private String failOver() throws Exception {
    assumeTrue(Files.isExecutable(GroupMember.client()), "needs MySQL and its client");
    Sample.Files files = files("lost, stale");
    install(files);
    String url = local(address(files));
    add(url, "before");
    members.getFirst().close();
    members.getLast().await("writes resume", () -> add(url, "after"));
    return url;
  }

  @Test
  @Tag("soak")
  @RequiresTool({"openssl", "flock"})
  void aGroupWithoutAMajorityRestartsOnTheServerWithTheMostTransactions() throws Exception {
    String url = failOver();

    // The first server returns without the second write, and must not become the primary.
    members.get(1).close();
    members.getFirst().start();
    members.getFirst().awaitStart();
    // The survivor takes five seconds to suspect the second server, and reports a primary until
    // then.
    members
        .getLast()
        .await(
            "it has lost its majority",
            () -> {
              members.getLast().run(". ./servers.sh; [ -z \"$(primary)\" ]");
              return true;
            });
    assertThatThrownBy(() -> members.getFirst().run("sh restart-group.sh"))
        .hasMessageContaining(CLUSTER + "-2 is unreachable");
    members.getFirst().run("sh restart-group.sh " + CLUSTER + "-2");
    assertThat(notes(url)).containsExactly("after", "before");

    members.getFirst().join();
    members.getFirst().run("sh member.sh lead; [ $(mysql -Ne 'SELECT @@read_only') = 0 ]");
    assertThat(notes(url)).containsExactly("after", "before");
  }

  /** Follows the runbook's installation, without its packages and services. */
  private void install(Sample.Files files) throws IOException {
    String certificate =
        """
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 1 \\
          -subj /CN=localhost -addext subjectAltName=DNS:localhost \\
          -keyout server.key -out server.crt
        cp server.crt ca.crt
        """;
    Program.run(directory, List.of("sh", "-ec", certificate));
    for (int number = 1; number <= 3; number++) {
      ports.put(CLUSTER + "-" + number, Ports.free());
    }
    for (String name : ports.keySet()) {
      members.add(new GroupMember(directory, name, ports, files));
    }
    members.forEach(GroupMember::start);
    members.forEach(GroupMember::awaitStart);
    members.forEach(member -> member.run("sh member.sh prepare"));
    members.getFirst().run("sh member.sh found; sh create.sh");
    members.forEach(GroupMember::join);
    members.getLast().run("sh check.sh");
  }

  private static String address(Sample.Files files) {
    Matcher url = Pattern.compile("`(jdbc:[^`]+)`").matcher(files.text(CLUSTER + "/operations.md"));
    assertThat(url.find()).isTrue();
    return url.group(1);
  }

  private String local(String address) {
    String url = address;
    for (Map.Entry<String, Integer> port : ports.entrySet()) {
      url = url.replace(port.getKey(), "localhost:" + port.getValue());
    }
    return url + "&user=service&password=service&serverSslCert=" + directory.resolve("ca.crt");
  }

  private static boolean add(String url, String id) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      // An attempt that timed out may have committed.
      return statement.executeUpdate("REPLACE notes (id, value) VALUES ('" + id + "', '{}')") > 0;
    }
  }

  private static List<String> notes(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT id FROM notes ORDER BY id")) {
      List<String> ids = new ArrayList<>();
      while (rows.next()) {
        ids.add(rows.getString(1));
      }
      return ids;
    }
  }
}
