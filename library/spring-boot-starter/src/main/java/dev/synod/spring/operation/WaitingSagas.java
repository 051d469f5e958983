package dev.synod.spring.operation;

import dev.synod.patterns.saga.SignalField;
import java.util.List;

/**
 * The sagas that await a signal or sleep, as returned by the operations endpoint.
 *
 * @param sagas the first of them, ordered by key
 * @param isComplete whether all of them are listed
 */
record WaitingSagas(List<Saga> sagas, boolean isComplete) {

  /**
   * A waiting saga.
   *
   * @param token the version of the entry when it was read
   * @param signal the name of the signal, or an empty string if the saga sleeps
   * @param deadline the end of the wait in ISO 8601 format and UTC, or an empty string if unknown
   * @param fields the components of the signal's payload
   * @param problem why the saga may not continue after its wait, or an empty string
   */
  record Saga(
      String key,
      String token,
      String step,
      boolean canBeUndone,
      String signal,
      String deadline,
      List<SignalField> fields,
      String problem) {}
}
