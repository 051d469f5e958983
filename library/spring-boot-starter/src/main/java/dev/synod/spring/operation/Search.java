package dev.synod.spring.operation;

import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.SagaNames;
import dev.synod.patterns.queue.SurveyedTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.queue.TaskSurvey.Match;
import dev.synod.patterns.saga.SagaOperator;
import dev.synod.patterns.saga.SagaOperator.Case;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.KeyScan;
import dev.synod.patterns.store.StoreException;
import dev.synod.spring.task.QueuesInUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The tasks and sagas that have an ID, as returned by the operations endpoint.
 *
 * @param unchecked where the search could not look
 */
record Search(String id, List<Task> tasks, List<Saga> sagas, List<String> unchecked) {

  private static final int MAX_QUEUES = 1_000;
  private static final int MAX_SAGA_NAMES = 200;

  /**
   * A task. If it is waiting, it is held back by {@code behind}, by a pause, by its due time, or
   * else by the lack of a free worker.
   *
   * @param behind the first task of its key, or null if it does not wait for another task
   * @param isPaused whether its queue is paused
   */
  record Task(
      ListedTask task,
      int priority,
      String tenant,
      @Nullable ListedTask behind,
      boolean isPaused) {}

  /**
   * A saga. Unless it is active or parked, its token and step are empty.
   *
   * @param reason the last failure, or what the saga is waiting for
   */
  record Saga(
      String key, State state, String token, String step, boolean canBeUndone, String reason) {}

  /** The state of a saga. A finished one has been completed, compensated or terminated. */
  enum State {
    ACTIVE,
    PARKED,
    FINISHED,
    UNREADABLE
  }

  /**
   * Searches with one lookup for each queue and saga name.
   *
   * @throws IllegalArgumentException if no task can have the ID
   */
  static Search run(String id, QueuesInUse queues, CoordinationStore store, SagaOperator operator)
      throws InterruptedException {
    NewTask.checkText("ID", id);
    Search search = new Search(id, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    try {
      queues.required().ifPresent(all -> search.addTasks(all.runtime().store()));
    } catch (StoreException failure) {
      search.unchecked.add("Tasks: " + failure.getMessage());
    }
    try {
      search.addSagas(store.keyScan().orElseThrow(), operator, store);
    } catch (StoreException | IllegalArgumentException failure) {
      search.unchecked.add("Sagas: " + failure.getMessage());
    }
    return search;
  }

  private void addTasks(TaskStore store) {
    List<String> queues = store.queues();
    if (queues.size() > MAX_QUEUES) {
      unchecked.add("Tasks: only the first " + Problem.counted(MAX_QUEUES, true, "queue") + ".");
    }
    List<String> paused = store.pauses().stream().map(Pause::queue).toList();
    for (Match match : store.survey().find(queues.stream().limit(MAX_QUEUES).toList(), id)) {
      SurveyedTask task = match.task();
      Lane lane = store.laneOf(task.queue(), id).orElse(null);
      if (lane != null) {
        tasks.add(
            new Task(
                ListedTask.of(task),
                lane.priority(),
                lane.tenant(),
                match.behind().map(ListedTask::of).orElse(null),
                task.state() == TaskState.WAITING && paused.contains(task.queue())));
      }
    }
  }

  /** Skips from each saga name to the next, so that it also finds those that are not defined. */
  private void addSagas(KeyScan scan, SagaOperator operator, CoordinationStore store)
      throws InterruptedException {
    String after = "";
    for (int names = 0; names < MAX_SAGA_NAMES; names++) {
      List<Entry> next = scan.byKey(SagaNames.PREFIX, after, 1);
      if (next.isEmpty()) {
        return;
      }
      String first = next.getFirst().key();
      int slash = first.indexOf('/', SagaNames.PREFIX.length());
      String key = first.substring(0, slash + 1) + id;
      if (slash >= 0 && store.read(key).filter(entry -> !entry.released()).isPresent()) {
        sagas.add(saga(key, operator));
      }
      // A zero is the character after a slash.
      after = slash < 0 ? first : first.substring(0, slash) + "0";
    }
    unchecked.add("Sagas: only the first " + MAX_SAGA_NAMES + " names.");
  }

  private static Saga saga(String key, SagaOperator operator) throws InterruptedException {
    try {
      Optional<Case> parked = operator.find(key);
      Case open = parked.isPresent() ? parked.get() : operator.findOpen(key).orElse(null);
      if (open == null) {
        return new Saga(key, State.FINISHED, "", "", false, "");
      }
      State state = parked.isPresent() ? State.PARKED : State.ACTIVE;
      String token = Long.toString(open.token());
      return new Saga(key, state, token, open.step(), canBeUndone(open, operator), open.reason());
    } catch (IllegalStateException unreadable) {
      return new Saga(
          key, State.UNREADABLE, "", "", false, String.valueOf(unreadable.getMessage()));
    }
  }

  private static boolean canBeUndone(Case open, SagaOperator operator) throws InterruptedException {
    try {
      return operator.dryRun().cancel(open, "a search");
    } catch (IllegalArgumentException tooLate) {
      return false;
    }
  }
}
