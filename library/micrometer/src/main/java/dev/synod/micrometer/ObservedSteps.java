package dev.synod.micrometer;

import dev.synod.patterns.saga.Compensation;
import dev.synod.patterns.saga.StepAction;
import dev.synod.patterns.saga.StepKey;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;

/**
 * Observes the steps of sagas, for traces: {@code .step("stock", steps.action(this::reserve),
 * steps.compensation(this::free))}. What a step calls belongs to its span.
 *
 * @param observations the registry for the observations
 */
public record ObservedSteps(ObservationRegistry observations) {

  /** The action of a step, or of a pivot, with an observation of each attempt. */
  public <T> StepAction<T> action(StepAction<T> action) {
    return (data, key) -> observed(data, key, "action", action);
  }

  /** The compensation of a step, with an observation of each attempt. */
  public <T> Compensation<T> compensation(Compensation<T> compensation) {
    return (data, key) ->
        observed(
            data,
            key,
            "compensation",
            (same, sameKey) -> {
              compensation.undo(same, sameKey);
              return same;
            });
  }

  private <T> T observed(T data, StepKey key, String part, StepAction<T> work) throws Exception {
    Observation observation = begin(key, part);
    Observation.Scope scope = observation.openScope();
    try {
      return work.run(data, key);
    } catch (Exception | Error failure) {
      observation.error(failure);
      throw failure;
    } finally {
      scope.close();
      observation.stop();
    }
  }

  private Observation begin(StepKey key, String part) {
    // A later saga with the same id has a suffix.
    String saga = key.saga().replaceFirst("~.*", "");
    return Observation.createNotStarted("synod.saga.step", observations)
        .lowCardinalityKeyValue("name", saga)
        .lowCardinalityKeyValue("step", key.step())
        .lowCardinalityKeyValue("part", part)
        .highCardinalityKeyValue("id", key.id())
        .start();
  }
}
