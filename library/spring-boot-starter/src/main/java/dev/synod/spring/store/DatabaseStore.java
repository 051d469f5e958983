package dev.synod.spring.store;

import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.StoreException;
import dev.synod.spring.SetupWarnings;
import dev.synod.spring.StartRefusedException;
import dev.synod.stores.h2.H2Store;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.mariadb.MariadbStore;
import dev.synod.stores.postgres.PostgresSchema;
import dev.synod.stores.postgres.PostgresStore;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A store in a relational database, whichever that is. */
record DatabaseStore(DataSource database, StoreProperties properties) {

  private static final Logger LOG = LoggerFactory.getLogger(DatabaseStore.class);
  static final String IN_THIS_PROCESS = "jdbc:h2:mem:";

  private static final String COLUMNS =
      "entry_key, entry_value, revision, nonce_high, nonce_low, released, lease_end, retention";

  /** Statements that need the store's privileges on its tables, and change nothing. */
  private static final List<String> PROBES =
      List.of(
          "insert into synod_entry (%1$s) select %1$s from synod_entry where 1 = 0"
              .formatted(COLUMNS),
          "update synod_entry set revision = revision where 1 = 0",
          "delete from synod_entry where 1 = 0",
          "update synod_floor set revision = revision where 1 = 0");

  static String product(Connection connection) throws SQLException {
    return connection.getMetaData().getDatabaseProductName().toLowerCase(Locale.ROOT);
  }

  CoordinationStore open(SetupWarnings warnings) {
    String product;
    String url;
    try (Connection connection = database.getConnection()) {
      product = connection.getMetaData().getDatabaseProductName();
      url = connection.getMetaData().getURL();
    } catch (SQLException failure) {
      throw new StartRefusedException(
          "Cannot connect to the application's database, which holds Synod's tables: " + failure,
          "Start the database, or correct spring.datasource.url.",
          failure);
    }
    if (!url.startsWith(IN_THIS_PROCESS)) {
      StoreSettings.checkNamespaceInDatabase(properties, warnings);
    }
    Schema schema = StoreSettings.schema(properties);
    CoordinationStore store =
        switch (product.toLowerCase(Locale.ROOT)) {
          case "h2" -> h2(url, schema);
          case "postgresql" -> postgres(schema);
          case "mariadb", "mysql" -> mariadb(schema);
          default -> throw unknown(product);
        };
    try {
      // The probe comes second, since an operation may raise the floor.
      if (schema.name().isPresent()) {
        new FormerEntries(database, schema, COLUMNS).settle(properties.existingEntries());
      }
      probe(store, schema);
    } catch (SQLException failure) {
      throw new StoreException(String.valueOf(failure.getMessage()), false, failure);
    }
    if (properties.createSchema()) {
      StepTable.prepareOrWarn(database, true);
    }
    return store;
  }

  private static StartRefusedException unknown(String product) {
    return new StartRefusedException(
        "The application's database is %s, which Synod does not support as a store."
            .formatted(product),
        "Set synod.store.url to the URL of Redis, etcd, ZooKeeper, MongoDB or DynamoDB, or set"
            + " synod.store.data-source to an H2, PostgreSQL, MariaDB or MySQL data source.",
        null);
  }

  private CoordinationStore h2(String url, Schema schema) {
    if (properties.createSchema()) {
      try {
        H2Store.createSchema(database, schema);
      } catch (StoreException concurrentStart) {
        H2Store.createSchema(database, schema);
      }
    }
    if (url.startsWith(IN_THIS_PROCESS)) {
      return H2Store.over(database, Durability.MEMORY, schema);
    }
    if (!url.startsWith("jdbc:h2:async:") && !url.startsWith("jdbc:h2:tcp:")) {
      LOG.warn(
          "Interrupting a thread can close this H2 database for all threads. Use a URL that starts"
              + " with jdbc:h2:async:");
    }
    if (properties.createSchema()) {
      removeWriteDelay(database);
    }
    return H2Store.over(database, Durability.POWER_LOSS, schema);
  }

  /** With a delay, H2 acknowledges a commit before it writes it. */
  static void removeWriteDelay(DataSource database) {
    String delays =
        "select 1 from information_schema.settings"
            + " where setting_name = 'WRITE_DELAY' and setting_value <> '0'";
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement();
        ResultSet delayed = statement.executeQuery(delays)) {
      if (delayed.next()) {
        statement.execute("set write_delay 0");
      }
    } catch (SQLException failure) {
      throw new StoreException("Cannot set WRITE_DELAY: " + failure, false, failure);
    }
  }

  private CoordinationStore postgres(Schema schema) {
    if (properties.createSchema()) {
      PostgresSchema.create(database, schema);
    }
    return PostgresStore.over(database, StoreSettings.postgresOptions(properties, false), schema);
  }

  private CoordinationStore mariadb(Schema schema) {
    if (properties.createSchema()) {
      MariadbStore.createSchema(database, schema);
    }
    return MariadbStore.over(database, schema, StoreSettings.mariadbTimeout(properties));
  }

  /** Finds missing routines and privileges, with operations whose condition never holds. */
  private void probe(CoordinationStore store, Schema schema) throws SQLException {
    try (Connection connection = schema.qualifying(database.getConnection());
        Statement statement = connection.createStatement()) {
      for (String sql : PROBES) {
        statement.execute(sql);
      }
      if (!connection.getAutoCommit()) {
        connection.rollback();
      }
    }
    Operation never =
        new Operation(
            "synod-probe",
            new Nonce(0, 1),
            new Guard.Revision(Long.MAX_VALUE),
            new Mutation.Release());
    store.apply(never);
    store.severalKeys().orElseThrow().applyAll(List.of(never));
    store.cleanUp(1);
  }
}
