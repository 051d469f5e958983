package dev.synod.spring.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.Applications;
import dev.synod.spring.StartRefusedException;
import dev.synod.testing.Large;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;

@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OnOneInstanceTest {

  /** What all instances have done. */
  static final class Ledger {
    private final AtomicInteger reports = new AtomicInteger();
    private final AtomicInteger interrupts = new AtomicInteger();
    private final CountDownLatch began = new CountDownLatch(1);
    private final CountDownLatch mayEnd = new CountDownLatch(1);
  }

  static class Office {
    private final Ledger ledger;

    Office(Ledger ledger) {
      this.ledger = ledger;
    }

    @Scheduled(cron = "0 0 0 1 1 *")
    @OnOneInstance
    void report() {
      ledger.reports.incrementAndGet();
    }

    @OnOneInstance
    void slowReport() throws InterruptedException {
      ledger.began.countDown();
      ledger.mayEnd.await();
      ledger.reports.incrementAndGet();
    }

    @OnOneInstance(atMostFor = "${longest:10ms}")
    void endlessReport() {
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException overTime) {
        ledger.interrupts.incrementAndGet();
      }
    }
  }

  static class Nightly {
    private final AtomicInteger runs = new AtomicInteger();

    @Scheduled(cron = "#{@nightly}", zone = "${zone:UTC}")
    @OnOneInstance
    void run() {
      runs.incrementAndGet();
    }

    int runs() {
      return runs.get();
    }
  }

  static class Broken {
    @OnOneInstance
    int count() {
      return 1;
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableScheduling
  static class Scheduling {}

  private static ApplicationContextRunner instances(Ledger ledger) {
    return Applications.withDatabase()
        .withUserConfiguration(Scheduling.class)
        .withBean(Office.class, () -> new Office(ledger));
  }

  /** What the scheduler would do at midnight. */
  private static void midnight(ApplicationContext instance) {
    instance
        .getBeansOfType(ScheduledTaskHolder.class)
        .values()
        .forEach(holder ->
            holder.getScheduledTasks().forEach(task -> task.getTask().getRunnable().run()));
  }

  @Test
  @Large
  void ofTwoInstancesOneRunsAScheduledJob() {
    Ledger ledger = new Ledger();
    ApplicationContextRunner instances = instances(ledger);
    instances.run(first ->
        instances.run(second -> {
          midnight(first);
          midnight(second);
          midnight(first);
        }));
    assertThat(ledger.reports).hasValue(1);
  }

  @Test
  @Large
  void aScheduleMayBeAnExpression() {
    Applications.withDatabase()
        .withUserConfiguration(Scheduling.class)
        .withBean("nightly", String.class, () -> "0 0 2 * * *")
        .withBean(Nightly.class)
        .run(application -> {
          midnight(application);
          midnight(application);
          assertThat(application.getBean(Nightly.class).runs()).isEqualTo(1);
        });
  }

  @Test
  @Large
  void whileOneIsAtWorkNoOtherBegins() {
    Ledger ledger = new Ledger();
    ApplicationContextRunner instances = instances(ledger);
    instances.run(first ->
        instances.run(second -> {
          Office office = first.getBean(Office.class);
          CompletableFuture<Void> work =
              CompletableFuture.runAsync(() -> {
                try {
                  office.slowReport();
                } catch (InterruptedException unexpected) {
                  throw new IllegalStateException(unexpected);
                }
              });
          ledger.began.await();
          second.getBean(Office.class).slowReport(); // which would wait forever if it ran
          ledger.mayEnd.countDown();
          work.join();
        }));
    assertThat(ledger.reports).hasValue(1);
  }

  @Test
  @Large
  void aJobThatTakesTooLongIsInterruptedAndAnotherMayBegin() {
    Ledger ledger = new Ledger();
    ApplicationContextRunner instances = instances(ledger);
    instances.run(first ->
        instances.run(second -> {
          first.getBean(Office.class).endlessReport();
          assertThat(ledger.interrupts).hasValue(1);
          while (ledger.interrupts.get() < 2) { // its lock may be free a moment later
            second.getBean(Office.class).endlessReport();
          }
        }));
  }

  @Test
  void aMethodThatReturnsSomethingIsRefusedAtTheStart() {
    Applications.withDatabase()
        .withBean(Broken.class)
        .run(application ->
            assertThat(application)
                .getFailure()
                .rootCause()
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("Broken.count()"));
  }
}
