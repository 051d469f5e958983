package dev.synod.junit.hunt.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fixtures.PostgresPrograms;
import dev.synod.junit.hunt.result.Entry;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test starts a JVM, whose configuration names a socket of the test as its database. */
@RequiresTool("pg_ctlcluster")
@Tag("agent")
class LaunchTest {

  @TempDir private Path folder;
  private ServerSocketChannel real;
  private String server;

  @BeforeEach
  void listen() throws IOException {
    real = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
    real.configureBlocking(false);
    server = "//127.0.0.1:" + real.socket().getLocalPort();
    // PostgreSQL runs as another user if the test runs as root.
    assertThat(folder.toFile().setExecutable(true, false)).isTrue();
  }

  @AfterEach
  void theRealDatabaseHasSeenNoConnectionAndNoServerIsLeft() throws IOException {
    try (ServerSocketChannel socket = real) {
      assertThat(socket.accept()).isNull();
    }
    assertThat(folder).isDirectoryNotContaining("regex:.*(synod-database-.*|\\.db)");
  }

  @Test
  void everyUrlLeadsToADisposableDatabaseAndMissingValuesAreGenerated() throws Exception {
    configure(
        "application",
        """
        spring.datasource.url=${DB_URL}
        spring.datasource.hikari.jdbc-url=jdbc:postgresql:%s/bank?sslmode=require
        spring.jpa.hibernate.ddl-auto=validate
        archives=jdbc:postgresql:%<s/old,jdbc:h2:tcp:%<s/older,jdbc:h2:file:%s/oldest;AUTO_SERVER=TRUE
        spring.datasource.username=teller
        limits.daily=${DAILY}
        """
            .formatted(server, folder));

    List<Entry> entries = entriesOf(start(PostgresPrograms.installed().directory()));

    assertThat(launched(entries).failure()).isNull();
    assertThat(launched(entries).notes())
        .containsExactly(
            "The hunt set spring.jpa.hibernate.ddl-auto=update.",
            "Values were generated for CLOSED_ON, DAILY, DB_URL, JWT_SECRET, RETRIES,"
                + " spring.datasource.url.");
    assertThat(entries)
        .contains(new Entry.Started(UntestedBank.class.getName()), new Entry.Finished());
  }

  @Test
  void withoutAServerH2StandsInForTheDatabaseOfAProfile() throws Exception {
    configure(
        "application-local",
        """
        spring.datasource.url=jdbc:postgresql:%s/bank
        spring.jpa.database-platform=org.hibernate.dialect.PostgreSQLDialect
        """
            .formatted(server));

    Entry.Launched launched = launched(entriesOf(start(folder)));

    assertThat(launched.failure()).isNull();
    assertThat(String.join(" ", launched.notes()))
        .contains(
            "H2 stood in for PostgreSQL, which is not installed", "spring.profiles.active=local");
  }

  @Test
  @Essential
  void theTemplateOfAMissingConfigurationIsRead() throws Exception {
    Files.writeString(
        folder.resolve("application.yml.example"), "spring.flyway.url: jdbc:sqlserver:" + server);

    Entry.Launched launched = launched(entriesOf(start(folder)));

    assertThat(launched.notes()).contains("The hunt read application.yml.example.");
    assertThat(launched.failure()).startsWith("it uses jdbc:sqlserver");
  }

  @Test
  void aPersistenceLayerThatFailsGetsNoStub() throws Exception {
    configure(
        "application",
        "spring.sql.init.schema-locations=classpath:missing.sql\nspring.sql.init.mode=always");

    Entry.Launched launched = launched(entriesOf(start(folder)));

    assertThat(launched.failure()).contains("missing.sql");
    assertThat(launched.notes()).noneMatch(note -> note.contains("stub"));
  }

  @Test
  void anotherProductIsDeclined() throws Exception {
    configure("application", "spring.flyway.url=jdbc:sqlserver:" + server);

    assertThat(launched(entriesOf(start(folder))).failure()).startsWith("it uses jdbc:sqlserver");
  }

  @Test
  void theServerOfAKilledJvmIsStoppedAndDeleted() throws Exception {
    configure("application", "spring.datasource.url=jdbc:postgresql:" + server + "/bank");
    Process jvm = start(PostgresPrograms.installed().directory());
    await(() -> Files.readString(folder.resolve("log")).contains("ready to accept connections"));
    List<ProcessHandle> started = jvm.descendants().toList();

    jvm.destroyForcibly();

    assertThat(started).isNotEmpty();
    await(() -> started.stream().allMatch(process -> process.info().command().isEmpty()));
  }

  private static void await(Callable<Boolean> condition) throws Exception {
    Instant end = Instant.now().plus(Duration.ofMinutes(3));
    while (!condition.call()) {
      assertThat(Instant.now()).isBefore(end);
      LockSupport.parkNanos(100_000_000);
    }
  }

  private void configure(String name, String properties) throws IOException {
    Files.writeString(folder.resolve(name + ".properties"), properties);
  }

  private Process start(Path programs) throws IOException {
    return new HuntJvm(folder, UntestedBank.class).start(programs);
  }

  private List<Entry> entriesOf(Process jvm) throws Exception {
    return new HuntJvm(folder, UntestedBank.class).entriesOf(jvm);
  }

  private static Entry.Launched launched(List<Entry> entries) {
    return (Entry.Launched)
        entries.stream().filter(Entry.Launched.class::isInstance).findFirst().orElseThrow();
  }
}
