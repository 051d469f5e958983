package dev.synod.patterns.task;

import static dev.synod.patterns.task.QueueWorld.add;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.task.QueueWorld.Mail;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Priorities, tenants, pauses and rate limits, as handlers experience them. */
class FairnessTest {
  private final QueueWorld world = new QueueWorld();

  private static String[] many(int count) {
    return IntStream.range(0, count).mapToObj(n -> "bulk " + n).toArray(String[]::new);
  }

  private TaskHandler<Mail> taking(Duration time) {
    return (mail, task) -> {
      world.record(mail, task);
      world.work(time);
    };
  }

  /** The fastest handler has a hundred tasks prefetched. */
  @ParameterizedTest
  @ValueSource(ints = {200, 5_000, 1_000_000})
  void aBacklogDelaysAnotherTenantOrAHigherPriorityByAFewRuns(int handlerMicros) {
    world.host.run(() -> {
      Duration run = Duration.ofNanos(handlerMicros * 1_000L);
      Tasks<Mail> mails = world.mails();
      add(mails.forTenant("large"), many(400));
      mails.handle(TaskOptions.DEFAULT.withConcurrency(1), taking(run));
      world.host.sleep(run.multipliedBy(100));
      int before = world.handled.size();

      add(mails.forTenant("small"), "other tenant");
      add(mails, "no tenant");
      add(mails.forTenant("large").withPriority(1), "urgent");
      world.host.sleep(run.multipliedBy(10));

      assertThat(world.handled.subList(before, before + 7))
          .contains("urgent", "other tenant", "no tenant");
    });
  }

  @Test
  void aPauseStopsAllProcessesIncludingLaterOnesUntilItIsResumed() {
    world.host.run(() -> {
      Tasks<Mail> mails = world.mails().handle(taking(Duration.ofSeconds(5)));
      TaskOperator operator = world.process().operator();
      add(mails, "running");
      world.pass(1);

      assertThat(operator.pause("mail", "ann: the provider is down")).isTrue();
      add(mails, "held");
      world.mails().handle(world::record);
      world.pass(600);

      assertThat(world.handled).containsExactly("running");
      assertThat(world.store.statistics("mail"))
          .extracting("backlog", "running")
          .containsExactly(1L, 0L);
      assertThat(operator.resume("mail")).isTrue();
      world.pass(1);
      assertThat(world.handled).containsExactly("running", "held");
    });
  }

  @Test
  void aPauseReturnsPrefetchedTasksWithoutCountingAnAttempt() {
    world.host.run(() -> {
      TaskQueues queues = world.process();
      add(world.mails(queues).handle(taking(Duration.ofMillis(1))), many(400));
      world.host.sleep(Duration.ofMillis(30));
      assertThat(world.store.statistics("mail").running()).isGreaterThan(40);

      queues.operator().pause("mail", "ann");
      int before = world.handled.size();
      world.pass(5);

      assertThat(world.handled).hasSizeLessThanOrEqualTo(before + 8);
      assertThat(world.task("bulk " + world.handled.size()).attempts()).isZero();
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 100})
  @Large
  void noPeriodHasMoreStartsInAllProcessesThanTheRateLimit(int perSecond) {
    world.host.run(() -> {
      List<Long> starts = new ArrayList<>();
      for (int process = 0; process < 3; process++) {
        world
            .mails()
            .withRateLimit(perSecond, Duration.ofSeconds(1))
            .handle((mail, task) -> starts.add(world.host.nanoTime()));
      }
      world.pass(60); // An idle queue saves no permits.

      add(world.mails(), many(4 * perSecond));
      world.host.sleep(Duration.ofMillis(4_300));

      assertThat(starts).hasSize(4 * perSecond);
      for (int index = perSecond; index < starts.size(); index++) {
        assertThat(starts.get(index) - starts.get(index - perSecond))
            .isGreaterThanOrEqualTo(Duration.ofSeconds(1).toNanos());
      }
    });
  }

  @Test
  void invalidPrioritiesTenantsLimitsAndPausesAreRejected() {
    world.host.run(() -> {
      TaskQueues queues = world.process();
      Tasks<Mail> mails = world.mails(queues);

      assertThatThrownBy(() -> mails.withPriority(101)).hasMessageContaining("-100 to 100");
      assertThatThrownBy(() -> mails.forTenant("")).hasMessageContaining("empty");
      assertThatThrownBy(() -> mails.forTenant("a\nb")).hasMessageContaining("control");
      assertThatThrownBy(() -> mails.forTenant("\u20ac".repeat(67))).hasMessageContaining("201");
      assertThatThrownBy(() -> mails.withRateLimit(0, Duration.ofSeconds(1)))
          .hasMessageContaining("from 1 task");
      assertThatThrownBy(() -> mails.withRateLimit(1, Duration.ZERO)).hasMessageContaining("1 ms");
      assertThatThrownBy(() -> queues.operator().pause("mail", " ")).hasMessageContaining("name");
    });
  }
}
