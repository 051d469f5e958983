package dev.synod.patterns.saga;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a waiting saga waits for.
 *
 * @param signal the name of the signal, or empty if the saga sleeps
 * @param deadline when the wait times out or the sleep ends, by the clock of the process that began
 *     it; empty if that process had no wall clock
 * @param fields the components of the signal's payload
 */
public record SagaWait(
    Optional<String> signal, Optional<Instant> deadline, List<SignalField> fields) {
  public SagaWait {
    fields = List.copyOf(fields);
  }

  /** Returns a description for people, such as {@code waiting for signal 'paid' until ...}. */
  public String describe() {
    return signal.map(name -> "waiting for signal '" + name + "'").orElse("sleeping")
        + deadline.map(end -> " until " + end).orElse("");
  }
}
