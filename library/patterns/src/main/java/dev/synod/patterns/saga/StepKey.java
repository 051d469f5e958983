package dev.synod.patterns.saga;

/**
 * The idempotency key of a step: the same for its action, all retries, and its compensation.
 *
 * @param saga the name of the definition; with a suffix if an earlier saga had the same id
 * @param id of the saga
 * @param step its name
 */
public record StepKey(String saga, String id, String step) {

  /** Returns the key as text, for use as an idempotency key. */
  @Override
  public String toString() {
    return saga + "/" + id + "/" + step;
  }
}
