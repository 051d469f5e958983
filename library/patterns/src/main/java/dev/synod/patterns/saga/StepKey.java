package dev.synod.patterns.saga;

/**
 * The idempotency key of a saga step. The step's action, its retries and its compensation all
 * receive the same key.
 *
 * @param saga the name of the saga definition. It has a suffix after {@code ~} if an earlier saga
 *     used the same ID, or if the saga was started with {@code synod.strict=true}. In that mode, no
 *     other saga has the same keys, even in another store.
 * @param id the saga's ID
 * @param step the name of the step
 */
public record StepKey(String saga, String id, String step) {

  /**
   * Returns the key as a string that can be sent to other services as an idempotency key. A
   * provider that binds a key to one request needs another key for the compensation, such as this
   * one with the suffix {@code /undo}.
   */
  @Override
  public String toString() {
    return saga + "/" + id + "/" + step;
  }
}
