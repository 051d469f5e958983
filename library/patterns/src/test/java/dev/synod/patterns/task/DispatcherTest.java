package dev.synod.patterns.task;

import static dev.synod.patterns.task.QueueWorld.add;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.QueueWorld.Mail;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** How workers claim tasks, keep their leases and stop. */
class DispatcherTest {
  private final QueueWorld world = new QueueWorld();

  @Test
  void aLongAttemptKeepsItsLease() {
    world.host.run(() -> {
      TaskHandler<Mail> slow =
          (mail, task) -> {
            world.record(mail, task);
            world.work(Duration.ofMinutes(5));
          };
      world.mails().handle(slow);
      add(world.mails().handle(slow), "a");
      world.pass(301);
      assertThat(world.handled).containsExactly("a");
      assertThat(world.task("a").state()).isEqualTo(TaskState.COMPLETED);
    });
  }

  @Test
  void slowHandlersLeaveTheRemainingTasksToOtherProcesses() {
    world.host.run(() -> {
      Tasks<Mail> mails = world.mails();
      add(mails, "a", "b", "c", "d", "e");
      mails.handle(
          TaskOptions.DEFAULT.withConcurrency(2),
          (mail, task) -> world.work(Duration.ofSeconds(9)));
      world.pass(1);
      assertThat(world.store.statistics("mail").running()).isEqualTo(2);
      world.mails().handle(world::record);
      world.pass(1);
      assertThat(world.handled).containsExactlyInAnyOrder("c", "d", "e");
    });
  }

  @Test
  void aSteadyStreamIsClaimedInBatchesWithLittleDelay() {
    world.host.run(() -> {
      AtomicInteger polls = new AtomicInteger();
      List<Duration> ages = new ArrayList<>();
      TaskQueues queues =
          world.process((method, request) -> {
            polls.addAndGet(method.equals("dispatch") ? 1 : 0);
            return request.call();
          });
      Tasks<Mail> mails = world.mails(queues).handle((mail, task) -> ages.add(task.age()));
      for (int id = 0; id < 1_000; id++) {
        add(mails, "task " + id);
        world.host.sleep(Duration.ofMillis(1));
      }
      world.pass(1);
      assertThat(ages).hasSize(1_000).allMatch(age -> age.toMillis() <= 25);
      assertThat(ages.getFirst()).isLessThan(Duration.ofMillis(1));
      assertThat(polls).hasValueLessThan(100);
    });
  }

  @Test
  void fastHandlersShareOnePollAmongManyTasks() {
    world.host.run(() -> {
      AtomicInteger polls = new AtomicInteger();
      TaskQueues queues =
          world.process((method, request) -> {
            if (method.equals("dispatch")) {
              polls.incrementAndGet();
              world.host.sleep(Duration.ofMillis(1));
            }
            return request.call();
          });
      Tasks<Mail> mails = world.mails(queues);
      for (int id = 0; id < 1_000; id++) {
        add(mails, "task " + id);
      }
      mails.handle(world::record);
      world.pass(1);
      assertThat(world.handled).hasSize(1_000).doesNotHaveDuplicates();
      assertThat(polls).hasValueLessThan(50);
    });
  }

  @Test
  void prefetchedTasksAreReturnedWhenHandlersSlowDown() {
    world.host.run(() -> {
      Tasks<Mail> mails = world.mails();
      for (int id = 0; id < 100; id++) {
        add(mails, "task " + id);
      }
      mails.handle(
          TaskOptions.DEFAULT.withConcurrency(1),
          (mail, task) -> {
            world.record(mail, task);
            world.work(Duration.ofSeconds(world.handled.size() < 30 ? 0 : 20));
          });
      world.pass(1);
      assertThat(world.store.statistics("mail").running()).isEqualTo(1);
      assertThat(world.task("task 31").attempts()).isZero();
    });
  }

  @Test
  void aTaskThatCommitsBehindTheSearchPositionIsNotSkipped() {
    world.host.run(() -> {
      Tasks<Mail> mails =
          world
              .mails(
                  world.process((method, request) -> {
                    world.host.sleep(Duration.ofMillis(50));
                    return request.call();
                  }))
              .handle(world::record);
      Connection slow = world.store.connect();
      add(mails.in(slow), "first");
      add(mails, "second");
      world.pass(1);
      slow.commit();
      world.pass(1);
      assertThat(world.handled).containsExactly("second", "first");
    });
  }

  @Test
  void aCompletionSurvivesAnOutageOfTheStore() {
    world.host.run(() -> {
      AtomicBoolean down = new AtomicBoolean();
      TaskQueues queues =
          world.process((method, request) -> {
            if (down.get() && method.equals("dispatch")) {
              throw new StoreException("down", true, null);
            }
            return request.call();
          });
      add(
          world
              .mails(queues)
              .handle((mail, task) -> {
                world.record(mail, task);
                down.set(true);
              }),
          "a");
      world.pass(40);
      down.set(false);
      world.pass(6);
      assertThat(world.handled).containsExactly("a");
      assertThat(world.task("a").state()).isEqualTo(TaskState.COMPLETED);
    });
  }

  @Test
  void stopWaitsForRunningTasksAndClaimsNoOthers() {
    world.host.run(() -> {
      TaskQueues queues = world.process();
      Tasks<Mail> mails =
          world
              .mails(queues)
              .inOrderOf("a")
              .handle((mail, task) -> world.work(Duration.ofSeconds(5)));
      add(mails, "a1", "a2");
      world.pass(1);
      assertThat(queues.stop(Duration.ofSeconds(30))).isTrue();
      assertThat(world.task("a1").state()).isEqualTo(TaskState.COMPLETED);
      assertThat(world.task("a2").attempts()).isZero();
      queues.start();
      world.pass(6);
      assertThat(world.task("a2").state()).isEqualTo(TaskState.COMPLETED);
    });
  }

  @Test
  void aTaskThatOutlastsTheGracePeriodIsReturnedWithoutCountingTheAttempt() {
    world.host.run(() -> {
      TaskQueues queues = world.process();
      add(world.mails(queues).handle((mail, task) -> world.work(Duration.ofMinutes(5))), "a");
      world.pass(1);
      assertThat(queues.stop(Duration.ofSeconds(2))).isFalse();
      assertThat(world.task("a").state()).isEqualTo(TaskState.WAITING);
      assertThat(world.task("a").attempts()).isZero();
    });
  }

  @Test
  void aTaskWithOneAttemptThatOutlastsTheGracePeriodIsNotRepeated() {
    world.host.run(() -> {
      TaskQueues queues = world.process();
      TaskOptions once = TaskOptions.DEFAULT.withAttempts(1);
      add(world.mails(queues).handle(once, (mail, task) -> world.work(Duration.ofMinutes(5))), "a");
      world.pass(1);
      assertThat(queues.stop(Duration.ofSeconds(2))).isFalse();
      assertThat(world.task("a").state()).isEqualTo(TaskState.DEAD);
      assertThat(world.task("a").note()).contains("may have taken effect");
    });
  }

  @Test
  void onlyAChangeThatTheNextPollWouldFindTooLateWakesTheWorker() {
    world.host.run(() -> {
      AtomicInteger polls = new AtomicInteger();
      TaskQueues queues =
          world.process((method, request) -> {
            polls.addAndGet(method.equals("dispatch") ? 1 : 0);
            return method.equals("watch") ? Scope.NONE : request.call();
          });
      TaskOptions options = TaskOptions.DEFAULT.withPollInterval(Duration.ofSeconds(10));
      Tasks<Mail> mails = world.mails(queues).handle(options, world::record);
      world.pass(1);
      polls.set(0);
      add(mails.after(Duration.ofSeconds(10)), "later");
      add(mails, "later");
      mails.cancel("unknown");
      world.pass(1);
      assertThat(polls).hasValue(0);

      add(mails.after(Duration.ofMillis(900)), "soon");
      world.pass(1);
      assertThat(world.handled).containsExactly("soon");
      world.host.sleep(Duration.ofMillis(8_001));
      assertThat(world.handled).containsExactly("soon", "later");
    });
  }

  @Test
  void aPollThatClaimsNothingDoesNotMoveTheSearch() {
    QueueWorld idle = new QueueWorld();
    List<Long> starts = new ArrayList<>();
    idle.host.run(() -> {
      TaskStore advancing =
          Forwarding.to(
              TaskStore.class,
              idle.store,
              (method, arguments, target) -> {
                if (!method.equals("dispatch")) {
                  return target.proceed();
                }
                starts.add(((Dispatch) arguments[0]).poll().from());
                idle.host.sleep(Duration.ofMillis(5));
                return Dispatch.Result.of(
                    new Poll.Response(List.of(), List.of(), 7, Optional.empty()));
              });
      TaskQueues queues =
          new TaskQueues(
              new TaskRuntime(
                  advancing,
                  TaskTransactions.explicit(advancing),
                  idle.host,
                  idle,
                  TaskRuntime.Settings.NONE));
      queues.of("mail", QueueWorld.Mail.class, idle::record);
      queues.start();
      queues.wake("mail");
      idle.pass(1);
    });

    assertThat(starts).hasSizeGreaterThan(3).containsOnly(0L);
  }
}
