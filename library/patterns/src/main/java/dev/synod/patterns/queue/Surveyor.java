package dev.synod.patterns.queue;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingLong;

import dev.synod.patterns.queue.SurveyRows.Kind;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The rules of a survey, which all stores share. */
record Surveyor(SurveyRows.Source source) implements TaskSurvey {
  /** The line of each head is counted by a statement of its own. */
  private static final int MAX_HEADS = 200;

  private static final Comparator<SurveyedTask> LONGEST_FIRST =
      comparing((SurveyedTask task) -> task.sinceClaim().orElse(Duration.ZERO))
          .reversed()
          .thenComparingLong(SurveyedTask::token);

  /** The tasks of a queue that have been claimed, and are neither finished nor dead. */
  private record Attempted(Found<SurveyedTask> running, Found<SurveyedTask> returned) {
    static Attempted in(SurveyRows rows, String queue) throws SQLException {
      // A task that is retried quickly can change its state between the two searches.
      return new Attempted(
          rows.search(queue, Kind.RUNNING, MAX_EXAMINED),
          rows.search(queue, Kind.RETURNED, MAX_EXAMINED));
    }

    Stream<SurveyedTask> oldestFirst() {
      Map<Long, SurveyedTask> latest = new TreeMap<>();
      running.first().forEach(task -> latest.put(task.sequence(), task));
      returned.first().forEach(task -> latest.put(task.sequence(), task));
      return latest.values().stream();
    }

    List<SurveyedTask> failing() {
      return oldestFirst().filter(SurveyedTask::isFailing).toList();
    }

    boolean isComplete() {
      return running.isComplete() && returned.isComplete();
    }
  }

  @Override
  public SortedMap<String, Load> loads() {
    return source.read(rows -> {
      SortedMap<String, Load> loads = new TreeMap<>();
      for (String queue : rows.queues()) {
        QueueStatistics statistics = rows.statistics(queue);
        if (statistics.backlog() + statistics.running() == 0) {
          loads.put(queue, new Load(statistics, 0, true));
        } else {
          Attempted tasks = Attempted.in(rows, queue);
          loads.put(queue, new Load(statistics, tasks.failing().size(), tasks.isComplete()));
        }
      }
      return loads;
    });
  }

  @Override
  public List<Queue> examine(List<String> queues, int listed) {
    queues.forEach(NewTask::checkQueue);
    if (listed < 1 || listed > MAX_EXAMINED) {
      throw new IllegalArgumentException(
          "the length of a list is %s, expected 1 to %s".formatted(listed, MAX_EXAMINED));
    }
    return source.read(rows -> {
      List<Queue> examined = new ArrayList<>();
      for (String queue : queues) {
        examined.add(examine(rows, queue, listed));
      }
      return examined;
    });
  }

  private static Queue examine(SurveyRows rows, String queue, int listed) throws SQLException {
    Attempted attempted = Attempted.in(rows, queue);
    Found<SurveyedTask> dead = rows.search(queue, Kind.DEAD, listed);
    Found<SurveyedTask> blocking =
        dead.count() == 0 ? dead : rows.search(queue, Kind.BLOCKING, MAX_HEADS);
    List<SurveyedTask> heads =
        Stream.concat(
                blocking.first().stream(),
                attempted.oldestFirst().filter(task -> task.isFailing() || task.isSlow()))
            .filter(task -> task.key() != null)
            .toList();
    boolean allHeads =
        attempted.isComplete() && blocking.isComplete() && blocking.count() <= MAX_HEADS;
    Found<SurveyedTask> running = attempted.running();
    boolean isShort = attempted.isComplete() && dead.isComplete();
    return new Queue(
        queue,
        isShort ? Optional.of(rows.statistics(queue)) : Optional.empty(),
        found(attempted.failing(), listed, attempted.isComplete()),
        found(
            running.first().stream().sorted(LONGEST_FIRST).toList(), listed, running.isComplete()),
        rows.search(queue, Kind.DELAYED, listed),
        dead,
        blocked(rows, heads, listed, allHeads),
        unattended(rows, queue, attempted));
  }

  private static <T> Found<T> found(List<T> all, int listed, boolean isComplete) {
    return new Found<>(all.stream().limit(listed).toList(), all.size(), isComplete);
  }

  private static Found<BlockedKey> blocked(
      SurveyRows rows, List<SurveyedTask> heads, int listed, boolean allHeads) throws SQLException {
    List<BlockedKey> blocked = new ArrayList<>();
    int examined = 0;
    while (examined < Math.min(heads.size(), MAX_HEADS) && blocked.size() < listed) {
      SurveyedTask head = heads.get(examined++);
      String key = Objects.requireNonNull(head.key());
      long waiting = rows.lineLength(head.queue(), key, MAX_EXAMINED + 2) - 1;
      if (waiting > 0) {
        blocked.add(new BlockedKey(head, Math.min(waiting, MAX_EXAMINED), waiting <= MAX_EXAMINED));
      }
    }
    blocked.sort(comparingLong(BlockedKey::waiting).reversed());
    return found(blocked, listed, allHeads && examined == heads.size());
  }

  private static Duration unattended(SurveyRows rows, String queue, Attempted attempted)
      throws SQLException {
    if (attempted.running().first().stream().anyMatch(task -> task.dueIn().isPositive())) {
      return Duration.ZERO;
    }
    Optional<Duration> overdue = rows.overdue(queue);
    if (overdue.isEmpty()) {
      return Duration.ZERO;
    }
    return Stream.concat(
            attempted.oldestFirst().map(SurveyedTask::sinceClaim),
            Stream.of(overdue, rows.sinceCompletion(queue)))
        .flatMap(Optional::stream)
        .min(Duration::compareTo)
        .orElseThrow();
  }

  @Override
  public List<Match> find(List<String> queues, String id) {
    queues.forEach(NewTask::checkQueue);
    NewTask.checkText("ID", id);
    return source.read(rows -> {
      List<Match> matches = new ArrayList<>();
      for (String queue : queues) {
        SurveyedTask task = rows.find(queue, id).orElse(null);
        if (task != null) {
          matches.add(new Match(task, inFront(rows, task)));
        }
      }
      return matches;
    });
  }

  private static Optional<SurveyedTask> inFront(SurveyRows rows, SurveyedTask task)
      throws SQLException {
    String key = task.key();
    return key == null || task.state() != TaskState.WAITING
        ? Optional.empty()
        : rows.first(task.queue(), key).filter(first -> first.sequence() != task.sequence());
  }
}
