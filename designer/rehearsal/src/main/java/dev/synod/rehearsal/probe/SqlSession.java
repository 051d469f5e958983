package dev.synod.rehearsal.probe;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Properties;
import java.util.Set;

/**
 * Stores numbers in a table. Calls end by a socket timeout and are never canceled, because
 * PostgreSQL reports success for a commit whose wait for a standby was canceled.
 *
 * @param primaryQuery returns true on a primary
 */
public record SqlSession(Connection connection, String primaryQuery) implements Session {

  /** The user name and password of clients, which exist only on the rehearsal's nodes. */
  public static final String USER = "rehearsal";

  /** The padding makes the table grow quickly, so that a full disk is noticed. */
  public static final String CREATE_TABLE =
      "CREATE TABLE synod_rehearsal (id bigint PRIMARY KEY, padding text)";

  /** Sessions that connect to PostgreSQL from a local address. */
  public static Factory postgresql(String database, String address) {
    String encoded = URLEncoder.encode(database, StandardCharsets.UTF_8);
    return node ->
        open(
            "jdbc:postgresql://%s/%s?connectTimeout=2&socketTimeout=5&currentSchema=public"
                .formatted(node, encoded),
            address,
            "SELECT NOT pg_is_in_recovery()");
  }

  /** Sessions that connect to MariaDB from a local address. */
  public static Factory mariadb(String database, String address) {
    return node ->
        open(
            "jdbc:mariadb://%s/%s?connectTimeout=2000&socketTimeout=5000".formatted(node, database),
            address,
            "SELECT NOT @@read_only");
  }

  private static Session open(String url, String address, String primaryQuery) throws IOException {
    Properties properties = new Properties();
    properties.setProperty("user", USER);
    properties.setProperty("password", USER);
    properties.setProperty("localSocketAddress", address);
    try {
      return new SqlSession(DriverManager.getConnection(url, properties), primaryQuery);
    } catch (SQLException failure) {
      throw new IOException(failure.getMessage(), failure);
    }
  }

  @Override
  public boolean isPrimary() throws IOException {
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(primaryQuery)) {
      return result.next() && result.getBoolean(1);
    } catch (SQLException failure) {
      throw new IOException(failure.getMessage(), failure);
    }
  }

  @Override
  public void write(long id) throws IOException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("INSERT INTO synod_rehearsal VALUES (" + id + ", repeat('x', 1000))");
    } catch (SQLException failure) {
      throw new IOException(failure.getMessage(), failure);
    }
  }

  @Override
  public Set<Long> read() throws IOException {
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery("SELECT id FROM synod_rehearsal")) {
      Set<Long> ids = new HashSet<>();
      while (result.next()) {
        ids.add(result.getLong(1));
      }
      return ids;
    } catch (SQLException failure) {
      throw new IOException(failure.getMessage(), failure);
    }
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (SQLException lost) {
      // The connection is closed despite the error.
    }
  }
}
