package dev.synod.patterns.idempotency;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.work.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The run of an idempotent action.
 *
 * @param store present if the run has the keys of strict mode
 * @param started when the first attempt began that may have sent a request, if that is stored
 */
record RequestRun(
    String storeKey,
    ActionContext context,
    Optional<StoreId> store,
    EarlierAttempts earlierAttempts,
    Optional<Instant> started,
    Host host)
    implements Run {

  @Override
  public List<String> names() {
    return List.of("request", storeKey);
  }

  @Override
  public Optional<String> id() {
    return store.map(StoreId::get);
  }

  @Override
  public boolean isNamedKey(String key) {
    return context.isNamedKey(key);
  }

  @Override
  public boolean hasAttemptOlderThan(Duration time) {
    return started
        .flatMap(start -> host.timeOfDay().filter(start.plus(time)::isBefore))
        .isPresent();
  }
}
