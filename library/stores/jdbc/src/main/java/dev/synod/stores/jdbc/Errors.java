package dev.synod.stores.jdbc;

import dev.synod.patterns.store.StoreException;
import java.sql.SQLException;
import java.util.function.Predicate;

/**
 * Classifies the errors of a database.
 *
 * @param engine its name, for messages
 * @param attempts the maximum number of attempts for an operation that loses races
 * @param lostRace whether an error means a conflict with another transaction: nothing was changed,
 *     and the operation can be retried
 * @param permanent whether an error is permanent: nothing was changed, and a retry fails until the
 *     cause is fixed
 */
public record Errors(
    String engine,
    int attempts,
    Predicate<SQLException> lostRace,
    Predicate<SQLException> permanent) {

  /** The exception for a failure without a change. */
  public StoreException failed(String what, SQLException failure) {
    return new StoreException(
        "%s could not %s: %s".formatted(engine, what, failure.getMessage()),
        !permanent.test(failure),
        failure);
  }
}
