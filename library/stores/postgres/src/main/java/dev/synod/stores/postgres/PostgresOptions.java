package dev.synod.stores.postgres;

import java.time.Duration;

/**
 * Options of the PostgreSQL store.
 *
 * @param callTimeout the timeout of a call, after which its connection is closed; 1 ms to an hour
 * @param hints whether each put and release notifies the channel {@code synod_entry}, so that
 *     waiters need not poll. It takes one connection, which must not go through a transaction
 *     pooler, and PostgreSQL commits notifying transactions one after another. A store that joins a
 *     two-phase commit does not notify.
 */
public record PostgresOptions(Duration callTimeout, boolean hints) {

  private static final Duration LONGEST = Duration.ofHours(1);

  /** The defaults: a timeout of 5 s, and no notifications. */
  public static final PostgresOptions USUAL = new PostgresOptions(Duration.ofSeconds(5), false);

  public PostgresOptions {
    if (callTimeout.toMillis() < 1 || callTimeout.compareTo(LONGEST) > 0) {
      throw new IllegalArgumentException(
          "call timeout %s, expected 1 ms to %s".formatted(callTimeout, LONGEST));
    }
  }

  /** Returns these options with notifications. */
  public PostgresOptions withHints() {
    return new PostgresOptions(callTimeout, true);
  }
}
