package dev.synod.stores.dynamodb;

import java.time.Duration;

/**
 * The settings of a DynamoDB store.
 *
 * @param table for stores alone: 3 to 255 ASCII letters, digits and {@code _-.}
 * @param namespace separates stores in one table: 1 to 120 letters, digits and {@code _-.}
 * @param patience the timeout of each request, from a millisecond to an hour
 */
public record Settings(String table, String namespace, Duration patience) {

  public Settings {
    require(table.matches("[\\w.-]{3,255}"), "table", table, "3 to 255 of a-z, A-Z, 0-9 and _-.");
    require(
        namespace.matches("[\\p{L}\\p{N}_.-]{1,120}"),
        "namespace",
        namespace,
        "1 to 120 letters, digits and _-.");
    require(
        patience.compareTo(Duration.ofMillis(1)) >= 0
            && patience.compareTo(Duration.ofHours(1)) <= 0,
        "patience",
        patience,
        "a millisecond to an hour");
  }

  /** Returns the default settings: the namespace {@code synod}, and a patience of 5 s. */
  public static Settings in(String table) {
    return new Settings(table, "synod", Duration.ofSeconds(5));
  }

  /** Returns these settings with another namespace. */
  public Settings withNamespace(String namespace) {
    return new Settings(table, namespace, patience);
  }

  /** Returns these settings with another patience. */
  public Settings withPatience(Duration patience) {
    return new Settings(table, namespace, patience);
  }

  private static void require(boolean valid, String name, Object found, String expected) {
    if (!valid) {
      throw new IllegalArgumentException("%s '%s', expected %s".formatted(name, found, expected));
    }
  }
}
