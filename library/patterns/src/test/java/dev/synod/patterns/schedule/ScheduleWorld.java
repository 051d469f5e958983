package dev.synod.patterns.schedule;

import dev.synod.patterns.host.ScarceThreads;
import dev.synod.patterns.host.VirtualHost;
import dev.synod.patterns.observation.Event;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.observation.SkippedOccurrences;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.queue.ScheduleTable;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.task.Task;
import dev.synod.patterns.task.TaskHandler;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TaskRuntime;
import dev.synod.patterns.task.TaskTransactions;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Processes that share an in-memory store, in virtual time. Times are seconds since the epoch. */
final class ScheduleWorld implements Observer {
  static final String NAME = "report";

  /** Few polls and renewals keep virtual hours cheap. */
  static final TaskOptions QUIET =
      TaskOptions.DEFAULT.withPollInterval(Duration.ofSeconds(20)).withLease(Duration.ofHours(1));

  final VirtualHost host;
  final MemoryTaskStore store;
  final ScarceThreads reporting;
  final ScheduleOperator operator;
  final List<Long> ran = new ArrayList<>();
  final List<SkippedOccurrences> skips = new ArrayList<>();

  /** How far the database's time of day is from the virtual time. Changing it costs nothing. */
  Duration clockShift = Duration.ZERO;

  /** Stands between the processes and the schedule table. */
  Network network = (method, request) -> request.call();

  private final TaskStore remote;

  interface Network {
    Object call(String method, Callable<Object> request) throws Exception;
  }

  ScheduleWorld(long seed) {
    host = new VirtualHost(seed);
    store = new MemoryTaskStore(host);
    reporting = new ScarceThreads(host);
    ScheduleTable table =
        proxy(
            ScheduleTable.class,
            store.schedules(),
            (method, request) -> shifted(network.call(method, request)));
    remote =
        proxy(
            TaskStore.class,
            store,
            (method, request) -> method.equals("schedules") ? table : request.call());
    operator = ScheduleOperator.over(remote);
  }

  private Object shifted(Object result) {
    return result instanceof ScheduleTable.Snapshot read
        ? new ScheduleTable.Snapshot(read.now().plus(clockShift), read.entries())
        : result;
  }

  private static <T> T proxy(Class<T> type, T target, Network network) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              try {
                return network.call(method.getName(), () -> method.invoke(target, arguments));
              } catch (InvocationTargetException failure) {
                throw failure.getCause();
              }
            }));
  }

  static Schedule every(long seconds) {
    return Schedule.every(Duration.ofSeconds(seconds));
  }

  TaskQueues withoutWorkers() {
    TaskTransactions transactions = TaskTransactions.explicit(remote);
    return new TaskQueues(
        new TaskRuntime(remote, transactions, reporting, this, TaskRuntime.Settings.NONE));
  }

  TaskQueues process() {
    TaskQueues queues = withoutWorkers();
    queues.start();
    return queues;
  }

  TaskQueues process(Schedule schedule) {
    return process(schedule, (occurrence, task) -> {});
  }

  /** Starts a process that records each attempt, and then calls the handler. */
  TaskQueues process(Schedule schedule, TaskHandler<Occurrence> handler) {
    TaskQueues queues = process();
    RecurringTasks.of(queues)
        .declare(NAME, schedule)
        .handle(
            QUIET,
            (occurrence, task) -> {
              record(occurrence, task);
              handler.handle(occurrence, task);
            });
    return queues;
  }

  void record(Occurrence occurrence, Task task) {
    ran.add(occurrence.scheduledAt().getEpochSecond());
  }

  Instant now() {
    return store.schedules().read().now().plus(clockShift);
  }

  void until(long second) {
    host.sleep(Duration.between(now(), Instant.ofEpochSecond(second)));
  }

  void jumpTo(long second) {
    clockShift = clockShift.plus(Duration.between(now(), Instant.ofEpochSecond(second)));
  }

  void work(long seconds) {
    host.sleep(Duration.ofSeconds(seconds));
  }

  ScheduleStatus status() {
    return operator.list().stream().filter(it -> it.name().equals(NAME)).findFirst().orElseThrow();
  }

  @Override
  public void happened(Event event) {}

  @Override
  public void happened(SkippedOccurrences event) {
    skips.add(event);
  }
}
