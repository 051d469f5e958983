package dev.synod.patterns.saga;

import java.util.List;

/**
 * Unfinished sagas that an instance cannot continue, all for the same reason. They stay unchanged
 * until an instance runs that has their definition and can read their data.
 *
 * @param saga the name of the saga
 * @param steps their step list, as {@link Saga#replacing} expects it; empty if it is unknown, or if
 *     this group combines several
 * @param definitionMissing whether the instance has no definition with these steps, in which case
 *     all sagas with these steps are affected
 * @param reason a human-readable explanation
 * @param count the number of sagas when they were last counted
 * @param stillCounting whether the count is not complete, and therefore a lower bound
 * @param keys the store keys of up to 100 of them
 */
public record StrandedSagas(
    String saga,
    String steps,
    boolean definitionMissing,
    String reason,
    long count,
    boolean stillCounting,
    List<String> keys) {

  public StrandedSagas {
    keys = List.copyOf(keys);
  }

  /** Returns a description for people, with the name, the count and the reason. */
  public String describe() {
    return (count == 1
            ? "%s saga named '%s' is stranded: %s"
            : "%s sagas named '%s' are stranded: %s")
        .formatted((stillCounting ? "at least " : "") + count, saga, reason);
  }
}
