package dev.synod.patterns.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.QueueWorld.Mail;
import dev.synod.patterns.task.TaskProblem.Kind;
import dev.synod.testing.Large;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Tasks whose processes end while they run. */
class CrashingTaskTest {
  private static final TaskOptions OPTIONS = TaskOptions.DEFAULT.withAttempts(3);
  private final QueueWorld world = new QueueWorld();
  private int crashes;

  /** Restarts a process after each crash. The payload of a task is its duration in seconds. */
  private void supervise(int seconds) {
    AtomicBoolean dead = boot();
    for (int second = 0; second < seconds; second++) {
      world.pass(1);
      dead = dead.get() ? boot() : dead;
    }
    dead.set(true);
  }

  private AtomicBoolean boot() {
    AtomicBoolean dead = new AtomicBoolean();
    TaskQueues queues =
        world.process((method, request) -> {
          if (dead.get()) {
            throw StoreException.closed();
          }
          return request.call();
        });
    for (String queue : List.of("mail", "report")) {
      queues
          .of(queue, Mail.class)
          .handle(
              OPTIONS,
              (mail, task) -> {
                world.work(Duration.ofSeconds(Long.parseLong(mail.text())));
                if (task.id().startsWith("poison") && !dead.getAndSet(true)) {
                  crashes++;
                }
              });
    }
    return dead;
  }

  private void addTasks(String queue, String prefix, int count, int seconds) throws SQLException {
    try (Connection connection = world.store.connect()) {
      Tasks<Mail> tasks = world.process().of(queue, Mail.class).in(connection);
      for (int id = 0; id < count; id++) {
        tasks.add(prefix + id, new Mail(Integer.toString(seconds)));
      }
      connection.commit();
    }
  }

  private int count(String queue, TaskState state) {
    return world.store.list(queue, state, 0, 100).size();
  }

  private TaskLease claim(Settlement... settlements) {
    Poll poll = new Poll("mail", List.of(settlements), List.of(), Duration.ofSeconds(1), 1, 0);
    return world.store.poll(poll).claimed().getFirst().lease();
  }

  @Test
  void onlyTheTaskThatCrashesBecomesADeadLetterAndARetryGivesItANewLimit() {
    world.host.run(() -> {
      addTasks("mail", "poison", 1, 1);
      addTasks("mail", "sound", 3, 20);
      addTasks("report", "sound", 3, 20);
      supervise(600);
      assertThat(count("mail", TaskState.COMPLETED)).isEqualTo(3);
      assertThat(count("report", TaskState.COMPLETED)).isEqualTo(3);
      assertThat(crashes).isEqualTo(5);
      assertThat(world.task("poison0").note()).contains("probably crashes its process");

      TaskOperator operator = new TaskOperator(world.store, world.host);
      operator.retry(operator.find("mail", "poison0").orElseThrow(), "ann");
      supervise(600);
      // The task is now old enough to run once in a new process, where a crash does not count.
      assertThat(crashes).isEqualTo(5 + 6);
    });
  }

  @Test
  @Large
  void aLongTaskSurvivesManyTasksThatCrash() {
    world.host.run(() -> {
      addTasks("mail", "poison", 10, 1);
      addTasks("report", "sound", 2, 200);
      supervise(3_000);
      assertThat(count("report", TaskState.COMPLETED)).isEqualTo(2);
      assertThat(count("mail", TaskState.DEAD)).isEqualTo(10);
    });
  }

  @Test
  void aCrashLoopWithAnotherCauseCreatesNoDeadLetter() {
    world.host.run(() -> {
      addTasks("mail", "sound", 3, 25);
      for (int kill = 0; kill < 30; kill++) {
        supervise(20);
      }
      supervise(300);
      assertThat(count("mail", TaskState.COMPLETED)).isEqualTo(3);
    });
  }

  @Test
  void aLongSuspectDoesNotHoldBackTheOthersAndIsThenNotBlamed() {
    world.host.run(() -> {
      addTasks("mail", "sound", 2, 10_000);
      supervise(5);
      supervise(60);
      supervise(60);
      assertThat(count("mail", TaskState.RUNNING)).isEqualTo(1);
      supervise(240);
      assertThat(world.store.list("mail", TaskState.RUNNING, 0, 9))
          .hasSize(2)
          .noneMatch(task -> task.note().endsWith("isolated]"));
    });
  }

  @Test
  void aCrashAfterAFailureOnAnEarlierReleaseIsStillLimited() {
    world.host.run(() -> {
      addTasks("mail", "poison", 1, 1);
      claim(new Settlement.Retry(claim(), Duration.ZERO, "java.io.IOException: no paper"));
      supervise(600);
      assertThat(crashes).isEqualTo(5);
      assertThat(world.task("poison0").state()).isEqualTo(TaskState.DEAD);
    });
  }

  @Test
  void crashesAreReportedAndLeaveAllAttemptsForFailures() {
    world.host.run(() -> {
      addTasks("mail", "failing", 1, 0);
      for (int crash = 0; crash < 3; crash++) {
        claim();
        world.pass(2);
      }
      List<Integer> attempts = new ArrayList<>();
      TaskQueues queues = world.process();
      world
          .mails(queues)
          .handle(
              OPTIONS,
              (mail, task) -> {
                attempts.add(task.attempt());
                throw new IllegalStateException("no paper");
              });
      world.pass(1);
      assertThat(queues.problems()).extracting(TaskProblem::kind).containsExactly(Kind.CRASHED);
      assertThat(world.reporting.reports).singleElement().asString().contains("did not finish");
      world.pass(120);
      assertThat(attempts).containsExactly(4, 5, 6);
    });
  }

  @Test
  void theCrashLimitCanBeChanged() {
    world.host.run(() -> {
      addTasks("mail", "poison", 1, 1);
      while (crashes < 3) {
        supervise(50);
      }
      Tasks<Mail> mails = world.mails();
      assertThatThrownBy(() -> mails.withCrashLimit(0)).hasMessageContaining("at least 1");
      mails.withCrashLimit(1).handle(world::record);
      world.pass(120);
      assertThat(world.task("poison0").state()).isEqualTo(TaskState.DEAD);
    });
  }

  @Test
  void workersThatNeverLiveForALeaseStillRunASuspect() {
    world.host.run(() -> {
      addTasks("mail", "sound", 1, 0);
      for (int crash = 0; crash < 2; crash++) {
        claim();
        world.pass(2);
      }
      for (int minute = 0; minute < 15; minute++) {
        supervise(10);
        world.pass(50);
      }
      assertThat(world.task("sound0").state()).isEqualTo(TaskState.COMPLETED);
    });
  }

  @Test
  void oldTasksThatCrashStillBecomeDeadLetters() {
    world.host.run(() -> {
      addTasks("mail", "poison", 3, 1);
      addTasks("report", "sound", 3, 20);
      world.pass(Duration.ofHours(20).toSeconds());
      supervise(2_000);
      assertThat(crashes).isLessThan(3 * 10);
      assertThat(count("report", TaskState.COMPLETED)).isEqualTo(3);
      assertThat(count("mail", TaskState.DEAD)).isEqualTo(3);
    });
  }
}
