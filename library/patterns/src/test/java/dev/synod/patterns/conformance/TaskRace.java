package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.task.Task;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TaskRejectedException;
import dev.synod.patterns.task.Tasks;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Producers and workers on a few keys, with rollbacks, cancellations, retries and dead letters.
 * Leases never expire, so a lost wake-up leaves a task waiting forever. Lines are kept short,
 * because wake-ups are lost when a task arrives while the head of its key finishes.
 */
final class TaskRace {
  private static final int PRODUCERS = 3;
  private static final int TASKS_PER_PRODUCER = 80;
  private static final int KEYS = 5;
  private static final int MAX_UNFINISHED = 12;
  private static final TaskOptions OPTIONS =
      TaskOptions.DEFAULT
          .withLease(TaskStoreUnderTest.LONG)
          .withPollInterval(Duration.ofMillis(20))
          .withBackoff(new Backoff(Duration.ofMillis(1), Duration.ofMillis(2)))
          .withAfterDeadLetter(TaskOptions.AfterDeadLetter.CONTINUE);

  private final TaskStoreUnderTest test;
  private final long seed;
  private final String queue;
  private final AtomicLong instants = new AtomicLong();
  private final Map<String, Addition> committed = new ConcurrentHashMap<>();
  private final Set<String> canceled = ConcurrentHashMap.newKeySet();
  private final Set<String> ended = ConcurrentHashMap.newKeySet();
  private final Queue<Attempt> attempts = new ConcurrentLinkedQueue<>();

  /** The instants before the call to add and after the commit. */
  private record Addition(long began, long committed) {}

  private record Attempt(String id, String key, long token, long began, long ended, boolean last) {}

  /** What the handler does with a task. */
  private enum Fate {
    SUCCEEDS,
    FAILS_ONCE,
    IS_REJECTED
  }

  TaskRace(TaskStoreUnderTest test, long seed) {
    this.test = test;
    this.seed = seed;
    this.queue = "race-" + seed;
  }

  void run() throws Exception {
    try (TaskQueues first = TaskQueues.over(test.store(), event -> {});
        TaskQueues second = TaskQueues.over(test.store(), event -> {});
        TaskQueues third = TaskQueues.over(test.store(), event -> {});
        ExecutorService threads = Executors.newFixedThreadPool(PRODUCERS)) {
      List<Tasks<String>> instances =
          List.of(
              first.of(queue, ResultCodec.text()).handle(OPTIONS, this::handle),
              second.of(queue, ResultCodec.text()).handle(OPTIONS, this::handle),
              third
                  .of(queue, ResultCodec.text())
                  .handleInTransaction(OPTIONS, (fate, task, connection) -> handle(fate, task)));
      List<Callable<Void>> producers = new ArrayList<>();
      for (int number = 0; number < PRODUCERS; number++) {
        int producer = number;
        producers.add(() -> produce(producer, instances.get(producer)));
      }
      for (Future<Void> producer : threads.invokeAll(producers)) {
        producer.get();
      }
      test.await("all tasks end with seed " + seed, () -> ended.containsAll(committed.keySet()));
    }
    verify();
  }

  private Void produce(int producer, Tasks<String> tasks) throws SQLException {
    SplittableRandom random = new SplittableRandom(seed * PRODUCERS + producer);
    try (Connection connection = test.connection()) {
      for (int number = 0; number < TASKS_PER_PRODUCER; number++) {
        test.await(
            "the workers make progress with seed " + seed,
            () -> committed.size() - ended.size() < MAX_UNFINISHED);
        String id = producer + "/" + number;
        Fate fate = Fate.values()[Math.max(0, random.nextInt(10) - 7)];
        long began = instants.incrementAndGet();
        inLane(tasks, number, random)
            .in(connection)
            .inOrderOf("key " + random.nextInt(KEYS))
            .add(id, fate.name());
        if (random.nextInt(10) == 0) {
          connection.rollback();
          continue;
        }
        connection.commit();
        committed.put(id, new Addition(began, instants.incrementAndGet()));
        if (random.nextInt(5) == 0) {
          cancel(tasks, connection, id, random.nextBoolean());
        }
      }
    }
    return null;
  }

  /** A queue that has only the default lane is searched in another way, so it gets a half. */
  private static Tasks<String> inLane(Tasks<String> tasks, int number, SplittableRandom random) {
    if (number < TASKS_PER_PRODUCER / 2 || random.nextInt(4) == 0) {
      return tasks;
    }
    return tasks.withPriority(random.nextInt(-1, 2)).forTenant("tenant " + random.nextInt(2));
  }

  private void cancel(Tasks<String> tasks, Connection connection, String id, boolean commits)
      throws SQLException {
    if (tasks.in(connection).cancel(id) && commits) {
      connection.commit();
      canceled.add(id);
      ended.add(id);
    } else {
      connection.rollback();
    }
  }

  private void handle(String payload, Task task) throws IOException {
    long began = instants.incrementAndGet();
    Fate fate = Fate.valueOf(payload);
    boolean last = fate != Fate.FAILS_ONCE || task.attempt() > 1;
    LockSupport.parkNanos(100_000); // An overlap needs time to show.
    String key = task.key().orElseThrow();
    attempts.add(
        new Attempt(task.id(), key, task.fencingToken(), began, instants.incrementAndGet(), last));
    if (!last) {
      throw new IOException("the first attempt fails");
    }
    ended.add(task.id());
    if (fate == Fate.IS_REJECTED) {
      throw new TaskRejectedException("rejected");
    }
  }

  private void verify() {
    assertThat(attempts.stream().filter(Attempt::last).map(Attempt::id))
        .as("last attempts with seed %d", seed)
        .doesNotHaveDuplicates()
        .isSubsetOf(committed.keySet());
    assertThat(test.store().statistics(queue))
        .extracting("backlog", "running")
        .as("unfinished tasks with seed %d", seed)
        .containsExactly(0L, 0L);
    attempts.stream()
        .sorted(Comparator.comparingLong(Attempt::began))
        .collect(Collectors.groupingBy(Attempt::key))
        .values()
        .forEach(this::verifyKey);
  }

  private void verifyKey(List<Attempt> line) {
    long latestBegan = 0;
    for (int index = 1; index < line.size(); index++) {
      Attempt before = line.get(index - 1);
      Attempt after = line.get(index);
      String pair = "%s and then %s with seed %d".formatted(before, after, seed);
      assertThat(after.began()).as("overlap of %s", pair).isGreaterThan(before.ended());
      assertThat(after.token()).as("tokens of %s", pair).isGreaterThan(before.token());
      if (!before.last() && !canceled.contains(before.id())) {
        assertThat(after.id()).as("retry in %s", pair).isEqualTo(before.id());
      }
      latestBegan = Math.max(latestBegan, addition(before).began());
      assertThat(addition(after).committed()).as("order of %s", pair).isGreaterThan(latestBegan);
    }
  }

  private Addition addition(Attempt attempt) {
    return Objects.requireNonNull(committed.get(attempt.id()), "a rolled-back task ran");
  }
}
