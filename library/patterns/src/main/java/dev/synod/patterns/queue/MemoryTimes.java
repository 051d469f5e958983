package dev.synod.patterns.queue;

import java.time.Duration;
import java.util.Optional;

/**
 * The times of a {@link MemoryTaskStore} for one call of its survey. All are measured from one
 * instant, so that a pause between two readings cannot reorder the tasks.
 */
record MemoryTimes(MemoryTaskStore store, long now) implements ListedRows.Times {

  @Override
  public Optional<Duration> sinceClaim(StoredTask task) {
    return store.locked(() ->
        row(task.queue(), task.id()).filter(row -> row.token > 0).map(row -> since(row.claimedAt)));
  }

  @Override
  public Optional<Duration> sinceCompletion(String queue) {
    return store.locked(() ->
        store.queue(queue).inState(TaskState.COMPLETED).stream()
            .map(row -> since(row.time))
            .min(Duration::compareTo));
  }

  @Override
  public Duration overdue(SurveyedTask task, Duration estimate) {
    return store.locked(
        () -> row(task.queue(), task.id()).map(row -> since(row.time)).orElse(Duration.ZERO));
  }

  private Optional<MemoryTask> row(String queue, String id) {
    return Optional.ofNullable(store.queue(queue).tasks.get(id));
  }

  private Duration since(long time) {
    return Duration.ofNanos(Math.max(0, now - time));
  }
}
