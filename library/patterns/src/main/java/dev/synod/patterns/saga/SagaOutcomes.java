package dev.synod.patterns.saga;

import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.store.Entry;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reads the outcomes of sagas.
 *
 * @param producer whether other processes run the sagas, with definitions that this one may lack
 */
record SagaOutcomes<T>(SagaRunner<T> runner, boolean producer) {

  /** The outcome that an entry of the store shows. */
  SagaOutcome<T> of(Entry entry) {
    Progress progress = Progress.decode(entry.key(), entry.value());
    return progress.phase().isUnderWay()
        ? new SagaOutcome.UnderWay<>(state(entry, progress))
        : ended(progress, () -> runner.definitions().data(progress));
  }

  /** The outcome of a saga that has finished or is parked. */
  static <T> SagaOutcome<T> ended(Progress progress, Supplier<T> data) {
    return switch (progress.phase()) {
      case COMPLETED -> new SagaOutcome.Completed<>(data.get());
      case COMPENSATED -> new SagaOutcome.Compensated<>(data.get(), progress.cause());
      case PARKED_FORWARD, PARKED_BACKWARD ->
          new SagaOutcome.Parked<>(progress.step(), progress.reason());
      case FORWARD, BACKWARD -> throw new IllegalStateException("the saga has not ended");
    };
  }

  private String state(Entry entry, Progress progress) {
    Supplier<Optional<String>> obstacle = () -> runner.census.obstacle(entry, progress);
    return progress
        .waits()
        .visible()
        .map(wait -> waiting(entry.key(), progress, wait.describe(), obstacle))
        .or(obstacle)
        .orElse(
            progress.attempt().failed()
                ? SagaRun.AGAIN + progress.reason()
                : "running in another process, or awaiting recovery");
  }

  /** The outcome of a saga that has a start but no entry. */
  Optional<SagaOutcome<T>> of(StoredTask start) {
    String first = runner.definitions().newest().steps().getFirst().name();
    return switch (start.state()) {
      case WAITING, RUNNING -> Optional.of(new SagaOutcome.UnderWay<>(queued(start)));
      case DEAD -> Optional.of(new SagaOutcome.Parked<>(first, start.note()));
      case COMPLETED, CANCELED -> Optional.empty();
    };
  }

  private String queued(StoredTask task) {
    String state = "waiting for a worker";
    try {
      SagaMessage.Start start = (SagaMessage.Start) runner.queue().orElseThrow().message(task);
      String key = runner.key(start.id());
      Progress progress = Progress.decode(key, start.progress());
      return waiting(key, progress, state, () -> runner.definitions().obstacle(progress));
    } catch (IllegalArgumentException | IllegalStateException unreadable) {
      return StrandedReports.stranded(state, String.valueOf(unreadable.getMessage()));
    }
  }

  private String waiting(
      String key, Progress progress, String state, Supplier<Optional<String>> obstacle) {
    return producer
        ? new StrandedReports(runner.leases()).describe(key, progress.definition(), state)
        : obstacle.get().map(why -> StrandedReports.stranded(state, why)).orElse(state);
  }
}
