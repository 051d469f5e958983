package dev.synod.patterns.task;

import dev.synod.patterns.host.ScarceThreads;
import dev.synod.patterns.host.VirtualHost;
import dev.synod.patterns.observation.Event;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** An in-memory store and its workers, in virtual time. */
final class QueueWorld implements Observer {
  record Mail(String text) {}

  final VirtualHost host = new VirtualHost(1);
  final MemoryTaskStore store = new MemoryTaskStore(host);
  final List<TaskEvent> events = new ArrayList<>();
  final ScarceThreads reporting = new ScarceThreads(host);
  final List<String> handled = new ArrayList<>();

  /** Stands between a process and the store. */
  interface Network {
    Object call(String method, Callable<Object> request) throws Exception;
  }

  TaskQueues process() {
    return process((method, request) -> request.call());
  }

  TaskQueues process(Network network) {
    return process(network, TaskRuntime.Settings.NONE);
  }

  TaskQueues process(Network network, TaskRuntime.Settings settings) {
    TaskStore remote =
        (TaskStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {TaskStore.class},
                (proxy, method, arguments) -> {
                  try {
                    return network.call(method.getName(), () -> method.invoke(store, arguments));
                  } catch (InvocationTargetException failure) {
                    throw failure.getCause();
                  }
                });
    TaskQueues queues =
        new TaskQueues(
            new TaskRuntime(remote, TaskTransactions.explicit(remote), reporting, this, settings));
    queues.start();
    return queues;
  }

  /** Returns the queue in a process of its own, where each call commits immediately. */
  Tasks<Mail> mails() throws SQLException {
    return mails(process());
  }

  Tasks<Mail> mails(TaskQueues queues) throws SQLException {
    Connection connection = store.connect();
    connection.setAutoCommit(true);
    return queues.of("mail", Mail.class).in(connection);
  }

  static void add(Tasks<Mail> mails, String... ids) {
    for (String id : ids) {
      mails.add(id, new Mail(id));
    }
  }

  void record(Mail mail, Task task) {
    handled.add(mail.text());
  }

  /** Waits like a handler, which an interrupt ends. */
  void work(Duration time) throws InterruptedException {
    host.signal().awaitUntil(host.nanoTime() + time.toNanos());
  }

  /** Waits like a handler that ignores interrupts. */
  void hang(Duration time) {
    long end = host.nanoTime() + time.toNanos();
    while (host.nanoTime() - end < 0) {
      try {
        host.signal().awaitUntil(end);
      } catch (InterruptedException ignored) {
        // That is what makes it hang.
      }
    }
  }

  void pass(long seconds) {
    host.sleep(Duration.ofSeconds(seconds));
  }

  StoredTask task(String id) {
    return store.find("mail", id).orElseThrow();
  }

  @Override
  public void happened(Event event) {}

  @Override
  public void happened(TaskEvent event) {
    events.add(event);
  }
}
