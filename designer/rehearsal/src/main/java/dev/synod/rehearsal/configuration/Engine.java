package dev.synod.rehearsal.configuration;

/** The kind of cluster that a set of files describes. */
public enum Engine {
  PATRONI("PostgreSQL 17 with Patroni"),
  POSTGRESQL("PostgreSQL 17"),
  SENTINEL("Redis 8.0 with Sentinel"),
  REDIS("Redis 8.0"),
  MARIADB("MariaDB 11.8");

  private final String title;

  Engine(String title) {
    this.title = title;
  }

  /** The product and version that the rehearsal runs, which are those of Debian 13. */
  public String title() {
    return title;
  }

  public boolean failsOverAutomatically() {
    return this == PATRONI || this == SENTINEL;
  }

  public boolean isRedis() {
    return this == REDIS || this == SENTINEL;
  }
}
