package dev.synod.stores.postgres;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.store.UnsafeSetting;
import dev.synod.stores.jdbc.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Finds the settings of a PostgreSQL server with which acknowledged commits can be lost. */
@Internal
public final class PostgresDurability {

  private PostgresDurability() {}

  /** Returns the settings with which a crash loses commits of a connection. */
  public static List<UnsafeSetting> unsafeSettings(Connection connection) throws SQLException {
    return unsafeSettings(connection, false);
  }

  /** Also returns the setting with which a failover loses commits, if standbys may lag. */
  static List<UnsafeSetting> unsafeSettings(Connection connection, boolean lagging)
      throws SQLException {
    List<UnsafeSetting> unsafe = new ArrayList<>();
    for (String name : List.of("fsync", "full_page_writes", "synchronous_commit")) {
      String value = show(connection, name);
      boolean skipsStandbys =
          lagging
              && name.equals("synchronous_commit")
              && !PostgresReplication.waitsForStandbys(value);
      if (value.equals("off") || skipsStandbys) {
        unsafe.add(new UnsafeSetting(name, value, "on"));
      }
    }
    if (lagging) {
      String name = "synchronous_standby_names";
      unsafe.add(new UnsafeSetting(name, show(connection, name), "the standbys"));
    }
    return unsafe;
  }

  private static String show(Connection connection, String name) throws SQLException {
    return Sql.query(connection, "select current_setting('" + name + "')", row -> row.getString(1))
        .getFirst();
  }
}
