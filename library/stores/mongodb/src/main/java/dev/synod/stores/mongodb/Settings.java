package dev.synod.stores.mongodb;

import com.mongodb.MongoNamespace;
import java.time.Duration;

/**
 * The settings of a MongoDB store.
 *
 * @param database which has the collection
 * @param collection for this store alone: 1 to 120 letters, digits and {@code _-.}
 * @param patience the timeout of each request, from a millisecond to an hour
 */
public record Settings(String database, String collection, Duration patience) {

  public Settings {
    try {
      MongoNamespace.checkDatabaseNameValidity(database);
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException(
          "database '%s', expected a name without spaces and /\\.\"".formatted(database), invalid);
    }
    if (!collection.matches("[\\p{L}\\p{N}_.-]{1,120}")) {
      throw new IllegalArgumentException(
          "collection '%s', expected 1 to 120 letters, digits and _-.".formatted(collection));
    }
    if (patience.compareTo(Duration.ofMillis(1)) < 0
        || patience.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException(
          "patience %s, expected a millisecond to an hour".formatted(patience));
    }
  }

  /** Returns the default settings: the collection {@code synod}, and a patience of 5 s. */
  public static Settings in(String database) {
    return new Settings(database, "synod", Duration.ofSeconds(5));
  }

  /** Returns these settings with another collection. */
  public Settings withCollection(String collection) {
    return new Settings(database, collection, patience);
  }

  /** Returns these settings with another patience. */
  public Settings withPatience(Duration patience) {
    return new Settings(database, collection, patience);
  }
}
