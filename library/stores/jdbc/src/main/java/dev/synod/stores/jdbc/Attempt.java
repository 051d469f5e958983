package dev.synod.stores.jdbc;

import java.sql.SQLException;

/** One attempt of a call to the database. */
interface Attempt<T> {
  T run() throws SQLException;

  /**
   * Retries lost races. In the caller's transaction it tries only once, since a lost race has
   * aborted the transaction.
   *
   * <p>An interrupt must not end a call: it would end the wait for a pooled connection, and on a
   * virtual thread it closes the connection that waits for the server. So the interrupt is
   * deferred, and an interrupted call is repeated.
   */
  default T repeat(Errors errors, boolean joined) throws SQLException {
    int most = joined ? 1 : errors.attempts();
    boolean interrupted = Thread.interrupted();
    try {
      for (int number = 1; ; number++) {
        try {
          return run();
        } catch (SQLException failure) {
          boolean cutShort = Thread.interrupted();
          interrupted |= cutShort;
          if (number >= most || !(cutShort || errors.lostRace().test(failure))) {
            throw failure;
          }
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
