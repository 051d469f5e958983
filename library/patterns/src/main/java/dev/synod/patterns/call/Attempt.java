package dev.synod.patterns.call;

import org.jspecify.annotations.Nullable;

/**
 * One request to a service.
 *
 * @param <T> the type of the answer
 * @param <X> what it throws
 */
@FunctionalInterface
public interface Attempt<T extends @Nullable Object, X extends Exception> {

  /**
   * Sends the request and waits for the answer. It must end soon after its thread is interrupted.
   */
  T run() throws X;
}
