package dev.synod.spring.store;

import dev.synod.spring.SetupWarnings;
import dev.synod.spring.StartRefusedException;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.postgres.PostgresOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports combinations of {@code synod.store.*} in which a setting would have no effect. */
final class StoreSettings {

  private static final Logger LOG = LoggerFactory.getLogger(StoreSettings.class);

  private StoreSettings() {}

  /** The settings that select where the store is. */
  static List<String> locations(StoreProperties properties) {
    List<String> set = new ArrayList<>();
    if (properties.url() != null) {
      set.add("synod.store.url");
    }
    if (properties.file() != null) {
      set.add("synod.store.file");
    }
    if (properties.dataSource() != null) {
      set.add("synod.store.data-source");
    }
    return set;
  }

  static void check(StoreProperties properties, boolean hasDataSource) {
    List<String> locations = locations(properties);
    if (locations.size() > 1 && properties.dataSource() != null) {
      throw new StartRefusedException(
          String.join(" and ", locations) + " are mutually exclusive.",
          "Set only one of these properties.",
          null);
    }
    if (schema(properties).name().isPresent() && !hasDataSource) {
      throw new StartRefusedException(
          "synod.store.schema is set, but the application has no data source.",
          "Remove the property. With synod.store.url, use synod.store.namespace instead.",
          null);
    }
    if (properties.schema() == null
        && properties.existingEntries() != StoreProperties.ExistingEntries.FAIL) {
      throw new StartRefusedException(
          "synod.store.existing-entries is set without synod.store.schema.",
          "Set synod.store.schema to the new schema, or remove synod.store.existing-entries.",
          null);
    }
    Path file = properties.file();
    if (file != null && properties.url() != null) {
      // A profile can add a URL, but cannot remove the file of the default configuration.
      LOG.warn("Ignoring synod.store.file, because synod.store.url is set");
    } else if (file != null
        && !properties.createSchema()
        && !Files.exists(Path.of(file + ".mv.db"))) {
      throw new StartRefusedException(
          "synod.store.create-schema is false, but the file %s.mv.db does not exist."
              .formatted(file),
          "Correct synod.store.file, or let Synod create the file.",
          null);
    }
  }

  static Schema schema(StoreProperties properties) {
    String name = properties.schema();
    try {
      return name == null ? Schema.DEFAULT : Schema.named(name);
    } catch (IllegalArgumentException invalid) {
      throw new StartRefusedException(
          "synod.store.schema is invalid: " + invalid.getMessage(), "Rename the schema.", null);
    }
  }

  /** Returns what an engine derives from the timeout. Each engine has its own maximum. */
  private static <T> T withTimeout(StoreProperties properties, Function<Duration, T> use) {
    try {
      return use.apply(properties.timeout());
    } catch (IllegalArgumentException | ArithmeticException invalid) {
      throw new StartRefusedException(
          "The database does not support synod.store.timeout=%s: %s"
              .formatted(properties.timeout(), invalid.getMessage()),
          "Set a timeout from 1ms to 1h.",
          invalid);
    }
  }

  static PostgresOptions postgresOptions(StoreProperties properties, boolean notifications) {
    return withTimeout(properties, timeout -> new PostgresOptions(timeout, notifications));
  }

  /** The driver takes the milliseconds as an {@code int}. */
  static Duration mariadbTimeout(StoreProperties properties) {
    return withTimeout(
        properties,
        timeout -> {
          int millis = Math.toIntExact(timeout.toMillis());
          return Duration.ofMillis(millis);
        });
  }

  /** Keys in a database have no namespace; giving them one would hide the existing rows. */
  static void checkNamespaceInDatabase(StoreProperties properties, SetupWarnings warnings) {
    String namespace = properties.namespace();
    String schema = properties.schema();
    if (namespace == null
        || (schema != null && (properties.url() != null || schema.equals(namespace)))) {
      return;
    }
    String keep =
        properties.url() == null
            ? "remove synod.store.namespace"
            : "set synod.store.schema to the schema that contains them";
    warnings.add(
        LOG,
        ("synod.store.namespace is '%s', but a namespace does not separate applications in a"
             + " database. All applications that use these tables share their locks, leaders,"
             + " sagas, tasks and stored responses. To isolate this one, set synod.store.schema=%s."
             + " If no other application uses its tables, %s; the stored data stays in place.")
            .formatted(namespace, namespace, keep));
  }
}
