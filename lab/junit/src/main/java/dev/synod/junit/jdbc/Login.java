package dev.synod.junit.jdbc;

import java.lang.reflect.Proxy;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/**
 * How a DataSource connects, so that another database can be reached in the same way. JDBC has no
 * method for that: the URL and the settings come from one of its connections, and the password from
 * the properties that pools and drivers commonly have.
 */
final class Login {

  private static final int DEEPEST_WRAPPING = 6;
  private static final Pattern PASSWORD = Pattern.compile("(?<=[?&])password=([^&]*)");

  final Product product;
  final Product.Identity database;
  final String url;
  final String user;
  final Driver driver;
  private final Properties properties = new Properties();
  private final List<String> settings;
  private final int isolation;
  private final boolean readOnly;
  private final boolean autoCommit;

  Login(DataSource source, Control sample) throws SQLException {
    Connection connection = sample.connection();
    this.product = Product.of(connection);
    this.url = connection.getMetaData().getURL();
    this.autoCommit = connection.getAutoCommit();
    this.isolation = connection.getTransactionIsolation();
    this.readOnly = connection.isReadOnly();
    this.database = product.identify(sample);
    this.settings = product.sessionSettings(sample);
    this.user =
        product == Product.MYSQL
            ? sample.value("select user()").replaceFirst("@[^@]*$", "")
            : connection.getMetaData().getUserName();
    String type =
        switch (product) {
          case POSTGRESQL -> "org.postgresql.Driver";
          case H2 -> "org.h2.Driver";
          case MYSQL ->
              connection.getMetaData().getDriverName().startsWith("MySQL")
                  ? "com.mysql.cj.jdbc.Driver"
                  : "org.mariadb.jdbc.Driver";
        };
    this.driver = (Driver) Reflection.create(Reflection.load(connection, type));
    properties.put("user", user);
    layers(source).forEach(layer -> addProperties(layer, properties));
  }

  /** Returns a DataSource and those that it wraps, from the outside in. */
  static List<Object> layers(DataSource source) {
    List<Object> layers = new ArrayList<>();
    for (Object layer = source; layer != null && layers.size() < DEEPEST_WRAPPING; ) {
      layers.add(layer);
      layer =
          Proxy.isProxyClass(layer.getClass())
              ? Proxy.getInvocationHandler(layer)
              : Reflection.values(layer).stream()
                  .filter(DataSource.class::isInstance)
                  .findFirst()
                  .orElse(null);
    }
    return layers;
  }

  private static void addProperties(Object layer, Properties properties) {
    // Tomcat's pool answers with a placeholder when it is asked for the password itself.
    Object bean = Objects.requireNonNullElse(Reflection.property(layer, "poolProperties"), layer);
    if (Reflection.property(bean, "password") instanceof String password) {
      properties.putIfAbsent("password", password);
    }
    for (String name : List.of("dataSource", "connection", "connect", "db")) {
      if (Reflection.property(bean, name + "Properties") instanceof Properties more) {
        more.forEach((key, value) -> properties.putIfAbsent(key, value.toString()));
      }
    }
    for (String name : List.of("url", "jdbcUrl")) {
      Matcher password = PASSWORD.matcher(String.valueOf(Reflection.property(bean, name)));
      if (password.find()) {
        properties.putIfAbsent("password", password.group(1));
      }
    }
  }

  /** Connects to a database of the same PostgreSQL, MySQL or MariaDB server. */
  Connection connect(String name) throws SQLException {
    // MariaDB's driver masks the password in the URL that it reports.
    String address = url.replaceFirst("(?<=[?&])password=\\*{3}(&|$)", "");
    Properties given = new Properties();
    given.putAll(properties);
    given.keySet().removeIf(key -> key.toString().matches("(?i)(pg)?dbname|database(name)?"));
    String path = URLEncoder.encode(name, StandardCharsets.UTF_8);
    address =
        address.matches("[^?]*//.*")
            ? address.replaceFirst("(//[^/?]*)[^?]*", "$1/" + path)
            : address.replaceFirst("(jdbc:\\w+:)[^?]*", "$1" + path);
    Connection connection = driver.connect(address, given);
    if (connection == null) {
      throw new SQLException("the driver does not accept its own URL with another database");
    }
    return Control.prepared(
        connection,
        () -> {
          connection.setAutoCommit(true);
          Product.Identity reached = product.identify(new Control(connection));
          if (!reached.equals(new Product.Identity(database.server(), name))) {
            throw new SQLException("the URL for " + name + " leads to another database or server");
          }
          applySettings(connection);
        });
  }

  void applySettings(Connection connection) throws SQLException {
    for (String setting : settings) {
      new Control(connection).execute(setting);
    }
  }

  /** Gives a connection the transaction defaults that the application expects. */
  void applyDefaults(Connection connection) throws SQLException {
    if (connection.getTransactionIsolation() != isolation) {
      connection.setTransactionIsolation(isolation);
    }
    connection.setReadOnly(readOnly);
    connection.setAutoCommit(autoCommit);
  }
}
