package dev.synod.patterns.task;

import static dev.synod.patterns.task.QueueWorld.add;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.QueueWorld.Mail;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Adding and canceling tasks. */
class TasksTest {
  private final QueueWorld world = new QueueWorld();

  @Test
  void aTaskRunsOnlyIfItsTransactionCommits() {
    world.host.run(() -> {
      Tasks<Mail> mails = world.mails().handle(world::record);
      Connection transaction = world.store.connect();
      add(mails.in(transaction), "rolled back");
      transaction.rollback();
      add(mails.in(transaction), "committed");
      world.pass(5);
      assertThat(world.handled).isEmpty();
      transaction.commit();
      world.host.sleep(Duration.ofMillis(1));
      assertThat(world.handled).containsExactly("committed");
    });
  }

  @Test
  void anIdCountsOnceUntilItsRetentionExpires() {
    world.host.run(() -> {
      TaskOptions options = TaskOptions.DEFAULT.withRetention(Duration.ofSeconds(20));
      Tasks<Mail> mails = world.mails().handle(options, world::record);
      assertThat(mails.add("a", new Mail("first"))).isTrue();
      world.pass(15);
      assertThat(mails.add("a", new Mail("second"))).isFalse();
      world.pass(30);
      assertThat(mails.add("a", new Mail("third"))).isTrue();
      world.pass(1);
      assertThat(world.handled).containsExactly("first", "third");
    });
  }

  @Test
  void addAllCountsTheNewTasksAndKeepsTheirOrder() {
    world.host.run(() -> {
      Tasks<Mail> mails = world.mails().inOrderOf("ann");
      add(mails, "b");
      var batch = new LinkedHashMap<String, Mail>();
      List.of("c", "b", "a").forEach(id -> batch.put(id, new Mail(id)));
      assertThat(mails.addAll(batch)).isEqualTo(2);
      mails.handle(world::record);
      world.pass(1);
      assertThat(world.handled).containsExactly("b", "c", "a");
    });
  }

  @Test
  void aDelayedTaskRunsWhenItIsDueAndHoldsBackOnlyItsKey() {
    world.host.run(() -> {
      Tasks<Mail> mails = world.mails().handle(world::record);
      add(mails.inOrderOf("ann").after(Duration.ofMillis(10_300)), "delayed");
      add(mails.inOrderOf("ann"), "behind");
      add(mails.inOrderOf("bob"), "other");
      world.host.sleep(Duration.ofMillis(10_299));
      assertThat(world.handled).containsExactly("other");
      world.host.sleep(Duration.ofMillis(2));
      assertThat(world.handled).containsExactly("other", "delayed", "behind");
    });
  }

  @Test
  void aCanceledTaskNeverRunsAndFreesItsKey() {
    world.host.run(() -> {
      Tasks<Mail> mails = world.mails().inOrderOf("ann").handle(world::record);
      add(mails.after(Duration.ofSeconds(10)), "reminder");
      add(mails, "next");
      assertThat(mails.cancel("reminder")).isTrue();
      world.pass(20);
      assertThat(world.handled).containsExactly("next");
      assertThat(mails.cancel("next")).isFalse();
      assertThat(mails.cancel("unknown")).isFalse();
    });
  }

  @Test
  void addingTheIdOfACanceledTaskIsReportedAndDoesNotReviveIt() {
    world.host.run(() -> {
      Connection transaction = world.store.connect();
      Tasks<Mail> mails = world.mails().in(transaction);
      add(mails, "reminder", "reminder");
      transaction.commit();
      assertThat(world.events).isEmpty();

      mails.cancel("reminder");
      assertThat(mails.add("reminder", new Mail("later"))).isFalse();
      transaction.commit();
      assertThat(world.events).containsExactly(new TaskEvent.CanceledIdReused("mail", "reminder"));
      assertThat(world.events.getFirst().message()).contains("use a new ID");
      mails.handle(world::record);
      world.pass(5);
      assertThat(world.handled).isEmpty();
    });
  }

  @Test
  void onlyAFewDuplicatesAreLookedUpAndNoneInTheQueueOfASaga() {
    world.host.run(() -> {
      List<String> calls = new ArrayList<>();
      TaskQueues queues =
          world.process((method, request) -> {
            calls.add(method);
            return request.call();
          });
      Tasks<Mail> saga = queues.of("saga/order", Mail.class).in(world.store.connect());
      add(saga, "timer");
      saga.cancel("timer");
      add(saga, "timer");
      var batch = new LinkedHashMap<String, Mail>();
      for (int number = 0; number < 50; number++) {
        batch.put("mail-" + number, new Mail("hello"));
      }
      world.mails(queues).addAll(batch);
      assertThat(calls).doesNotContain("find");

      world.mails(queues).addAll(batch);
      assertThat(calls).filteredOn("find"::equals).hasSize(10);
      assertThat(world.events).isEmpty();
    });
  }

  @Test
  void withoutAFrameworkTheCallerMustPassItsConnection() {
    world.host.run(() -> {
      Tasks<Mail> mails = world.process().of("mail", Mail.class);
      assertThatThrownBy(() -> add(mails, "a"))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("tasks.in(connection)");
    });
  }

  @Test
  void invalidInputIsRejectedBeforeItReachesTheStore() {
    world.host.run(() -> {
      Tasks<Mail> mails = world.mails();
      assertThatThrownBy(() -> mails.add("a", new Mail("x".repeat(1_000_001))))
          .hasMessageContaining("expected at most 1000000");
      assertThatThrownBy(() -> add(mails, "")).hasMessageContaining("has 0 bytes");
      assertThatThrownBy(() -> add(mails, "é".repeat(301))).hasMessageContaining("602 bytes");
      assertThatThrownBy(() -> add(mails, "a\0")).hasMessageContaining("control character");
      assertThatThrownBy(() -> mails.inOrderOf("\ud800")).hasMessageContaining("surrogate");
      assertThatThrownBy(() -> add(mails.after(Duration.ofSeconds(-1)), "a"))
          .hasMessageContaining("the delay is PT-1S");
      assertThatThrownBy(() -> world.process().of("a b", Mail.class))
          .hasMessageContaining("invalid queue name");
      assertThatThrownBy(() -> TaskOptions.DEFAULT.withConcurrency(0))
          .hasMessage("concurrency must be from 1 to 10000, but was 0");
      assertThat(world.store.queues()).isEmpty();
    });
  }

  @Test
  void aQueueHasOneHandlerPerProcess() {
    world.host.run(() -> {
      Tasks<Mail> mails = world.mails().handle(world::record);
      assertThatThrownBy(() -> mails.handle(world::record))
          .hasMessageContaining("already has a handler");
    });
  }

  private TaskQueues failingLookups() {
    return world.process((method, request) -> {
      if (method.equals("find")) {
        throw new StoreException("down", true, null);
      }
      return request.call();
    });
  }

  @Test
  void aFailedLookupOfADuplicateDoesNotHideTasksThatHaveCommitted() {
    world.host.run(() -> {
      Tasks<Mail> mails = world.mails(failingLookups());
      add(mails, "old");
      var batch = new LinkedHashMap<String, Mail>();
      batch.put("old", new Mail("old"));
      batch.put("new", new Mail("new"));
      assertThat(mails.addAll(batch)).isEqualTo(1);
      assertThat(world.task("new").state()).isEqualTo(TaskState.WAITING);
    });
  }

  @Test
  void aFailedLookupOfADuplicateFailsAnOpenTransaction() {
    world.host.run(() -> {
      Tasks<Mail> mails = world.mails(failingLookups()).in(world.store.connect());
      add(mails, "old");
      assertThatThrownBy(() -> add(mails, "old")).isInstanceOf(StoreException.class);
    });
  }
}
