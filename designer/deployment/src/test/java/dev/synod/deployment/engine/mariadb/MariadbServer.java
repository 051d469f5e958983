package dev.synod.deployment.engine.mariadb;

import dev.synod.deployment.Loopback;
import dev.synod.deployment.Sample;
import dev.synod.fixtures.MysqlDistribution;
import dev.synod.fixtures.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A MariaDB server with the files of a design, at an address of the loopback interface. */
final class MariadbServer implements AutoCloseable {

  private static final Pattern PARAMETER = Pattern.compile(":([\\p{L}_][\\p{L}\\p{N}_]*)");

  private final String address;
  private final Sample.Files files;
  private final String cluster;
  private final Program program;

  /**
   * Starts an empty server and runs the schema.
   *
   * @param cluster the folder in the files
   */
  MariadbServer(Path folder, Sample.Files files, String cluster) {
    this(folder, files, cluster, false);
  }

  /** Starts MySQL instead, with the design's schema and default settings. */
  static MariadbServer mysql(Path directory, Sample.Files files, String cluster) {
    return new MariadbServer(directory, files, cluster, true);
  }

  private MariadbServer(Path folder, Sample.Files files, String cluster, boolean mysql) {
    this.address = Loopback.of(List.of(cluster), 3306).in(cluster);
    this.files = files;
    this.cluster = cluster;
    Path settings = folder.resolve("my.cnf");
    try {
      // It has no certificate.
      Files.writeString(
          folder.resolve("synod.cnf"),
          mysql
              ? "[mysqld]\nmysqlx = off\n"
              : files
                  .text(cluster + "/synod.cnf")
                  .replaceAll("ssl_.*|require_secure_transport.*", ""));
      Files.writeString(folder.resolve("schema.sql"), files.text(cluster + "/schema.sql"));
      Files.writeString(
          settings,
          """
          !include %1$s/synod.cnf
          [mysqld]
          bind_address = %2$s
          datadir = %1$s/data
          socket = %1$s/socket
          innodb_buffer_pool_size = 32M
          loose_innodb_log_file_size = 16M
          # The test does not crash it.
          innodb_flush_log_at_trx_commit = 0
          sync_binlog = 0
          """
              .formatted(folder, address));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    MysqlDistribution distribution = mysql ? MysqlDistribution.MYSQL : MysqlDistribution.MARIADB;
    distribution.initialize(folder.resolve("data"));
    program = Program.start(folder, distribution.command("--defaults-file=" + settings));
    program.await(
        "it answers",
        () -> {
          // Root may come from this machine's socket only.
          Program.run(
              folder,
              List.of(
                  "sh",
                  "-c",
                  """
                  client="mariadb --no-defaults --socket=socket --user=root"
                  $client -e "create user if not exists root@'127.%' identified by '';
                    grant all on *.* to root@'127.%'; create database shop"
                  $client shop < schema.sql
                  """));
          return true;
        });
  }

  Connection connect() throws SQLException {
    return DriverManager.getConnection("jdbc:mariadb://%s/shop?user=root".formatted(address));
  }

  /**
   * Runs the statements of an operation, as a service does; in a larger transaction, unless the
   * connection commits by itself.
   *
   * @return how many rows the last one that changes rows has found
   */
  int run(Connection connection, String operation, Map<String, ?> values) throws SQLException {
    int found = 0;
    for (String sql : files.statement(cluster, operation).split(";\n?", -1)) {
      if (!sql.isBlank() && (connection.getAutoCommit() || !sql.matches("BEGIN|COMMIT"))) {
        List<Object> bound = new ArrayList<>();
        String text =
            PARAMETER
                .matcher(sql)
                .replaceAll(name -> {
                  bound.add(values.get(name.group(1)));
                  return "?";
                });
        try (PreparedStatement statement = connection.prepareStatement(text)) {
          for (int i = 0; i < bound.size(); i++) {
            statement.setObject(i + 1, bound.get(i));
          }
          statement.execute();
          found = sql.equals("COMMIT") ? found : statement.getUpdateCount();
        }
      }
    }
    return found;
  }

  /** The values of the first column of an answer. */
  List<String> values(String query) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.getString(1));
      }
      return values;
    }
  }

  @Override
  public void close() {
    program.close();
  }
}
