package dev.synod.stores.mariadb;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.MysqlServer;
import dev.synod.stores.jdbc.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;

/** A database with empty task tables, and a store that uses the driver of the server's vendor. */
record TaskDatabase(HikariDataSource pool, MariadbTasks store) implements AutoCloseable {
  static final String NAME = "tasks";

  static TaskDatabase open(MysqlServer server) throws SQLException {
    return open(server, config -> {});
  }

  static TaskDatabase open(MysqlServer server, Consumer<HikariConfig> settings)
      throws SQLException {
    server.administer(
        "create database if not exists " + NAME,
        "create table if not exists " + NAME + ".effect (id int primary key auto_increment)");
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(url(server.toString().equals("MySQL") ? "mysql" : "mariadb", server.port()));
    if (config.getJdbcUrl().startsWith("jdbc:mysql:")) {
      config.setDriverClassName(com.mysql.cj.jdbc.Driver.class.getName());
    }
    config.setMaximumPoolSize(20);
    config.setMinimumIdle(1);
    settings.accept(config);
    HikariDataSource pool = new HikariDataSource(config);
    MariadbTasks.createSchema(pool);
    try (Connection connection = server.source(NAME).getConnection()) {
      for (String table :
          List.of(
              "synod_task",
              "synod_task_payload",
              "synod_task_queue",
              "synod_task_control",
              "synod_task_schedule",
              "effect")) {
        Sql.update(connection, "delete from " + table);
      }
    }
    return new TaskDatabase(pool, MariadbTasks.over(pool));
  }

  static String url(String driver, int port) {
    String plain = driver.equals("mysql") ? "&sslMode=DISABLED" : "";
    return "jdbc:" + driver + "://127.0.0.1:" + port + "/" + NAME + "?user=root" + plain;
  }

  Connection begin(int isolation) throws SQLException {
    Connection connection = pool.getConnection();
    connection.setTransactionIsolation(isolation);
    connection.setAutoCommit(false);
    return connection;
  }

  @Override
  public void close() {
    store.close();
    pool.close();
  }
}
