package dev.synod.patterns.schedule;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.task.StoredPayload;
import dev.synod.patterns.task.Task;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The recurring tasks of one process. See the package documentation for guarantees. The process
 * enqueues occurrences only while its workers run. This class is thread-safe.
 */
public final class RecurringTasks {
  /**
   * The maximum number of schedules that a process declares, and of those that are created at run
   * time in one database. Each process reads all of them at least every five seconds.
   */
  public static final int MAX_SCHEDULES = 1_000;

  private final TaskQueues queues;
  private final Scheduler scheduler;

  private RecurringTasks(TaskQueues queues) {
    this.queues = queues;
    this.scheduler = queues.companion(Scheduler.class, () -> new Scheduler(queues));
  }

  /** Returns the recurring tasks of the given queues. All results share their state. */
  public static RecurringTasks of(TaskQueues queues) {
    return new RecurringTasks(queues);
  }

  /**
   * Declares a schedule, and returns its queue, on which to call {@link Tasks#handle}. The schedule
   * runs for as long as any process declares it. This method does not access the database.
   *
   * @param name the name of the schedule and of its queue, which must be the same in all processes
   * @throws IllegalStateException if this process has already declared the name
   */
  public Tasks<Occurrence> declare(String name, Schedule schedule) {
    Declarations.checkName(name);
    Definition definition = schedule.checked();
    Tasks<Occurrence> queue = queues.of(name, ScheduleState.OCCURRENCES);
    scheduler.declare(own -> own.with(name, definition));
    Declarations.noteInSimulation(name, false);
    return queue;
  }

  /**
   * Returns the schedules that the application creates at run time for a queue, and runs them in
   * this process. Call it at startup: the schedules do not run while no process has.
   *
   * @param payload the payload type of the queue
   */
  public <T> QueueSchedules<T> schedulesOf(String queue, Class<T> payload) {
    return schedulesOf(queue, StoredPayload.codec(payload, queues.runtime().json()));
  }

  /** Like {@link #schedulesOf(String, Class)}, for a queue with the given codec. */
  public <T> QueueSchedules<T> schedulesOf(String queue, ResultCodec<T> codec) {
    String name = queues.of(queue, codec).name();
    scheduler.declare(own -> own.withQueue(name));
    return new QueueSchedules<>(queues, scheduler, name, codec, null);
  }

  /**
   * Returns the period that an occurrence of a declared or run-time schedule has to cover. This
   * reads the task from the database.
   *
   * @throws IllegalArgumentException if the task is not a stored occurrence
   */
  public RunPeriod periodOf(Task task) {
    TaskStore store = queues.runtime().store();
    Optional<Occurrence> occurrence = Occurrence.of(task);
    Optional<StoredTask> stored =
        queues.runtime().transactions().hasCurrent()
            ? queues
                .runtime()
                .transactions()
                .reading(joined -> store.find(joined, task.queue(), task.id()))
            : SimulationHook.callStore(store, () -> store.find(task.queue(), task.id()));
    if (occurrence.isEmpty() || stored.isEmpty()) {
      throw new IllegalArgumentException(
          "task '%s' in queue '%s' is not a stored occurrence of a schedule"
              .formatted(task.id(), task.queue()));
    }
    Optional<String> start = StoredPayload.context(stored.get().payload(), RunPeriod.START);
    return RunPeriod.of(start.map(Instant::parse), occurrence.get());
  }

  /** Returns whether this process has any schedules to run. */
  @Internal
  public boolean isInUse() {
    return scheduler.hasDeclarations();
  }

  /** Tells the calling thread's simulated run of the schedules that were declared before it. */
  @Internal
  public void noteInSimulation() {
    scheduler.noteInSimulation();
  }

  /**
   * Stores this process's schedules and enqueues what is due, in the calling thread, even if the
   * workers are stopped.
   *
   * @return the time until the next future occurrence, by the database's clock; schedules that wait
   *     for a paused queue or an unfinished task are left out
   */
  @Internal
  public Optional<Duration> enqueueDue() {
    return scheduler.enqueueDue();
  }
}
