package dev.synod.patterns.call;

import org.jspecify.annotations.Nullable;

/**
 * The value to return when a service is unavailable.
 *
 * @param <T> what the service answers
 */
@FunctionalInterface
public interface Fallback<T extends @Nullable Object> {

  /**
   * Returns a cached or default value.
   *
   * @param failure a transient failure: an overload, a timeout, a lost connection
   */
  T instead(Exception failure);
}
