package dev.synod.patterns.saga;

import dev.synod.patterns.saga.Progress.Phase;
import dev.synod.patterns.saga.StoredWaits.Waiting;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What the entry of a saga says about its waits, without the saga's definition. The stored name of
 * a wait ends with a mark that no earlier release accepts in a definition or a migration, so none
 * of them takes over a saga that has a wait.
 */
record WaitProgress(Progress progress) {

  /** Whether a stored definition has a step that waits. */
  static boolean anyIn(String definition) {
    return definition.contains(Wait.AWAIT_MARK) || definition.contains(Wait.SLEEP_MARK);
  }

  private boolean has(int step, String mark) {
    return progress.definition().split(",", -1)[step].contains(mark);
  }

  boolean isWait(int step) {
    return anyIn(progress.definition())
        && (has(step, Wait.AWAIT_MARK) || has(step, Wait.SLEEP_MARK));
  }

  int count() {
    String definition = progress.definition();
    return definition.length()
        - definition.replace(Wait.AWAIT_MARK, "").replace(Wait.SLEEP_MARK, "").length();
  }

  /** Whether the saga has reached a wait, whether or not the wait has begun. */
  boolean isAtWait() {
    return progress.phase() == Phase.FORWARD && isWait(progress.index());
  }

  /** The signal that a step waits for. */
  Optional<String> signal(int step) {
    return has(step, Wait.AWAIT_MARK)
        ? Optional.of(progress.steps().get(step).split(Wait.REPEAT_MARK, -1)[0])
        : Optional.empty();
  }

  /** The wait that has begun. Operators of earlier releases leave its text behind when it ends. */
  Optional<Waiting> current() {
    return stored().current().filter(wait -> isAtWait() && wait.step().equals(progress.step()));
  }

  /** The wait that has begun, if it is the last one for a signal. */
  Optional<Waiting> lastChanceFor(String signal) {
    return current()
        .filter(wait -> signal(progress.index()).equals(Optional.of(signal)))
        .filter(wait -> !signalsFrom(progress.index() + 1).contains(signal));
  }

  Optional<SagaWait> visible() {
    return current().map(waiting -> waiting.visible(signal(progress.index())));
  }

  /** The names of all signals of the definition. */
  List<String> signals() {
    return signalsFrom(0);
  }

  /** The names of the signals that this step or a later one waits for. */
  List<String> signalsFrom(int step) {
    if (!progress.definition().contains(Wait.AWAIT_MARK)) {
      return List.of();
    }
    return IntStream.range(step, progress.steps().size())
        .mapToObj(this::signal)
        .flatMap(Optional::stream)
        .distinct()
        .toList();
  }

  boolean hasReceived(String signal) {
    return stored().received().contains(signal);
  }

  /** Whether the saga can still reach a wait for a signal, which a migration may also add. */
  boolean mayReceive(String signal) {
    return progress.phase().isForward()
        && (signalsFrom(progress.index()).contains(signal) || !signals().contains(signal));
  }

  Progress beginning(Waiting waiting) {
    return with(stored().with(Optional.of(waiting)));
  }

  Progress receiving(String signal) {
    return with(stored().receiving(signal));
  }

  private StoredWaits stored() {
    return progress.texts().waits();
  }

  private Progress with(StoredWaits waits) {
    return progress.with(progress.texts().with(waits));
  }
}
