package dev.synod.deployment.engine.mariadb;

import dev.synod.deployment.Sample;
import dev.synod.fixtures.MysqlDistribution;
import dev.synod.fixtures.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A MySQL server with the generated settings and scripts of a group. Group Replication accepts only
 * the addresses of network interfaces, so the servers share {@code localhost} and differ by port.
 */
final class GroupMember implements AutoCloseable {

  static final String CLUSTER = "mysql-innodb-cluster";

  private final String name;
  private final Path directory;
  private @Nullable Program server;

  /**
   * Installs the files, with the certificates in the parent directory.
   *
   * @param ports the port of each server, by host name
   */
  GroupMember(Path parent, String name, Map<String, Integer> ports, Sample.Files files)
      throws IOException {
    this.name = name;
    this.directory = Files.createDirectories(parent.resolve(name));
    Program.run(parent, List.of("cp", "ca.crt", "server.crt", "server.key", name));
    MysqlDistribution.MYSQL.initialize(directory.resolve("data"));
    for (String file :
        "servers.sh member.sh create.sh check.sh restart-group.sh schema.sql store.sql"
            .split(" ", -1)) {
      String text = files.text(CLUSTER + "/" + file);
      write(file, text.replace("/etc/mysql/tls", directory.toString()));
    }
    write("passwords", "SERVICE_PASSWORD=service\nREPLICATION_PASSWORD=replication\n");
    String settings = files.text(CLUSTER + "/synod.cnf");
    StringBuilder hosts = new StringBuilder();
    for (Map.Entry<String, Integer> port : ports.entrySet()) {
      settings = settings.replace(port.getKey() + ":3306", "localhost:" + port.getValue());
      hosts.append("--host=%s) port=%d ;; ".formatted(port.getKey(), port.getValue()));
    }
    write("my.cnf", settings.replace("/etc/mysql/tls", directory.toString()) + own(ports));
    program("hostname", "echo " + name);
    program(
        "mysql",
        """
        case ${2:-} in %s*) exec %2$s --no-defaults --socket=%3$s/socket --user=root "$@" ;; esac
        shift 2
        exec %2$s --no-defaults --host=localhost --protocol=tcp --port=$port "$@"
        """
            .formatted(hosts, client(), directory));
  }

  /** Returns the client that is installed next to the server. */
  static Path client() {
    return MysqlDistribution.MYSQL.program().orElse(Path.of("mysqld")).resolveSibling("mysql");
  }

  /** What install.sh adds on each node, and small buffers. */
  private String own(Map<String, Integer> ports) {
    return """
    bind_address = 127.0.0.1
    port = %1$d
    server_id = %1$d
    report_host = localhost
    group_replication_local_address = localhost:%1$d
    datadir = %2$s/data
    socket = %2$s/socket
    mysqlx = OFF
    innodb_buffer_pool_size = 32M
    innodb_redo_log_capacity = 8M
    """
        .formatted(ports.get(name), directory);
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(directory.resolve(file), text);
  }

  private void program(String file, String text) throws IOException {
    Files.createDirectories(directory.resolve("bin"));
    write("bin/" + file, "#!/bin/sh\n" + text + "\n");
    Program.run(directory, List.of("chmod", "+x", "bin/" + file));
  }

  void start() {
    server = Program.start(directory, MysqlDistribution.MYSQL.command("--defaults-file=my.cnf"));
  }

  void awaitStart() {
    await("it has started", () -> Files.exists(directory.resolve("socket.lock")) && responds());
  }

  private boolean responds() {
    run("mysql -e 'SELECT 1'");
    return true;
  }

  /** Runs commands as root would on the node. */
  void run(String commands) {
    Program.run(directory, List.of("sh", "-ec", "PATH=$PWD/bin:$PATH\n" + commands));
  }

  /** Does what watch.sh does, until the server has joined. */
  void join() {
    run(
        """
        for try in $(seq 40); do
          sh member.sh attach || true
          ! sh -c '. ./servers.sh; serves $me' || exit 0
          sleep 1
        done
        exit 1
        """);
  }

  void await(String what, Callable<Boolean> condition) {
    if (server == null) {
      throw new IllegalStateException(name + " is not running");
    }
    server.await(what, condition);
  }

  /** Kills the server, as a crash would. */
  @Override
  public void close() {
    if (server != null) {
      server.kill();
      server = null;
    }
  }
}
