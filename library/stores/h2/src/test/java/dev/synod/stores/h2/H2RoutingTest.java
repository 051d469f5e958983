package dev.synod.stores.h2;

import static dev.synod.patterns.conformance.StoreUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.Guard;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.Sql;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A data source that routes between database files. */
class H2RoutingTest {

  private static final String FORCES =
      "select 1 from INFORMATION_SCHEMA.QUERY_STATISTICS where SQL_STATEMENT = 'checkpoint sync'";

  private static DataSource database(Path file) {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:" + file + ";WRITE_DELAY=0");
    return database;
  }

  @Test
  void aForceOfOneDatabaseDoesNotCoverTheCommitsOfAnother(@TempDir Path directory)
      throws SQLException {
    DataSource first = database(directory.resolve("first"));
    DataSource second = database(directory.resolve("second"));
    AtomicReference<DataSource> tenant = new AtomicReference<>(first);
    DataSource routed =
        (DataSource)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (proxy, method, arguments) -> method.invoke(tenant.get(), arguments));
    try (Connection written = first.getConnection();
        Connection other = second.getConnection()) {
      H2Store.createSchema(first, Schema.DEFAULT);
      H2Store.createSchema(second, Schema.DEFAULT);
      H2Store store = H2Store.over(routed, Durability.POWER_LOSS);
      Sql.update(written, "set query_statistics true");
      Sql.update(other, "set query_statistics true");
      store.unforced().apply(put("key", 1, Guard.absent(), ""));

      tenant.set(second);
      store.read("absent");
      tenant.set(first);
      store.read("absent");

      assertThat(Sql.numbers(written, FORCES)).isNotEmpty();
      assertThat(Sql.numbers(other, FORCES)).isEmpty();
    }
  }
}
