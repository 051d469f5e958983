package dev.synod.patterns.saga;

import dev.synod.patterns.idempotency.RecordForm;
import java.util.Map;
import java.util.Optional;

/** The name and the ID of a saga, as an operator knows them from its key. */
record SagaAddress(String name, String id) {

  static SagaAddress of(String key) {
    int slash = key.indexOf('/', SagaOperator.PREFIX.length());
    if (!key.startsWith(SagaOperator.PREFIX) || slash < 0) {
      throw new IllegalArgumentException("invalid key '%s': expected saga/NAME/ID".formatted(key));
    }
    return new SagaAddress(
        key.substring(SagaOperator.PREFIX.length(), slash), key.substring(slash + 1));
  }

  /**
   * Returns the signal that the saga waits for, with a payload that an operator has entered.
   *
   * @throws IllegalArgumentException if it waits for none, or the fields are invalid
   */
  SagaMessage.Signal signal(Progress progress, Map<String, String> fields, String who) {
    Optional<String> signal = progress.waits().visible().flatMap(SagaWait::signal);
    Optional<RecordForm> form = progress.waits().current().flatMap(StoredWaits.Waiting::form);
    if (signal.isEmpty() || form.isEmpty()) {
      throw new IllegalArgumentException(
          "cannot signal '%s%s/%s': %s"
              .formatted(
                  SagaOperator.PREFIX,
                  name,
                  id,
                  signal.isEmpty()
                      ? "the saga does not wait for a signal"
                      : "the payload has too many fields; send the signal from the application"));
    }
    return new SagaMessage.Signal(
        id, signal.get(), Progress.cut(who), RecordForm.VERSION, form.get().fill(fields));
  }
}
