package dev.synod.replicas;

import java.util.concurrent.atomic.AtomicLong;

/** What the sessions of one {@link ReadReplicas} share. Thread-safe. */
final class Sessions {

  private final String database;
  private final AtomicLong backgroundWrites = new AtomicLong();

  Sessions(String database) {
    this.database = database;
  }

  /** Returns the identifier with which the tokens begin. */
  String database() {
    return database;
  }

  /** Returns a number that grows with each write outside a session. */
  long backgroundWrites() {
    return backgroundWrites.get();
  }

  void countBackgroundWrite() {
    backgroundWrites.incrementAndGet();
  }
}
