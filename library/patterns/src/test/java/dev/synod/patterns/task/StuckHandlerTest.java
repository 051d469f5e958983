package dev.synod.patterns.task;

import static dev.synod.patterns.task.QueueWorld.add;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.task.QueueWorld.Mail;
import dev.synod.patterns.task.TaskProblem.Kind;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Handlers that ignore their interrupt. */
class StuckHandlerTest {
  private static final TaskOptions ONE_SLOT =
      TaskOptions.DEFAULT.withConcurrency(1).withTimeout(Duration.ofSeconds(1));
  private final QueueWorld world = new QueueWorld();

  private TaskHandler<Mail> hanging(long seconds) {
    return (mail, task) -> {
      world.record(mail, task);
      world.hang(Duration.ofSeconds(task.id().startsWith("hung") ? seconds : 0));
    };
  }

  @Test
  void aStuckHandlerGivesUpItsSlotAndItsTaskDoesNotPileUp() {
    world.host.run(() -> {
      TaskQueues queues = world.process();
      Tasks<Mail> mails = world.mails(queues).handle(ONE_SLOT.withAttempts(5), hanging(300));
      add(mails.inOrderOf("a"), "hung", "behind");
      add(mails, "other");
      world.pass(4);
      assertThat(world.handled).containsExactly("hung", "other");
      assertThat(queues.problems()).extracting(TaskProblem::kind).containsExactly(Kind.STUCK);
      assertThat(world.reporting.reports).singleElement().asString().contains("'hung'", "is stuck");
      assertThat(world.task("hung").note()).contains("ignored the interrupt");

      world.pass(400);
      assertThat(world.handled).containsExactly("hung", "other", "hung");
      assertThat(world.task("hung").state()).isEqualTo(TaskState.DEAD);
      assertThat(world.events).filteredOn(TaskEvent.Succeeded.class::isInstance).hasSize(1);
      assertThat(queues.problems()).isEmpty();
    });
  }

  @Test
  void aHandlerThatReturnsWithinALeaseOfItsTimeoutStillCompletesItsTask() {
    world.host.run(() -> {
      add(world.mails().handle(ONE_SLOT, hanging(25)), "hung");
      world.pass(26);
      assertThat(world.handled).containsExactly("hung");
      assertThat(world.task("hung").state()).isEqualTo(TaskState.COMPLETED);
    });
  }

  @Test
  void stuckThreadsAreBoundedAcrossRestartsOfTheQueues() {
    world.host.run(() -> {
      TaskQueues queues = world.process();
      Tasks<Mail> mails = world.mails(queues).handle(ONE_SLOT.withConcurrency(10), hanging(300));
      for (int id = 0; id < 100; id++) {
        add(mails, "hung " + id);
      }
      world.pass(100);
      assertThat(queues.stop(Duration.ofSeconds(1))).isFalse();
      queues.start();
      world.pass(100);
      assertThat(world.handled).hasSize(64 + 10);
      assertThat(world.reporting.reports.getLast()).contains("restart the process");
    });
  }

  @Test
  void aHandlerIsReportedLongBeforeTheDefaultTimeout() {
    world.host.run(() -> {
      TaskQueues queues = world.process();
      add(world.mails(queues).handle(hanging(300)), "hung");
      world.pass(61);
      assertThat(world.reporting.reports).singleElement().asString().contains("'hung'", "PT1H");
      assertThat(queues.problems()).extracting(TaskProblem::kind).containsExactly(Kind.SLOW);
    });
  }

  @Test
  void aShutdownEndsAndReturnsTheTaskWithoutCountingACrash() {
    world.host.run(() -> {
      TaskQueues queues = world.process();
      add(world.mails(queues).handle(hanging(300)), "hung");
      world.pass(1);
      assertThat(queues.stop(Duration.ofSeconds(1))).isFalse();
      assertThat(world.task("hung").attempts()).isZero();
      assertThat(world.task("hung").dueIn()).isEqualTo(TaskOptions.DEFAULT.lease());
    });
  }

  @Test
  void slowHandlersAreBlockingWhileTheyHoldAllSlots() {
    world.host.run(() -> {
      TaskQueues queues = world.process();
      Tasks<Mail> mails =
          world.mails(queues).handle(TaskOptions.DEFAULT.withConcurrency(2), hanging(300));
      add(mails, "hung 1");
      world.pass(100);
      add(mails, "hung 2", "other");
      world.pass(62);
      assertThat(queues.problems())
          .extracting(TaskProblem::kind)
          .containsExactly(Kind.BLOCKING, Kind.BLOCKING);
      assertThat(world.reporting.reports.getLast()).contains("'hung 2'", "no other task");
      world.pass(150);
      assertThat(queues.problems()).extracting(TaskProblem::kind).containsExactly(Kind.SLOW);
    });
  }
}
