package dev.synod.deployment;

import static dev.synod.deployment.Sample.machine;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The scripts for RDS, Aurora and ElastiCache, by Amazon's own program: it checks all options, and
 * sends its requests to a server of this test. Nothing leaves this computer.
 */
@RequiresTool("aws")
class AwsScriptsTest {

  private static final Pattern ACTION = Pattern.compile("Action=(\\w+)");

  @TempDir private Path folder;

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  /** All instances are available at once. */
  private void answer(HttpExchange exchange) throws IOException {
    String request =
        URLDecoder.decode(
            new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8),
            StandardCharsets.UTF_8);
    requests.add(request);
    Matcher action = ACTION.matcher(request);
    assertThat(action.find()).as(request).isTrue();
    byte[] body =
        """
        <%1$sResponse><%1$sResult><DBInstances><DBInstance><DBInstanceStatus>available\
        </DBInstanceStatus></DBInstance></DBInstances><ReplicationGroups><ReplicationGroup>\
        <Status>available</Status></ReplicationGroup></ReplicationGroups></%1$sResult>\
        </%1$sResponse>\
        """
            .formatted(action.group(1))
            .getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private void run(String id, String script) {
    Sample.Files files =
        new Sample(
                id,
                id,
                "17",
                Scheme.PRIMARY_STANDBY,
                2,
                List.of(),
                machine("a", Role.PRIMARY).of("db.m7g.large"),
                machine("b", Role.VOTER).of("db.m7g.large"))
            .files();
    try {
      Files.writeString(folder.resolve(script), files.text(id + "/" + script));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    List<String> command = new ArrayList<>(List.of("env"));
    Map.of(
            "AWS_ENDPOINT_URL", "http://127.0.0.1:" + server.getAddress().getPort(),
            "AWS_ACCESS_KEY_ID", "test",
            "AWS_SECRET_ACCESS_KEY", "test",
            "AWS_CONFIG_FILE", "/dev/null",
            "AWS_SHARED_CREDENTIALS_FILE", "/dev/null",
            "AWS_EC2_METADATA_DISABLED", "true")
        .forEach((name, value) -> command.add(name + "=" + value));
    command.addAll(List.of("sh", script));
    Program.run(folder, command);
  }

  private String request(String action) {
    return requests.stream()
        .filter(request -> request.contains("Action=" + action + "&"))
        .findFirst()
        .orElseThrow(() -> new AssertionError(action + " is not among " + requests));
  }

  @Test
  void rdsGetsAStandbyBackupsAndEncryption() {
    run("rds-postgresql", "create.sh");

    assertThat(request("CreateDBInstance"))
        .contains(
            "DBInstanceClass=db.m7g.large",
            "MultiAZ=true",
            "StorageEncrypted=true",
            "AllocatedStorage=400",
            "Iops=14000",
            "BackupRetentionPeriod=7",
            "DBParameterGroupName=rds-postgresql",
            "ManageMasterUserPassword=true",
            "PubliclyAccessible=false");
  }

  @Test
  void mysqlMayMakeTriggersAndWantsTls() {
    run("rds-mysql", "create.sh");

    assertThat(request("CreateDBParameterGroup")).contains("Family=mysql");
    assertThat(request("ModifyDBParameterGroup"))
        .contains("ParameterName=log_bin_trust_function_creators&", "=READ-COMMITTED")
        .contains("ParameterName=require_secure_transport&");
    assertThat(request("CreateDBInstance")).contains("Engine=mysql", "MultiAZ=true");
  }

  @Test
  void auroraGetsAnInstanceForEachCopy() {
    run("aurora-postgresql", "create.sh");

    assertThat(request("CreateDBCluster")).contains("StorageEncrypted=true", "Retention");
    assertThat(requests).filteredOn(each -> each.contains("Action=CreateDBInstance&")).hasSize(2);
  }

  @Test
  void auroraRunsMysqlToo() {
    run("aurora-mysql", "create.sh");

    assertThat(request("ModifyDBClusterParameterGroup")).contains("=require_secure_transport&");
    assertThat(request("CreateDBCluster")).contains("Engine=aurora-mysql");
    assertThat(request("CreateDBInstance")).contains("Engine=aurora-mysql");
  }

  @Test
  void aCacheHasAReplicaInAnotherZoneAndAPassword() {
    run("elasticache", "create.sh");

    assertThat(request("CreateReplicationGroup"))
        .contains(
            "Engine=valkey",
            "NumNodeGroups=1",
            "ReplicasPerNodeGroup=1",
            "MultiAZEnabled=true",
            "TransitEncryptionEnabled=true")
        .containsPattern("AuthToken=[0-9a-f]{64}(&|$)");
  }

  @Test
  void bothAreBackedUpAndRestored() {
    run("rds-postgresql", "back-up.sh");
    run("rds-postgresql", "restore.sh");
    run("aurora-postgresql", "back-up.sh");
    run("aurora-postgresql", "restore.sh");

    assertThat(request("RestoreDBInstanceToPointInTime")).contains("MultiAZ=true");
    assertThat(request("RestoreDBClusterToPointInTime")).contains("UseLatestRestorableTime=true");
  }
}
