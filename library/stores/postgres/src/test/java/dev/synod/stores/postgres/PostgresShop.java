package dev.synod.stores.postgres;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.crash.ShopOperations;
import dev.synod.patterns.crash.ShopWorker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.postgresql.ds.PGSimpleDataSource;

/** Three databases of one server, whose workers log in with a password from a file. */
final class PostgresShop implements ShopOperations {

  private static final String USER = "shop";

  private final PostgresServer engine;
  private final Path password;
  private int passwords;

  private PostgresShop(PostgresServer engine, Path password) {
    this.engine = engine;
    this.password = password;
  }

  /** Makes the databases and the user of the workers. */
  static PostgresShop create(PostgresServer engine, Path password)
      throws SQLException, IOException {
    for (String database : List.of(PostgresSagaWorker.WAREHOUSE, PostgresSagaWorker.BANK)) {
      StoreDatabase.execute(engine.dataSource(), "create database " + database);
    }
    StoreDatabase.execute(engine.dataSource(), "create role shop login superuser");
    Files.writeString(
        hbaFile(engine),
        """
        host all shop 127.0.0.1/32 scram-sha-256
        host all postgres 127.0.0.1/32 trust
        """);
    StoreDatabase.execute(engine.dataSource(), "select pg_reload_conf()");
    PostgresShop shop = new PostgresShop(engine, password);
    shop.changePassword();
    shop.publishPassword();
    return shop;
  }

  private static Path hbaFile(PostgresServer engine) throws SQLException {
    try (Connection connection = engine.dataSource().getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("show hba_file")) {
      row.next();
      return Path.of(row.getString(1));
    }
  }

  /** Takes the port, the file of the password, and what {@link ShopWorker} takes. */
  public static void main(String[] arguments) throws SQLException, IOException {
    ShopWorker.run(
        arguments,
        settings -> open(Integer.parseInt(settings.getFirst()), Path.of(settings.get(1))));
  }

  private static Shop open(int port, Path password) {
    return PostgresSagaWorker.open(database -> pool(port, database, password));
  }

  private static HikariDataSource pool(int port, String database, Path password) {
    PGSimpleDataSource connections = PostgresServer.dataSource(port);
    connections.setDatabaseName(database);
    HikariConfig config = new HikariConfig();
    config.setDataSource(connections);
    config.setCredentialsProvider(() -> Credentials.of(USER, read(password)));
    config.setMaximumPoolSize(8);
    config.setMinimumIdle(1);
    config.setConnectionTimeout(5_000);
    config.setInitializationFailTimeout(-1);
    return new HikariDataSource(config);
  }

  private static String read(Path password) {
    try {
      return Files.readString(password);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public List<String> workerCommand() {
    return List.of(PostgresShop.class.getName(), "" + engine.port(), password.toString());
  }

  @Override
  public Shop openShop() {
    return open(engine.port(), password);
  }

  @Override
  public void changePassword() {
    passwords++;
    StoreDatabase.execute(
        engine.dataSource(), "alter role shop password 'secret %d'".formatted(passwords));
    if (passwords % 2 == 0) {
      endConnections("usename = 'shop'");
    }
  }

  @Override
  public void publishPassword() throws IOException {
    Files.writeString(password, "secret " + passwords);
  }

  @Override
  public void restart() {
    engine.killAndRestart();
  }

  @Override
  public void openBank(boolean open) {
    StoreDatabase.execute(engine.dataSource(), "alter database bank allow_connections " + open);
    if (!open) {
      endConnections("datname = 'bank'");
    }
  }

  private void endConnections(String which) {
    StoreDatabase.execute(
        engine.dataSource(),
        "select pg_terminate_backend(pid) from pg_stat_activity where " + which);
  }
}
