package dev.synod.clients;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import java.io.IOException;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Properties;

/** The connection pool, and the read timeout that each driver gives its socket. */
final class JdbcFacts {

  private static final String SOCKETS = "socketFactory=" + RecordingSockets.class.getName();

  private JdbcFacts() {}

  @Fact(of = "HikariCP", when = "Pool size")
  static String poolSize(Setting setting) {
    return Integer.toString(hikari(setting).getMaximumPoolSize());
  }

  @Fact(of = "HikariCP", when = "Wait for a pooled connection")
  static String lease(Setting setting) {
    return Words.millis(hikari(setting).getConnectionTimeout());
  }

  private static HikariConfig hikari(Setting setting) {
    var properties = new Properties();
    properties.putAll(setting.properties());
    properties.put("jdbcUrl", "jdbc:postgresql://127.0.0.1/shop");
    var config = new HikariConfig(properties);
    config.validate();
    return config;
  }

  @Fact(of = "pgjdbc", when = "Read timeout")
  static String postgres(Setting setting) throws Exception {
    return readTimeout(
        new org.postgresql.Driver(),
        "postgresql",
        SOCKETS + "&sslmode=disable&gssEncMode=disable",
        setting);
  }

  @Fact(of = "MySQL Connector/J", when = "Read timeout")
  static String mysql(Setting setting) throws Exception {
    return readTimeout(new com.mysql.cj.jdbc.Driver(), "mysql", SOCKETS + "$ForMysql", setting);
  }

  /** This driver limits the handshake by its connect timeout, which would hide the read timeout. */
  @Fact(of = "MariaDB Connector/J", when = "Read timeout")
  static String mariadb(Setting setting) throws Exception {
    return readTimeout(
        new org.mariadb.jdbc.Driver(), "mariadb", SOCKETS + "&connectTimeout=0", setting);
  }

  /** The timeout with which a driver waits for a server that closes the connection. */
  private static String readTimeout(Driver driver, String scheme, String options, Setting setting)
      throws IOException {
    RecordingSockets.READ_TIMEOUT_MILLIS.remove();
    try (var server = new LoopbackServer((in, out) -> {})) {
      String url =
          "jdbc:" + scheme + "://127.0.0.1:" + server.port() + "/shop?user=shop&password=dummy&";
      assertThatThrownBy(
              () -> driver.connect(url + options + "&" + setting.text(), new Properties()))
          .isInstanceOf(SQLException.class);
    }
    return Words.millis(RecordingSockets.READ_TIMEOUT_MILLIS.get());
  }
}
