package dev.synod.patterns.task;

import static dev.synod.patterns.task.QueueWorld.add;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.QueueWorld.Mail;
import dev.synod.patterns.task.QueueWorld.Network;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The queues of a process are polled together, on a store without notifications. */
class IdleQueuesTest {
  private final QueueWorld world = new QueueWorld();
  private final List<String> calls = new ArrayList<>();

  /** Starts the queue of mails and others, out of step with each other. */
  private void start(int others, TaskOptions options, Network network) {
    TaskQueues queues =
        world.process((method, request) -> {
          calls.add(method);
          return method.equals("watch") ? Scope.NONE : network.call(method, request);
        });
    for (int queue = 0; queue < others; queue++) {
      queues.of("queue" + queue, Mail.class).handle(options, world::record);
      world.host.sleep(Duration.ofMillis(37));
    }
    queues.of("mail", Mail.class).handle(options, world::record);
    world.pass(5);
    calls.clear();
  }

  private void start(int others, TaskOptions options) {
    start(others, options, (method, request) -> request.call());
  }

  @Test
  void manyIdleQueuesMakeOneCallPerIntervalAndStillFindTheirTasks() {
    world.host.run(() -> {
      start(58, TaskOptions.DEFAULT);
      world.pass(130);
      assertThat(calls).containsOnly("outlook").hasSizeBetween(129, 131);

      add(world.mails(), "now");
      add(world.mails().after(Duration.ofMillis(7_300)), "later");
      world.pass(1);
      assertThat(world.handled).containsExactly("now");
      world.host.sleep(Duration.ofMillis(6_310));
      assertThat(world.handled).containsExactly("now", "later");
    });
  }

  @Test
  void anIdleQueueDeletesExpiredTasksAndTakesOverExpiredLeases() {
    world.host.run(() -> {
      start(2, TaskOptions.DEFAULT.withRetention(Duration.ofMinutes(5)));
      add(world.mails(), "orphan");
      world.store.poll(new Poll("mail", List.of(), List.of(), Duration.ofSeconds(30), 1, 0));

      world.pass(60);
      assertThat(world.handled).containsExactly("orphan");
      world.pass(340);
      assertThat(world.store.find("mail", "orphan")).isEmpty();
    });
  }

  @Test
  void theQueuesPollByThemselvesIfTheCommonCallFails() {
    world.host.run(() -> {
      start(
          2,
          TaskOptions.DEFAULT,
          (method, request) -> {
            if (method.equals("outlook")) {
              throw new StoreException("permission denied", false, null);
            }
            return request.call();
          });

      add(world.mails(), "a");
      world.pass(2);

      assertThat(world.handled).containsExactly("a");
    });
  }

  @Test
  void aCommonCallThatHangsDoesNotStopTheOtherQueues() {
    world.host.run(() -> {
      AtomicBoolean hangs = new AtomicBoolean();
      start(
          2,
          TaskOptions.DEFAULT,
          (method, request) -> {
            if (method.equals("outlook") && hangs.getAndSet(false)) {
              world.pass(100);
            }
            return request.call();
          });
      hangs.set(true);
      world.pass(1);

      TaskQueues producer = world.process();
      for (String queue : List.of("mail", "queue0", "queue1")) {
        world.store.transaction(
            c -> producer.of(queue, Mail.class).in(c).add("a", new Mail(queue)));
      }
      world.pass(2);

      assertThat(world.handled).hasSize(2);
    });
  }
}
