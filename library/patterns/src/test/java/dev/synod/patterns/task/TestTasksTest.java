package dev.synod.patterns.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.schedule.Schedule;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.task.TestTasks.Attempt;
import dev.synod.patterns.task.TestTasks.Outcome;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TestTasksTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Mail MAIL = new Mail("hello");

  record Mail(String text) {}

  record Count(int text) {}

  private final MemoryTaskStore store = new MemoryTaskStore(new JvmHost());
  private final Connection connection = store.connect();
  private final TestTasks tasks = TestTasks.over(store);
  private final Tasks<Mail> mails = tasks.queues().of("mail", Mail.class).in(connection);

  @BeforeEach
  void commitAtOnce() throws SQLException {
    connection.setAutoCommit(true);
  }

  @AfterEach
  void close() {
    tasks.close();
  }

  private static List<String> ids(List<Attempt> attempts) {
    return attempts.stream().map(Attempt::id).toList();
  }

  @Test
  void tasksThatTasksAddRunInTheSameCall() {
    Tasks<Mail> audit = tasks.queues().of("audit", Mail.class, (mail, task) -> {});
    mails.handleInTransaction((mail, task, joined) -> audit.in(joined).add("copy", mail));
    tasks.queues().start();
    mails.add("first", MAIL);

    assertThat(ids(tasks.runDue())).containsExactly("first", "copy");
    assertThat(tasks.runDue()).isEmpty();
  }

  @Test
  void prioritiesTenantsAndPausesApply() {
    mails.handle((mail, task) -> {});
    tasks.queues().runtime().store().pause("mail", "test");
    List.of("a1", "a2", "b1").forEach(id -> mails.forTenant(id.substring(0, 1)).add(id, MAIL));
    mails.withPriority(1).add("urgent", MAIL);

    assertThat(tasks.advance(HOUR)).isEmpty();
    tasks.queues().runtime().store().resume("mail");
    assertThat(ids(tasks.runDue())).containsExactly("urgent", "a1", "b1", "a2");
  }

  @Test
  void aRateLimitFollowsTheSkippedTime() {
    mails.withRateLimit(2, HOUR).handle((mail, task) -> {});
    List.of("1", "2", "3", "4").forEach(id -> mails.add(id, MAIL));

    assertThat(ids(tasks.runDue())).containsExactly("1");
    assertThat(ids(tasks.advance(HOUR))).containsExactly("2", "3");
    assertThat(tasks.advance(Duration.ofMinutes(25))).isEmpty();
  }

  @Test
  void aHandlerSeesTheTimeOfItsTaskAndCanScheduleByIt() {
    Instant start = tasks.clock().instant();
    List<Long> hours = new ArrayList<>();
    mails.handle((mail, task) -> {
      Instant now = tasks.clock().instant();
      hours.add(Duration.between(start, now).toHours());
      mails.at(now.plus(HOUR).plusSeconds(1)).add(task.id() + "+", mail);
    });
    mails.add("0", MAIL);

    tasks.advance(Duration.ofMinutes(210));

    assertThat(hours).containsExactly(0L, 1L, 2L, 3L);
  }

  @Test
  void aDailyScheduleFiresThreeTimesInThreeDaysAndIsNotStored() {
    Instant first = tasks.clock().instant().plus(HOUR);
    List<Instant> times = new ArrayList<>();
    RecurringTasks.of(tasks.queues())
        .declare("report", Schedule.every(Duration.ofDays(1)).startingAt(first))
        .handle((occurrence, task) -> times.add(tasks.clock().instant()));

    for (int test = 0; test < 2; test++) {
      assertThat(tasks.advance(Duration.ofDays(3))).hasSize(3);
      assertThat(times)
          .extracting(time -> Duration.between(first.minusSeconds(1), time).toHours())
          .containsExactly(0L, 24L, 48L);
      assertThat(store.schedules().read().entries()).isEmpty();
      times.clear();
      tasks.reset();
    }
  }

  @Test
  void aFailureFailsTheTestWithItsException() {
    IOException failure = new IOException("mailbox full");
    mails.handle((mail, task) -> {
      throw failure;
    });
    mails.add("1", MAIL);

    assertThatThrownBy(tasks::runDue)
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("task '1' in queue 'mail'", "mailbox full", "allowingFailures")
        .cause()
        .isSameAs(failure);
  }

  @Test
  void retriesCanBeInspectedUpToTheDeadLetter() {
    mails.handle(
        TaskOptions.DEFAULT.withAttempts(3),
        (mail, task) -> {
          throw new IOException("attempt " + task.attempt());
        });
    mails.add("1", MAIL);

    List<Attempt> attempts = tasks.allowingFailures().advance(HOUR);

    assertThat(attempts)
        .extracting(Attempt::outcome)
        .containsExactly(Outcome.FAILED, Outcome.FAILED, Outcome.DEAD_LETTERED);
    assertThat(attempts.getLast().failure().orElseThrow()).hasMessage("attempt 3");
  }

  @Test
  void anUnreadablePayloadIsAFailure() {
    tasks.queues().of("mail", Count.class, (count, task) -> {});
    mails.add("1", MAIL);

    assertThatThrownBy(tasks::runDue).isInstanceOf(AssertionError.class);
  }

  @Test
  void aHandlerIsInterruptedAtItsTimeout() {
    mails.handle(
        TaskOptions.DEFAULT.withTimeout(Duration.ofMillis(5)),
        (mail, task) -> new CountDownLatch(1).await());
    mails.add("1", MAIL);

    assertThatThrownBy(tasks::runDue).hasCauseInstanceOf(TimeoutException.class);
  }

  @Test
  void aHandlerDoesNotSeeTheThreadLocalsOfTheTest() {
    ThreadLocal<String> user = new InheritableThreadLocal<>();
    user.set("admin");
    mails.handle((mail, task) -> assertThat(user.get()).isNull());
    mails.add("1", MAIL);

    assertThat(tasks.runDue()).hasSize(1);
  }

  @Test
  void anEndlessChainStopsAtTheLimit() {
    mails.handle((mail, task) -> {
      throw new TaskPostponedException(Duration.ZERO);
    });
    mails.add("again", MAIL);

    assertThatIllegalStateException()
        .isThrownBy(() -> tasks.withLimit(20).runDue())
        .withMessageContainingAll("more than 20 attempts", "task 'again'", "POSTPONED");
  }

  @Test
  void aHandlerCannotAdvanceTime() {
    mails.handle((mail, task) -> tasks.advance(HOUR));
    mails.add("1", MAIL);

    assertThatThrownBy(tasks::runDue).hasMessageContaining("cannot be called from a handler");
  }

  @Test
  void aWorkerOutsideTheTestIsNoticed() {
    mails.handle((mail, task) -> {});
    mails.add("1", MAIL);
    store.poll(new Poll("mail", List.of(), List.of(), HOUR, 1, 0));

    assertThatIllegalStateException()
        .isThrownBy(tasks::runDue)
        .withMessageContaining("claimed by a worker outside this test");
  }

  @Test
  void aTaskThatAnotherProcessAddsDuringTheCallIsNotRun() {
    NewTask foreign = new NewTask("mail", "real", null, Bytes.utf8(""), Duration.ZERO);
    mails.handle((mail, task) -> store.add(connection, List.of(foreign)));
    mails.add("1", MAIL);

    assertThatIllegalStateException().isThrownBy(tasks::runDue).withMessageContaining("'real'");
    assertThat(store.find("mail", "real").map(StoredTask::attempts)).contains(0);
  }

  @Test
  void aResetUndoesOnlyWhatTheTestDid() {
    mails.withRateLimit(1, Duration.ofDays(9)).handle((mail, task) -> {});
    mails.add("1", MAIL);
    tasks.advance(HOUR);
    store.pause("other", "by an operator");
    tasks.queues().runtime().store().pause("other", "by the test");
    tasks.queues().runtime().store().pause("mail", "by the test");

    tasks.reset();

    assertThat(tasks.clock().instant()).isBeforeOrEqualTo(Instant.now());
    assertThat(store.pauses()).singleElement().matches(pause -> pause.queue().equals("other"));
    assertThat(mails.add("1", MAIL)).isTrue();
    assertThat(tasks.runDue()).hasSize(1);
  }

  @Test
  void timeCannotGoBackOrBeyondTenYears() {
    tasks.advance(Duration.ofDays(3_000));

    assertThatIllegalArgumentException().isThrownBy(() -> tasks.advance(HOUR.negated()));
    assertThatIllegalArgumentException().isThrownBy(() -> tasks.advance(Duration.ofDays(700)));
    assertThatIllegalArgumentException().isThrownBy(() -> tasks.withLimit(0));
  }

  @Test
  void aTaskThatHasTakenTheIdOfARolledBackOneIsNeitherRunNorDeleted() throws SQLException {
    mails.handle((mail, task) -> {});
    try (Connection rolledBack = store.connect()) {
      mails.in(rolledBack).add("1", MAIL);
      rolledBack.rollback();
    }
    store.add(connection, List.of(new NewTask("mail", "1", null, Bytes.EMPTY, HOUR)));

    assertThatIllegalStateException().isThrownBy(tasks::runDue).withMessageContaining("not add");
    tasks.reset();
    assertThat(store.find("mail", "1")).isPresent();
  }

  @Test
  void aPauseThatIsNotTheTestsDoesNotPassForAnEmptyQueue() {
    mails.handle((mail, task) -> {});
    store.pause("mail", "ann");
    assertThat(tasks.runDue()).isEmpty();
    mails.add("1", MAIL);

    assertThatIllegalStateException().isThrownBy(tasks::runDue).withMessageContaining("paused");
  }

  @Test
  void aDeadLetterThatIsNotTheTestsDoesNotSilentlyHoldBackItsKey() {
    mails.handle((mail, task) -> {});
    store.add(connection, List.of(new NewTask("mail", "old", "ann", Bytes.EMPTY, Duration.ZERO)));
    TaskLease lease =
        store.poll(new Poll("mail", List.of(), List.of(), HOUR, 1, 0)).claimed().getFirst().lease();
    Settlement dead = new Settlement.Dead(lease, true, "failed");
    store.poll(new Poll("mail", List.of(dead), List.of(), HOUR, 0, 0));
    mails.inOrderOf("bob").add("1", MAIL);
    assertThat(ids(tasks.runDue())).containsExactly("1");
    mails.inOrderOf("ann").add("2", MAIL);

    assertThatIllegalStateException().isThrownBy(tasks::runDue).withMessageContaining("'old'");
  }

  @Test
  void aTransactionalHandlerThatIsRolledBackIsNotASuccess() {
    mails.handleInTransaction((mail, task, joined) -> {
      long sequence = store.find("mail", "1").orElseThrow().sequence();
      TaskLease lease = new TaskLease("1", sequence, task.fencingToken());
      Settlement later = new Settlement.Postponed(lease, HOUR);
      store.poll(new Poll("mail", List.of(later), List.of(), HOUR, 0, 0));
    });
    mails.add("1", MAIL);

    assertThatIllegalStateException().isThrownBy(tasks::runDue).withMessageContaining("no result");
  }
}
