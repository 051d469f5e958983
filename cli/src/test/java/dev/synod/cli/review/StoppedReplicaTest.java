package dev.synod.cli.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.terminal.ExitStatus;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.fixtures.MysqlServer;
import dev.synod.inspection.mysql.Remedies;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A MariaDB primary with a replica that is writable, as it is by default. */
@RequiresTool("mariadbd")
class StoppedReplicaTest {

  private static MysqlServer primary;
  private static MysqlServer replica;

  @BeforeAll
  static void start() {
    primary = MysqlServer.mariadb("--log-bin=log", "--server-id=1");
    replica = MysqlServer.mariadb("--server-id=2");
    primary.execute(
        "", "create database shop", "create table shop.orders (id char(9) primary key)");
    replica.execute(
        "",
        "change master to master_host = '127.0.0.1', master_port = %d, master_user = 'root'"
            .formatted(primary.port()),
        "start replica");
    replica.await(() -> {
      replica.execute("shop", "select * from orders");
      return true;
    });
  }

  @AfterAll
  static void stop() {
    replica.close();
    primary.close();
  }

  /** The replica knows its source by another host name, so only the server ID links them. */
  private static String url(MysqlServer server) {
    return "mariadb://root@localhost:%d/shop".formatted(server.port());
  }

  private static String id(MysqlServer server) {
    return url(server).replace("root@", "");
  }

  private static Synod.Outcome review() {
    return Synod.runOn(1_000, "review", url(primary), url(replica));
  }

  private static String text(Synod.Outcome review) {
    return review.out().replaceAll("\\s+", " ");
  }

  private static String nextStep(Synod.Outcome review) {
    return text(review).substring(text(review).indexOf("Next step"));
  }

  @Test
  void aReplicaThatAnErrorStoppedIsFailingAndDoesNotCountUntilItIsRepaired() {
    replica.execute("shop", "insert into orders values ('private')");
    primary.execute("shop", "insert into orders values ('private')");
    replica.await(() -> review().status() == ExitStatus.VIOLATED);

    Synod.Outcome review = review();

    assertThat(text(review))
        .containsSubsequence(
            "Failing now", id(replica) + ":replica-health/failing", "error 1062", "Risks")
        .contains(
            "the data is on 1 server",
            "Repair replication on " + id(replica),
            "Reviewed 1 data store")
        .doesNotContain("private", "on 2 servers", id(replica) + ":node", "Not checked: 1 replica");
    assertThat(nextStep(review)).startsWith("Next step, on " + id(replica));
    assertThat(text(Synod.run("review", url(primary)))).contains("Not checked: 1 replica");

    replica.execute("shop", "delete from orders");
    Remedies.follow(replica, nextStep(review));
    replica.await(() -> text(review()).contains("the data is on 2 servers"));
    assertThat(review().status()).isEqualTo(ExitStatus.DONE);
  }

  @Test
  void aReplicaThatCannotConnectIsFailingAndDoesNotCount() {
    replica.execute("", "stop replica", "change master to master_user = 'nobody'", "start replica");
    try {
      replica.await(() -> review().status() == ExitStatus.VIOLATED);

      assertThat(text(review()))
          .containsPattern("the I/O thread failed with error \\d{4}")
          .contains("the data is on 1 server", "Reviewed 1 data store");
    } finally {
      replica.execute("", "stop replica", "change master to master_user = 'root'", "start replica");
      replica.await(() -> text(review()).contains("the data is on 2 servers"));
    }
  }

  @Test
  void aReplicaWhoseSourceDoesNotAnswerIsNotToldToStart() throws IOException {
    try (MysqlServer waiting = MysqlServer.mariadb("--server-id=3", "--slave-net-timeout=3600");
        ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      waiting.execute(
          "",
          "create database shop",
          "change master to master_host = '127.0.0.1', master_port = %d, master_user = 'root'"
              .formatted(silent.getLocalPort()),
          "start replica");

      assertThat(text(Synod.runOn(1_000, "review", url(waiting))))
          .contains("connecting to the source", "the source's address and the network")
          .doesNotContain("stopped without an error");
    }
  }

  @Test
  void initDescribesAPrimaryAndItsReplicaOnce(@TempDir Path directory) throws Exception {
    Synod.Outcome init =
        Synod.run(
            "init",
            directory.toString(),
            "--from",
            url(replica),
            "--from",
            url(primary),
            "--seconds=1");

    assertThat(init.status()).as(init.err()).isEqualTo(ExitStatus.DONE);
    assertThat(RequirementsReader.read(directory.resolve("requirements.yaml")).dataClasses())
        .hasSize(1);
    assertThat(directory.resolve("present.yaml"))
        .content()
        .containsOnlyOnce("- address:")
        .contains(":%d/shop".formatted(primary.port()));
  }
}
