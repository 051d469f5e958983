package dev.synod.rehearsal.configuration;

/** The program that a setting configures. */
public enum Component {
  PATRONI,
  POSTGRESQL,
  REDIS,
  SENTINEL,
  MYSQL
}
