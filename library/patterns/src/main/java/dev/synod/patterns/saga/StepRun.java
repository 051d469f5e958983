package dev.synod.patterns.saga;

import dev.synod.patterns.work.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The run of one action or compensation. Both have the same key, but are different runs.
 *
 * @param isRepeated whether an earlier attempt may have sent a request
 */
record StepRun(
    StepKey key, Progress progress, boolean isRepeated, Supplier<Optional<Instant>> timeOfDay)
    implements Run {

  @Override
  public List<String> names() {
    String kind = progress.phase().isForward() ? "saga action" : "saga compensation";
    return List.of(kind, key.saga(), key.id(), key.step());
  }

  @Override
  public Optional<String> id() {
    return progress.run().id();
  }

  @Override
  public EarlierAttempts earlierAttempts() {
    return isRepeated ? EarlierAttempts.POSSIBLE : EarlierAttempts.NONE;
  }

  @Override
  public boolean hasAttemptOlderThan(Duration time) {
    return isRepeated && isOlder(progress.run().since(), time);
  }

  private boolean isOlder(Optional<Instant> start, Duration time) {
    return start.flatMap(since -> timeOfDay.get().filter(since.plus(time)::isBefore)).isPresent();
  }

  @Override
  public boolean isNamedKey(String sent) {
    return key.actionKeys().contains(sent) || key.compensationKeys().contains(sent);
  }

  @Override
  public boolean isOwnKey(String sent) {
    return isNamedKey(sent) || (id().isPresent() && key.text().equals(sent));
  }

  @Override
  public boolean inheritsKey(String sent) {
    return !progress.phase().isForward()
        && isOwnKey(sent)
        && !key.compensationKeys().contains(sent);
  }

  @Override
  public boolean hasInheritedKeyOlderThan(Duration time) {
    return isOlder(progress.run().actions().map(StoredRun.Actions::current), time);
  }

  @Override
  public boolean isAmbiguous(String derived) {
    return progress.run().ambiguous().contains(derived);
  }
}
