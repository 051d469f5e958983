package dev.synod.patterns.queue;

import static dev.synod.patterns.queue.TaskSurvey.MAX_EXAMINED;
import static java.util.Comparator.comparing;

import dev.synod.patterns.queue.TaskSurvey.Found;
import dev.synod.patterns.store.StoreException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The rows of a store that has no queries of its own for a survey, read with {@link
 * TaskStore#list}. An instance serves one call, and is not thread-safe.
 */
final class ListedRows implements SurveyRows {
  /** The store returns payloads of up to 1 MiB. */
  private static final int BATCH = 50;

  private final TaskStore store;
  private final Times times;
  private final Map<String, Map<TaskState, List<SurveyedTask>>> read = new TreeMap<>();

  /** The times that a {@link StoredTask} lacks. */
  interface Times {
    Times UNKNOWN = new Times() {};

    default Optional<Duration> sinceClaim(StoredTask task) {
      return Optional.empty();
    }

    default Optional<Duration> sinceCompletion(String queue) {
      return Optional.empty();
    }

    /** Returns the time for which a task has been due, given an estimate. */
    default Duration overdue(SurveyedTask task, Duration estimate) {
      return estimate;
    }
  }

  private ListedRows(TaskStore store, Times times) {
    this.store = store;
    this.times = times;
  }

  static TaskSurvey survey(TaskStore store, Supplier<Times> times) {
    return new Surveyor(
        new Source() {
          @Override
          public <T> T read(Work<T> work) {
            try {
              return work.run(new ListedRows(store, times.get()));
            } catch (SQLException failure) {
              throw new StoreException("could not survey the tasks", false, failure);
            }
          }
        });
  }

  @Override
  public List<String> queues() {
    return store.queues();
  }

  @Override
  public QueueStatistics statistics(String queue) {
    return store.statistics(queue);
  }

  /** Returns the oldest tasks in a state: more than a search examines, if there are that many. */
  private List<SurveyedTask> inState(String queue, TaskState state) {
    return read.computeIfAbsent(queue, name -> new EnumMap<>(TaskState.class))
        .computeIfAbsent(state, absent -> list(queue, state));
  }

  private List<SurveyedTask> list(String queue, TaskState state) {
    List<SurveyedTask> tasks = new ArrayList<>();
    List<StoredTask> batch;
    do {
      batch = store.list(queue, state, tasks.isEmpty() ? 0 : tasks.getLast().sequence(), BATCH);
      batch.forEach(task -> tasks.add(SurveyedTask.of(task, times.sinceClaim(task))));
    } while (batch.size() == BATCH && tasks.size() <= MAX_EXAMINED);
    return tasks;
  }

  @Override
  public Found<SurveyedTask> search(String queue, Kind kind, int most) {
    List<SurveyedTask> all =
        switch (kind) {
          case RUNNING -> inState(queue, TaskState.RUNNING);
          case RETURNED, DELAYED -> inState(queue, TaskState.WAITING);
          case DEAD, BLOCKING -> inState(queue, TaskState.DEAD);
        };
    Stream<SurveyedTask> examined = all.stream().limit(MAX_EXAMINED);
    List<SurveyedTask> found =
        switch (kind) {
          case RUNNING, DEAD -> examined.toList();
          case RETURNED -> examined.filter(task -> task.token() > 0).toList();
          case BLOCKING -> examined.filter(SurveyedTask::blocksKey).toList();
          case DELAYED ->
              examined
                  .filter(task -> task.token() == 0 && task.dueIn().isPositive())
                  .sorted(comparing(SurveyedTask::dueIn))
                  .toList();
        };
    return new Found<>(
        found.stream().limit(most).toList(), found.size(), all.size() <= MAX_EXAMINED);
  }

  @Override
  public Optional<Duration> overdue(String queue) {
    Duration oldest = store.statistics(queue).oldest();
    Map<String, SurveyedTask> firsts = new TreeMap<>();
    List<SurveyedTask> claimable = new ArrayList<>();
    for (SurveyedTask task : inLine(queue).toList()) {
      if (task.key() == null || firsts.putIfAbsent(task.key(), task) == null) {
        claimable.add(task);
      }
    }
    return claimable.stream()
        .filter(task -> task.state() == TaskState.WAITING && task.dueIn().isZero())
        .map(task -> times.overdue(task, Collections.min(List.of(task.age(), oldest))))
        .max(Duration::compareTo);
  }

  @Override
  public Optional<Duration> sinceCompletion(String queue) {
    return times.sinceCompletion(queue);
  }

  @Override
  public Optional<SurveyedTask> find(String queue, String id) {
    return store.find(queue, id).map(task -> SurveyedTask.of(task, times.sinceClaim(task)));
  }

  @Override
  public Optional<SurveyedTask> first(String queue, String key) {
    return inLine(queue).filter(task -> key.equals(task.key())).findFirst();
  }

  @Override
  public long lineLength(String queue, String key, int most) {
    return inLine(queue).filter(task -> key.equals(task.key())).limit(most).count();
  }

  /** Returns the unfinished tasks, with the heads of keys before the other tasks. */
  private Stream<SurveyedTask> inLine(String queue) {
    return Stream.of(TaskState.RUNNING, TaskState.DEAD, TaskState.WAITING)
        .flatMap(state -> inState(queue, state).stream())
        .filter(task -> task.state() != TaskState.DEAD || task.blocksKey())
        .sorted(comparing(task -> task.attempts() == 0));
  }
}
