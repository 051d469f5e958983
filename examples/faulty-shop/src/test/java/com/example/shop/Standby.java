package com.example.shop;

import dev.synod.fixtures.PostgresServer;

/** A streaming standby of {@link Postgres}, whose replay a test can pause. It ends with the JVM. */
final class Standby {

  private final PostgresServer primary = PostgresServer.unforced();
  private final PostgresServer server = primary.standby("standby");

  private Standby() {}

  static Standby start() {
    return new Standby();
  }

  String url(String database) {
    return server.url(database);
  }

  /** Replays what the primary has written so far, and nothing that it writes later. */
  void catchUpAndPause() {
    // The primary commits asynchronously, and a checkpoint flushes the WAL.
    primary.execute("postgres", "checkpoint");
    String written = primary.value("postgres", "select pg_current_wal_flush_lsn()");
    server.execute("postgres", "select pg_wal_replay_resume()");
    await("select pg_last_wal_replay_lsn() >= '" + written + "'");
    server.execute("postgres", "select pg_wal_replay_pause()");
    await("select pg_get_wal_replay_pause_state() = 'paused'");
  }

  private void await(String condition) {
    server.await(() -> server.value("postgres", condition).equals("t"));
  }
}
