package dev.synod.patterns.task;

import static dev.synod.patterns.task.QueueWorld.add;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.task.QueueWorld.Mail;
import dev.synod.patterns.task.TaskOptions.AfterDeadLetter;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** What becomes of a task after an attempt. */
class DeliveryTest {
  private final QueueWorld world = new QueueWorld();

  @Test
  @SuppressWarnings("deprecation") // The released key must not change.
  void aFailedTaskIsRetriedWithTheSameIdempotencyKeyAndAHigherToken() {
    world.host.run(() -> {
      List<Task> attempts = new ArrayList<>();
      Tasks<Mail> mails =
          world
              .mails()
              .handle((mail, task) -> {
                attempts.add(task);
                if (task.attempt() < 3) {
                  throw new AssertionError("not yet");
                }
              });
      add(mails, "a");
      world.pass(1);
      assertThat(attempts).as("attempts within the first backoff").hasSizeLessThan(3);
      world.pass(5);
      assertThat(attempts).extracting(Task::attempt).containsExactly(1, 2, 3);
      assertThat(attempts).extracting(Task::idempotencyKey).containsOnly("mail:a");
      assertThat(attempts).extracting(Task::fencingToken).isSorted().doesNotHaveDuplicates();
      assertThat(world.task("a").state()).isEqualTo(TaskState.COMPLETED);
    });
  }

  @Test
  void aTruncatedReasonEndsWithAnEllipsis() {
    assertThat(Delivery.storable("x".repeat(1_000))).isEqualTo("x".repeat(1_000));
    assertThat(Delivery.storable("x".repeat(1_001))).isEqualTo("x".repeat(997) + "...");
  }

  @Test
  void aDeadLetterBlocksItsKeyUntilItIsRetried() {
    world.host.run(() -> {
      AtomicBoolean broken = new AtomicBoolean(true);
      Tasks<Mail> mails =
          world
              .mails()
              .handle(
                  TaskOptions.DEFAULT.withAttempts(2),
                  (mail, task) -> {
                    if (task.id().equals("a1") && broken.get()) {
                      throw new IllegalStateException("no\0paper");
                    }
                    world.record(mail, task);
                  });
      add(mails.inOrderOf("a"), "a1", "a2");
      add(mails.inOrderOf("b"), "b1");
      world.pass(60);
      assertThat(world.handled).containsExactly("b1");
      assertThat(world.events)
          .contains(
              new TaskEvent.DeadLettered(
                  "mail", "a1", true, "java.lang.IllegalStateException: no paper"));
      broken.set(false);
      world.store.resolve(world.task("a1"), TaskStore.Resolution.RETRY, "ann");
      world.pass(1);
      assertThat(world.handled).containsExactly("b1", "a1", "a2");
    });
  }

  @Test
  void aRejectedTaskIsADeadLetterAtOnceAndCanLetItsKeyContinue() {
    world.host.run(() -> {
      TaskOptions options = TaskOptions.DEFAULT.withAfterDeadLetter(AfterDeadLetter.CONTINUE);
      Tasks<Mail> mails =
          world
              .mails()
              .handle(
                  options,
                  (mail, task) -> {
                    if (task.id().equals("a1")) {
                      throw new TaskRejectedException("no such address");
                    }
                    world.record(mail, task);
                  });
      add(mails.inOrderOf("a"), "a1", "a2");
      world.pass(1);
      assertThat(world.handled).containsExactly("a2");
      assertThat(world.task("a1").state()).isEqualTo(TaskState.DEAD);
      assertThat(world.task("a1").attempts()).isEqualTo(1);
    });
  }

  @Test
  void aPostponedAttemptIsNotCounted() {
    world.host.run(() -> {
      List<Integer> attempts = new ArrayList<>();
      add(
          world
              .mails()
              .handle(
                  TaskOptions.DEFAULT.withAttempts(1),
                  (mail, task) -> {
                    attempts.add(task.attempt());
                    throw new TaskPostponedException(Duration.ofSeconds(10));
                  }),
          "a");
      world.pass(25);
      assertThat(attempts).containsExactly(1, 1, 1);
    });
  }

  @Test
  void aCorruptPayloadIsKeptAsADeadLetter() {
    world.host.run(() -> {
      Connection transaction = world.store.connect();
      world.store.add(
          transaction,
          List.of(
              new NewTask("mail", "corrupt", null, Bytes.of((byte) 1, (byte) 0), Duration.ZERO)));
      transaction.commit();
      add(world.mails().handle(world::record), "good");
      world.pass(1);
      assertThat(world.handled).containsExactly("good");
      assertThat(world.task("corrupt").note()).contains("truncated or corrupt");
      assertThat(world.store.statistics("mail").dead()).isEqualTo(1);
    });
  }

  @Test
  void anAttemptThatExceedsItsTimeoutIsInterrupted() {
    world.host.run(() -> {
      TaskOptions options = TaskOptions.DEFAULT.withTimeout(Duration.ofSeconds(5)).withAttempts(1);
      add(world.mails().handle(options, (mail, task) -> world.work(Duration.ofHours(1))), "a");
      world.pass(6);
      assertThat(world.task("a").state()).isEqualTo(TaskState.DEAD);
      assertThat(world.task("a").note()).contains("timed out after PT5S");
    });
  }

  @Test
  void aTaskWithASingleAttemptDoesNotRunAgainAfterACrash() {
    world.host.run(() -> {
      Tasks<Mail> mails = world.mails();
      add(mails, "a");
      world.store.poll(new Poll("mail", List.of(), List.of(), Duration.ofSeconds(1), 1, 0));
      mails.handle(TaskOptions.DEFAULT.withAttempts(1), world::record);
      world.pass(60);
      assertThat(world.handled).isEmpty();
      assertThat(world.task("a").state()).isEqualTo(TaskState.DEAD);
    });
  }

  @Test
  void crashesUseUpAttemptsIfTheStoreCannotWriteNotes() {
    world.host.run(() -> {
      Tasks<Mail> mails =
          world.mails(
              world.process(
                  (method, request) -> method.equals("annotate") ? false : request.call()));
      add(mails, "poison");
      for (int crash = 0; crash < 2; crash++) {
        world.store.poll(new Poll("mail", List.of(), List.of(), Duration.ofSeconds(1), 1, 0));
        world.pass(2);
      }
      mails.handle(TaskOptions.DEFAULT.withAttempts(2), world::record);
      world.pass(1);
      assertThat(world.handled).isEmpty();
      assertThat(world.task("poison").note()).startsWith("attempt 2 did not finish");
    });
  }

  @Test
  void aTransactionalHandlerThatWasTakenOverRollsBack() {
    world.host.run(() -> {
      AtomicBoolean partitioned = new AtomicBoolean();
      TaskQueues slow =
          world.process((method, request) -> {
            if (partitioned.get() && method.equals("dispatch")) {
              world.pass(100);
            }
            return request.call();
          });
      Tasks<Mail> receipts = slow.of("receipt", Mail.class);
      TransactionalTaskHandler<Mail> handler =
          (mail, task, transaction) -> {
            add(receipts.in(transaction), "attempt " + task.attempt());
            if (task.attempt() == 1) {
              partitioned.set(true);
              world.pass(60);
            }
          };
      add(world.mails(slow).handleInTransaction(handler), "a");
      world.pass(1);
      world.mails().handleInTransaction(handler);
      world.pass(70);
      assertThat(world.store.find("receipt", "attempt 1")).isEmpty();
      assertThat(world.store.find("receipt", "attempt 2")).isPresent();
      assertThat(world.events).contains(new TaskEvent.LeaseLost("mail", "a"));
    });
  }
}
