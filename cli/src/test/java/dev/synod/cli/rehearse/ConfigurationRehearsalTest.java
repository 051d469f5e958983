package dev.synod.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@RequiresTool({"mmdebstrap", "ip"})
@EnabledIfSystemProperty(
    named = "user.name",
    matches = "root",
    disabledReason = "a rehearsal needs root")
@Timeout(1_800)
@Essential
class ConfigurationRehearsalTest {

  @Test
  void redisWithoutPersistenceLosesWritesAndNothingOnTheHostIsReached(@TempDir Path folder)
      throws IOException {
    try (ServerSocketChannel production = ServerSocketChannel.open()) {
      production.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      production.configureBlocking(false);
      int port = production.socket().getLocalPort();
      Files.writeString(
          folder.resolve("redis.conf"),
          "appendonly no\nrequirepass hunter2\nreplicaof 127.0.0.1 %d\nlogfile %s/redis.log\n"
              .formatted(port, folder));
      Files.writeString(
          folder.resolve("client"),
          "echo > /dev/tcp/127.0.0.1/%d\necho PING > /dev/tcp/$SYNOD_HOSTS/6379\n".formatted(port));

      CommandRun run =
          CommandRun.of(
              folder, "rehearse redis.conf --replicas 0 --only kill --client 'bash client'");

      assertThat(run.expecting(1).output())
          .containsPattern("the restart took [\\d.]+ s and lost \\d+ acknowledged writes\\.")
          .contains("appendonly to yes (redis.conf:1)", "replaced: requirepass")
          .doesNotContain("hunter2");
      assertThat(production.accept()).isNull();
      assertThat(folder.resolve("redis.log")).doesNotExist();
    }
  }

  @Test
  void patroniStaysLeaderlessIfItsStandbyExceedsTheLagLimit(@TempDir Path folder)
      throws IOException {
    Files.writeString(
        folder.resolve("patroni.yml"),
        """
        ttl: 20
        loop_wait: 2
        retry_timeout: 7
        maximum_lag_on_failover: 0
        synchronous_mode: true
        """);

    CommandRun run = CommandRun.of(folder, "rehearse patroni.yml --replicas 1 --only kill");

    assertThat(run.expecting(1).output())
        .contains(
            "until after the fault ended, and lost no acknowledged writes",
            "Set maximum_lag_on_failover to 1099511627776 (patroni.yml:4)",
            "which exceeds maximum_lag_on_failover (0)");
  }

  @Tag("rehearsal")
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          patroni.yml; ttl: 30; partition
          patroni.yml; synchronous_mode: quorum|synchronous_mode_strict: true; bulk-write
          postgresql.conf; hot_standby = on; kill
          postgresql.conf; synchronous_standby_names = 'a, b'; slow-standby
          my.cnf; [mysqld]|log-bin|skip-host-cache|rpl_semi_sync_source_enabled = 1; partition
          redis.conf; save 60 1; full-disk
          """)
  void theRecommendedSettingsRemoveTheViolation(
      String name, String text, String fault, @TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve(name), text.replace('|', '\n'));
    String command = "rehearse %s --only %s".formatted(name, fault);

    CommandRun before = CommandRun.of(folder, command).expecting(1);

    CommandRun.of(folder, command + before.advised()).expecting(0);
  }

  @Tag("rehearsal")
  @Test
  void sentinelReplacesAFrozenPrimaryOnlyWithAReachableQuorum(@TempDir Path folder)
      throws IOException {
    Files.writeString(
        folder.resolve("sentinel.conf"),
        """
        sentinel monitor shop db.example.com 6379 3
        sentinel down-after-milliseconds shop 5000
        sentinel failover-timeout shop 10000
        """);
    String command = "rehearse sentinel.conf --only freeze";

    CommandRun before = CommandRun.of(folder, command).expecting(1);

    assertThat(before.output()).contains("until after the fault ended");
    assertThat(CommandRun.of(folder, command + before.advised()).output())
        .contains("your failover took");
  }
}
