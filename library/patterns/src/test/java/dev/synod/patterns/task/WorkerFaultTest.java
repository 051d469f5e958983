package dev.synod.patterns.task;

import static dev.synod.patterns.task.QueueWorld.add;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.QueueWorld.Mail;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Workers that lack a thread or cannot reach the database. */
class WorkerFaultTest {
  private final QueueWorld world = new QueueWorld();

  /** Returns a process in which the first thread with the given name cannot start. */
  private TaskQueues lackingThread(String name) {
    AtomicBoolean lacking = new AtomicBoolean(true);
    InvocationHandler calls =
        (proxy, method, arguments) -> {
          if (method.getName().startsWith("start")
              && arguments[0].equals(name)
              && lacking.getAndSet(false)) {
            throw new OutOfMemoryError("unable to create native thread");
          }
          return method.getName().equals("report") ? null : method.invoke(world.host, arguments);
        };
    Host host =
        (Host)
            Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Host.class}, calls);
    TaskTransactions transactions = TaskTransactions.explicit(world.store);
    TaskQueues queues =
        new TaskQueues(
            new TaskRuntime(world.store, transactions, host, world, TaskRuntime.Settings.NONE));
    queues.start();
    return queues;
  }

  @Test
  void aTaskThatGetsNoThreadIsReturnedWithoutCountingTheAttempt() {
    world.host.run(() -> {
      Tasks<Mail> mails = world.mails(lackingThread("task mail"));
      add(mails.handle(TaskOptions.DEFAULT.withAttempts(1), world::record), "a");
      world.pass(2);
      assertThat(world.handled).containsExactly("a");
    });
  }

  @Test
  void aSettlementThatMeetsALockedTaskIsSentAgainAndAnnouncedOnce() {
    world.host.run(() -> {
      Connection open = world.store.connect();
      Tasks<Mail> mails = world.mails();
      mails.handle(
          TaskOptions.DEFAULT.withAttempts(1),
          (mail, task) -> {
            StoredTask held = world.task("a");
            world.store.complete(open, "mail", new TaskLease("a", held.sequence(), held.token()));
            throw new IllegalStateException("failed");
          });
      add(mails, "a");
      world.pass(3);
      assertThat(world.events).noneMatch(TaskEvent.DeadLettered.class::isInstance);

      open.rollback();
      world.pass(3);
      assertThat(world.task("a").state()).isEqualTo(TaskState.DEAD);
      assertThat(world.events).filteredOn(TaskEvent.DeadLettered.class::isInstance).hasSize(1);
    });
  }

  @Test
  void cleanupContinuesAfterItsThreadCouldNotStart() {
    world.host.run(() -> {
      Tasks<Mail> mails = world.mails(lackingThread("clean up tasks mail"));
      add(mails.handle(TaskOptions.DEFAULT.withRetention(Duration.ZERO), world::record), "a");
      world.pass(5);
      assertThat(world.handled).containsExactly("a");
      assertThat(world.store.find("mail", "a")).isEmpty();
    });
  }

  @Test
  void closingWaitsForACleanupThatIsUsingTheStore() {
    world.host.run(() -> {
      AtomicBoolean cleaning = new AtomicBoolean();
      TaskQueues queues =
          world.process((method, request) -> {
            if (method.equals("cleanUp")) {
              cleaning.set(true);
              world.pass(10);
              cleaning.set(false);
            }
            return request.call();
          });
      world.mails(queues).handle(world::record);
      world.pass(5);
      assertThat(cleaning).isTrue();

      queues.close();

      assertThat(cleaning).isFalse();
    });
  }

  @Test
  void aWorkerThatStartsDuringAnOutageRunsTasksAfterIt() {
    world.host.run(() -> {
      AtomicBoolean down = new AtomicBoolean(true);
      TaskQueues queues =
          world.process((method, request) -> {
            if (down.getAndSet(false)) {
              throw new StoreException("down", true, null);
            }
            return request.call();
          });
      world.mails(queues).handle(world::record);
      world.pass(1);
      add(world.mails(), "a");
      world.pass(2);
      assertThat(world.handled).containsExactly("a");
    });
  }

  @Test
  void aPartitionedWorkerInterruptsItsHandlerOnceTheLeaseHasExpired() {
    world.host.run(() -> {
      AtomicBoolean partitioned = new AtomicBoolean();
      TaskQueues queues =
          world.process((method, request) -> {
            if (partitioned.get() && method.equals("dispatch")) {
              throw new StoreException("unreachable", true, null);
            }
            return request.call();
          });
      TaskHandler<Mail> slow =
          (mail, task) -> {
            partitioned.set(true);
            try {
              world.work(Duration.ofMinutes(5));
            } finally {
              world.record(mail, task);
            }
          };
      add(world.mails(queues).handle(slow), "a");
      world.pass(29);
      assertThat(world.handled).isEmpty();
      world.pass(7);
      assertThat(world.handled).containsExactly("a");
      assertThat(world.task("a").state()).isEqualTo(TaskState.RUNNING);
    });
  }

  @Test
  void aShutdownSendsASettlementAgainThatMetALockedTask() {
    world.host.run(() -> {
      Connection open = world.store.connect();
      TaskQueues queues = world.process();
      TaskHandler<Mail> locking =
          (mail, task) -> {
            StoredTask held = world.task("a");
            world.store.complete(open, "mail", new TaskLease("a", held.sequence(), held.token()));
          };
      add(world.mails(queues).handle(locking), "a");
      world.pass(3);
      long began = world.host.nanoTime();
      world.host.start(
          "rollback",
          () -> {
            world.pass(2);
            assertThatCode(open::rollback).doesNotThrowAnyException();
          });

      assertThat(queues.stop(Duration.ofSeconds(30))).isTrue();
      assertThat(world.task("a").state()).isEqualTo(TaskState.COMPLETED);
      assertThat(Duration.ofNanos(world.host.nanoTime() - began))
          .isLessThan(Duration.ofMillis(2_200));
    });
  }
}
