package dev.synod.spring.store;

import dev.synod.patterns.saga.StepGuard;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.spring.StartRefusedException;
import dev.synod.stores.h2.H2Store;
import dev.synod.stores.jdbc.SchemaScript;
import dev.synod.stores.mariadb.MariadbStore;
import dev.synod.stores.postgres.PostgresOptions;
import dev.synod.stores.postgres.PostgresSchema;
import dev.synod.stores.postgres.PostgresStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A store in the application's own database, whichever that is. */
record DatabaseStore(DataSource database, StoreProperties properties) {

  private static final Logger LOG = LoggerFactory.getLogger(DatabaseStore.class);
  private static final String IN_THIS_PROCESS = "jdbc:h2:mem:";

  /** The name and URL of the database, from the driver. */
  private record Product(String name, String url) {}

  CoordinationStore open() {
    Product product = product();
    CoordinationStore store =
        switch (product.name().toLowerCase(Locale.ROOT)) {
          case "h2" -> h2(product.url());
          case "postgresql" -> postgres();
          case "mariadb", "mysql" -> mariadb();
          default -> throw unknown(product);
        };
    if (properties.createSchema()) {
      execute(StepGuard.DDL);
    }
    return store;
  }

  private Product product() {
    try (Connection connection = database.getConnection()) {
      return new Product(
          connection.getMetaData().getDatabaseProductName(), connection.getMetaData().getURL());
    } catch (SQLException failure) {
      throw new StartRefusedException(
          "The application's database, where Synod keeps its tables, does not answer: " + failure,
          "Start the database, or correct spring.datasource.url.",
          failure);
    }
  }

  private static StartRefusedException unknown(Product product) {
    return new StartRefusedException(
        "The application's database is %s, on which Synod has no store.".formatted(product.name()),
        "Set synod.store.url to a Redis, etcd, ZooKeeper, MongoDB or DynamoDB, or define a bean of"
            + " type CoordinationStore over a data source for H2, PostgreSQL, MariaDB or MySQL.",
        null);
  }

  private CoordinationStore h2(String url) {
    if (properties.createSchema()) {
      execute(SchemaScript.beside(H2Store.class));
    }
    if (url.startsWith(IN_THIS_PROCESS)) {
      return H2Store.over(database, Durability.MEMORY);
    }
    if (!url.startsWith("jdbc:h2:async:") && !url.startsWith("jdbc:h2:tcp:")) {
      LOG.warn("An interrupted thread closes the database: let its URL begin with jdbc:h2:async:");
    }
    if (properties.createSchema()) {
      execute("set write_delay 0"); // otherwise H2 acknowledges before it writes
    }
    return H2Store.over(database, Durability.POWER_LOSS);
  }

  private CoordinationStore postgres() {
    if (properties.createSchema()) {
      PostgresSchema.create(database);
    }
    return PostgresStore.over(database, new PostgresOptions(properties.timeout(), false));
  }

  private CoordinationStore mariadb() {
    if (properties.createSchema()) {
      MariadbStore.createSchema(database);
    }
    return MariadbStore.over(database);
  }

  /**
   * Retries once after a failure, since another instance may have created the same object
   * concurrently.
   */
  private void execute(String script) {
    try {
      executeOnce(script);
    } catch (SQLException first) {
      try {
        executeOnce(script);
      } catch (SQLException failure) {
        throw new StartRefusedException(
            "The tables of Synod cannot be created: " + failure.getMessage(),
            "Let the user of the data source create tables, or have a migration create them and"
                + " set synod.store.create-schema=false.",
            failure);
      }
    }
  }

  private void executeOnce(String script) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(script);
      if (!connection.getAutoCommit()) {
        connection.commit();
      }
    }
  }
}
