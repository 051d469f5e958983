package dev.synod.junit.simulation.database;

import com.zaxxer.hikari.HikariDataSource;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;

/** The database servers that this module's tests share. Each starts when it is first used. */
public final class Servers {

  private static final class Postgres {
    static final EmbeddedPostgres SERVER = start();

    private static EmbeddedPostgres start() {
      try {
        return EmbeddedPostgres.builder().setPGStartupWait(Duration.ofMinutes(2)).start();
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }
  }

  private Servers() {}

  /** Creates an empty PostgreSQL database and returns its URL, which includes the user. */
  public static String postgres(String database) {
    try (HikariDataSource server = pool(Postgres.SERVER.getJdbcUrl("postgres", "postgres"), 1)) {
      Jdbc.script(server, "create database " + database);
    }
    return Postgres.SERVER.getJdbcUrl("postgres", database);
  }

  static HikariDataSource pool(String url, int size) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(url);
    pool.setMaximumPoolSize(size);
    pool.setMinimumIdle(1);
    return pool;
  }
}
