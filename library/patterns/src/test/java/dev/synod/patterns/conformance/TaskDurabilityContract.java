package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.queue.TaskStore.Resolution;
import dev.synod.patterns.store.Bytes;
import dev.synod.testing.DiskStall;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * No response rests on a commit that a crash can undo. Every store that has a disk satisfies this
 * contract, on a server of its own.
 */
public interface TaskDurabilityContract extends TaskStoreUnderTest {

  /** Blocks the server's writes to its log. */
  DiskStall stallLog();

  /** Starts the crashed server, after which {@link #store} works again. */
  void restart();

  /** Returns a client whose commits are visible during a stall, although they are not durable. */
  default TaskStore unflushedClient() {
    return store();
  }

  /** A call to the store. */
  interface Call {
    Object on(TaskStore store) throws Exception;
  }

  /**
   * A call after whose response, whether it is the first or a retry, a condition holds.
   *
   * @param effect must not wait for the disk
   */
  record Request(String id, Predicate<TaskStore> effect, Call call) {
    /** A call after which a task is in a state. */
    Request(String id, TaskState state, Call call) {
      this(id, s -> s.list(QUEUE, state, 0, 99).stream().anyMatch(t -> t.id().equals(id)), call);
    }
  }

  @Test
  default void whatRetriesAndReadsReportDuringADiskStallSurvivesACrash() throws Exception {
    List<Request> changes = Stream.concat(changes().stream(), controls().stream()).toList();
    NewTask other = new NewTask("other", "claimed", null, Bytes.EMPTY, Duration.ZERO);
    add(other);
    Poll claim = new Poll(other.queue(), List.of(), List.of(), LONG, 1, 0);
    Map<String, Request> requests = retriesAndReads(changes);
    Map<String, Future<?>> responses = new TreeMap<>();
    Future<Poll.Response> claimed;

    ExecutorService clients = Executors.newCachedThreadPool();
    try (clients;
        DiskStall stall = stallLog()) {
      commitVisibly(changes, clients);
      requests.forEach(
          (name, request) -> responses.put(name, clients.submit(() -> request.call().on(store()))));
      claimed = clients.submit(() -> store().poll(claim));
      stall.awaitBlockedWrite();
      // A correct store does not respond, so there is no event to wait for.
      clients.shutdown();
      clients.awaitTermination(1, TimeUnit.SECONDS);
      stall.crash();
    }
    restart();

    assertThat(changes).as("the crash undoes visible commits").anyMatch(change -> !holds(change));
    assertThat(requests.keySet())
        .filteredOn(name -> responses.get(name).state() == Future.State.SUCCESS)
        .filteredOn(name -> !holds(requests.get(name)))
        .as("the responses that the crash has made false")
        .isEmpty();
    assertThat(claimed.state()).as("a claim waits for the disk").isEqualTo(Future.State.FAILED);
    for (Request request : requests.values()) {
      request.call().on(store());
    }
    assertThat(changes).as("the retries succeed after the restart").allMatch(this::holds);
  }

  /** A background write can block the whole server, which then has less to show, but is correct. */
  private void commitVisibly(List<Request> changes, ExecutorService clients) throws Exception {
    for (Request change : changes) {
      clients.submit(() -> change.call().on(unflushedClient()));
      try {
        clients
            .submit(() -> await(change.id() + " is visible", () -> holds(change)))
            .get(5, TimeUnit.SECONDS);
      } catch (TimeoutException blocked) {
        return;
      }
    }
  }

  private List<Request> changes() {
    add(task("completed"), task("settled"), task("retried"), task("resolved"));
    List<TaskLease> leases = claimAll().stream().map(ClaimedTask::lease).toList();
    settle(
        new Settlement.Dead(leases.get(2), true, ""), new Settlement.Dead(leases.get(3), true, ""));
    add(task("canceled"));
    StoredTask retried = stored("retried");
    StoredTask resolved = stored("resolved");
    Poll settlement =
        new Poll(QUEUE, List.of(new Settlement.Completed(leases.get(1))), List.of(), LONG, 0, 0);
    return List.of(
        new Request(
            "added", TaskState.WAITING, s -> s.transaction(c -> s.add(c, List.of(task("added"))))),
        new Request(
            "canceled",
            TaskState.CANCELED,
            s -> s.transaction(c -> s.cancel(c, QUEUE, "canceled"))),
        new Request(
            "completed",
            TaskState.COMPLETED,
            s -> s.transaction(c -> s.complete(c, QUEUE, leases.get(0)))),
        new Request("settled", TaskState.COMPLETED, s -> s.poll(settlement)),
        new Request("retried", TaskState.WAITING, s -> s.resolve(retried, Resolution.RETRY, "ann")),
        new Request(
            "resolved", TaskState.CANCELED, s -> s.resolve(resolved, Resolution.CANCEL, "ann")));
  }

  private List<Request> controls() {
    store().pause("resumed", "ann");
    store().schedules().replace("deleted", 0, Bytes.EMPTY, Optional.empty());
    long revision = store().schedules().read().entries().getFirst().revision();
    return List.of(
        new Request("paused", s -> isPaused(s, "paused"), s -> s.pause("paused", "ann")),
        new Request("resumed", s -> !isPaused(s, "resumed"), s -> s.resume("resumed")),
        new Request(
            "scheduled",
            TaskState.WAITING,
            s -> s.schedules().replace("s", 0, Bytes.EMPTY, Optional.of(task("scheduled")))),
        new Request(
            "deleted",
            s -> s.schedules().read().entries().stream().noneMatch(e -> e.name().equals("deleted")),
            s -> s.schedules().delete("deleted", revision)));
  }

  private static boolean isPaused(TaskStore store, String queue) {
    return store.pauses().stream().anyMatch(pause -> pause.queue().equals(queue));
  }

  private Map<String, Request> retriesAndReads(List<Request> changes) {
    Map<String, Request> requests = new TreeMap<>();
    changes.forEach(change -> requests.put(change.id() + " again", change));
    Map.<String, Call>of(
            "found", s -> s.find(QUEUE, "added").orElseThrow(),
            "found in a transaction",
                s -> s.transaction(c -> s.find(c, QUEUE, "added")).orElseThrow(),
            "added again with auto-commit",
                s -> {
                  try (Connection connection = connection()) {
                    connection.setAutoCommit(true);
                    return s.add(connection, List.of(task("added")));
                  }
                })
        .forEach((name, call) -> requests.put(name, new Request("added", TaskState.WAITING, call)));
    return requests;
  }

  private boolean holds(Request request) {
    return request.effect().test(store());
  }
}
