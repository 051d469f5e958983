package dev.synod.patterns.call;

import dev.synod.patterns.idempotency.IdempotencyKey;
import org.jspecify.annotations.Nullable;

/**
 * One request to a service, with an idempotency key.
 *
 * @param <T> the type of the answer
 * @param <X> what it throws
 */
@FunctionalInterface
public interface KeyedAttempt<T extends @Nullable Object, X extends Exception> {

  /**
   * Sends the request and waits for the answer. It must end soon after its thread is interrupted.
   *
   * @param key to send with the request, so that the service recognises a repetition
   */
  T run(IdempotencyKey key) throws X;
}
