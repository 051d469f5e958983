package dev.synod.deployment.engine.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import dev.synod.deployment.Loopback;
import dev.synod.deployment.Sample;
import dev.synod.fixtures.Program;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Assumptions;

/** A node with the files of a design, at an address of the loopback interface. */
final class CassandraNode implements AutoCloseable {

  /** What its scripts pass to a JVM of version 17, and options for a quick start. */
  private static final List<String> OPTIONS =
      List.of(
          "-Xmx512m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote",
          "-Djdk.attach.allowAttachSelf=true",
          "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED",
          "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
          "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED",
          "--add-exports=java.management.rmi/com.sun.jmx.remote.internal.rmi=ALL-UNNAMED",
          "--add-exports=java.rmi/sun.rmi.registry=ALL-UNNAMED",
          "--add-exports=java.rmi/sun.rmi.server=ALL-UNNAMED",
          "--add-exports=java.sql/java.sql=ALL-UNNAMED",
          "--add-opens=java.base/java.io=ALL-UNNAMED",
          "--add-opens=java.base/java.lang=ALL-UNNAMED",
          "--add-opens=java.base/java.lang.module=ALL-UNNAMED",
          "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
          "--add-opens=java.base/java.nio=ALL-UNNAMED",
          "--add-opens=java.base/java.util=ALL-UNNAMED",
          "--add-opens=java.base/java.util.concurrent=ALL-UNNAMED",
          "--add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED",
          "--add-opens=java.base/jdk.internal.loader=ALL-UNNAMED",
          "--add-opens=java.base/jdk.internal.math=ALL-UNNAMED",
          "--add-opens=java.base/jdk.internal.module=ALL-UNNAMED",
          "--add-opens=java.base/jdk.internal.ref=ALL-UNNAMED",
          "--add-opens=java.base/jdk.internal.reflect=ALL-UNNAMED",
          "--add-opens=java.base/jdk.internal.util.jar=ALL-UNNAMED",
          "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
          "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED",
          "-Dcassandra.auth_bcrypt_gensalt_log2_rounds=4",
          "-Dcassandra.ring_delay_ms=100",
          "-Dcassandra.skip_wait_for_gossip_to_settle=0",
          "-Dcassandra.superuser_setup_delay_ms=0");

  private static final String KEYS =
      """
      openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=node \
        -keyout server.key -out ca.crt
      cat server.key ca.crt > server.pem
      PATH=.:$PATH sh rackdc.sh > cassandra-rackdc.properties
      """;

  /** Without a configuration, Logback writes every debug message. */
  private static final String LOGGING =
      """
      <configuration>
        <appender name="log" class="ch.qos.logback.core.ConsoleAppender">
          <encoder><pattern>%level %logger{0} %message%n</pattern></encoder>
        </appender>
        <root level="WARN"><appender-ref ref="log"/></root>
      </configuration>
      """;

  private final Path folder;
  private final String address;
  private final Program program;

  /** Starts the first machine of the cluster {@code cassandra}. */
  CassandraNode(Path folder, Sample.Files files) throws IOException {
    this.folder = folder;
    Loopback loopback = Loopback.of(List.of("cassandra-1"), 7000, 9042);
    this.address = loopback.in("cassandra-1");
    Sample.Files local = files.local(loopback);
    write(
        "cassandra.yaml",
        local
                .text("cassandra/cassandra.yaml")
                .replaceAll("/opt/cassandra/conf|/var/lib/cassandra", folder.toString())
            + """
            listen_address: %1$s
            rpc_address: %1$s
            # On a slow computer, clients wait rather than that they do not know the outcome.
            write_request_timeout: 30s
            cas_contention_timeout: 30s
            """
                .formatted(address));
    write("logback.xml", LOGGING);
    write("hostname", "#!/bin/sh\necho %s\n".formatted(address));
    folder.resolve("hostname").toFile().setExecutable(true);
    write("rackdc.sh", local.text("cassandra/rackdc.sh"));
    Program.run(folder, List.of("sh", "-ec", KEYS));
    List<String> command = new ArrayList<>(List.of(java17()));
    command.addAll(OPTIONS);
    command.addAll(
        List.of(
            "-Dcassandra.config=file:" + folder.resolve("cassandra.yaml"),
            "-Dcassandra.storagedir=" + folder,
            "-Dcassandra.logdir=" + folder,
            "-cp",
            folder + ":" + Files.readString(Path.of("target/cassandra.classpath")),
            "org.apache.cassandra.service.CassandraDaemon"));
    this.program = Program.start(folder, Map.of(), command);
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  /** Cassandra runs on no newer one. */
  private static String java17() throws IOException {
    Path all = Path.of("/usr/lib/jvm");
    if (Files.isDirectory(all)) {
      try (Stream<Path> found = Files.list(all)) {
        for (Path jdk : found.sorted().toList()) {
          Path java = jdk.resolve("bin/java");
          if (jdk.getFileName().toString().contains("17") && Files.isExecutable(java)) {
            return java.toString();
          }
        }
      }
    }
    return Assumptions.abort("needs a JDK 17 in /usr/lib/jvm: Cassandra runs on no newer one");
  }

  /** Connects as the user that a new node has. */
  CqlSession connect() {
    // Each attempt to build a session starts a whole driver.
    program.await(
        "it listens",
        () -> {
          new Socket(address, 9042).close();
          return true;
        });
    List<CqlSession> sessions = new ArrayList<>();
    program.await(
        "it answers",
        () ->
            sessions.add(
                CqlSession.builder()
                    .addContactPoint(new InetSocketAddress(address, 9042))
                    .withLocalDatacenter("eu-west-1")
                    .withAuthCredentials("cassandra", "cassandra")
                    .withSslContext(trusting(folder.resolve("ca.crt")))
                    .withConfigLoader(
                        DriverConfigLoader.programmaticBuilder()
                            .withDuration(
                                DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(30))
                            .build())
                    .build()));
    return sessions.getFirst();
  }

  private static SSLContext trusting(Path certificate) throws GeneralSecurityException {
    try (InputStream stream = Files.newInputStream(certificate)) {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      trusted.setCertificateEntry(
          "node", CertificateFactory.getInstance("X.509").generateCertificate(stream));
      TrustManagerFactory managers =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      managers.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, managers.getTrustManagers(), null);
      return context;
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  @Override
  public void close() {
    program.close();
  }
}
