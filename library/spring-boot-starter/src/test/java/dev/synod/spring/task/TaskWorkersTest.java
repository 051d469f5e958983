package dev.synod.spring.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.spring.Applications;
import dev.synod.spring.Await;
import dev.synod.testing.Large;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** When the workers start and stop. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Large
class TaskWorkersTest {

  record Note(String text) {}

  private static final Note NOTE = new Note("hello");

  private final CompletableFuture<Thread> running = new CompletableFuture<>();
  private final CountDownLatch release = new CountDownLatch(1);
  private final String url = Applications.newDatabase();

  /** Registers a handler that waits for the test. */
  static final class Handler {

    final Tasks<Note> notes;

    Handler(TaskQueues queues, TaskWorkersTest test) {
      notes =
          queues.of(
              "notes",
              Note.class,
              (note, task) -> {
                test.running.complete(Thread.currentThread());
                test.release.await();
              });
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Unreferenced {

    @Bean
    String byFactoryMethod(TaskQueues queues) {
      return queues.of("other", Note.class, (note, task) -> {}).name();
    }
  }

  private ApplicationContextRunner application() {
    return Applications.withDatabase()
        .withPropertyValues("spring.datasource.url=" + url)
        .withBean(TaskWorkersTest.class, () -> this)
        .withBean(Handler.class);
  }

  private static Tasks<Note> notes(ApplicationContext application) {
    return application.getBean(Handler.class).notes;
  }

  private static Set<Thread> threads(String name) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals(name))
        .collect(Collectors.toSet());
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aRateLimitLogsItsSpacingAndFailsTheStartupOnlyIfTheTableLacksTheUpgrade(CapturedOutput log) {
    ApplicationContextRunner limited =
        application().withPropertyValues("synod.tasks.queues.notes.rate-limit=1000/1d");
    limited.run(application -> {
      assertThat(log).contains("Queue 'notes' starts one task every 86.4 s", "SharedRateLimit");
      application.getBean(TaskWorkers.class).stop();
      new JdbcTemplate(application.getBean(DataSource.class))
          .execute("drop index synod_task_by_slot");
    });

    limited
        .withPropertyValues("synod.store.create-schema=false")
        .run(application ->
            assertThat(application)
                .getFailure()
                .hasStackTraceContaining("A queue with a rate limit cannot run")
                .hasStackTraceContaining("afterMigrate__synod_tasks_dispatch.sql"));
  }

  @Test
  void aShutdownWaitsForARunningHandlerAndRecordsItsCompletion() {
    application()
        .run(application -> {
          TaskWorkers workers = application.getBean(TaskWorkers.class);
          notes(application).add("1", NOTE);
          running.get();

          Thread closing = Thread.ofPlatform().start(application::close);
          Await.until(() -> !workers.isRunning());
          assertThat(closing.isAlive()).isTrue();
          release.countDown();
          closing.join();
        });

    application()
        .withPropertyValues("synod.tasks.workers-enabled=false")
        .run(application ->
            assertThat(notes(application).find("1").orElseThrow().state())
                .isEqualTo(TaskState.COMPLETED));
  }

  @Test
  void aHandlerThatExceedsTheShutdownTimeoutIsInterruptedAndRunsAfterARestart() {
    application()
        .withPropertyValues("spring.lifecycle.timeout-per-shutdown-phase=20ms")
        .run(application -> {
          notes(application).add("1", NOTE);
          running.get();

          application.stop();
          assertThat(notes(application).find("1").orElseThrow().state())
              .isEqualTo(TaskState.WAITING);

          release.countDown();
          application.start();
          assertThat(Await.finished(notes(application), "1").attempts()).isOne();
        });
  }

  @Test
  void handlersKeepTheProcessAliveUntilTheContextCloses() {
    Set<Thread> before = threads("synod-tasks");
    application()
        .run(application -> {
          List<Thread> own =
              threads("synod-tasks").stream().filter(each -> !before.contains(each)).toList();
          assertThat(own).singleElement().matches(thread -> !thread.isDaemon());

          application.close();
          own.getFirst().join();
        });
  }

  @Test
  void handlersThatRegisterAfterTheStartupKeepTheProcessAliveToo() {
    Set<Thread> before = threads("synod-tasks");
    Applications.withDatabase()
        .withPropertyValues("spring.datasource.url=" + url)
        .run(application -> {
          assertThat(before).containsAll(threads("synod-tasks"));
          TaskQueues queues = application.getBean(TaskQueues.class);
          queues.of("first", Note.class, (note, task) -> {});
          queues.of("second", Note.class, (note, task) -> {});
          List<Thread> own =
              threads("synod-tasks").stream().filter(each -> !before.contains(each)).toList();
          assertThat(own).singleElement().matches(thread -> !thread.isDaemon());

          application.close();
          own.getFirst().join();
        });
  }

  @Test
  void aProducerAddsTasksAndStartsNoThreads() {
    Set<Thread> before = threads("tasks notes");
    application()
        .withPropertyValues("synod.tasks.workers-enabled=false")
        .run(application -> {
          assertThat(notes(application).add("1", NOTE)).isTrue();
          assertThat(before).containsAll(threads("tasks notes"));
        });
    release.countDown();
    application()
        .run(application -> {
          assertThat(Await.finished(notes(application), "1").attempts()).isOne();
          assertThat(threads("tasks notes")).anyMatch(thread -> !before.contains(thread));
        });
  }

  @Test
  void handlersRunWithTheApplicationsClassLoader() throws Exception {
    try (URLClassLoader loader = new URLClassLoader(new URL[0], getClass().getClassLoader())) {
      application()
          .withClassLoader(loader)
          .run(application -> {
            notes(application).add("1", NOTE);
            assertThat(running.get().getContextClassLoader()).isSameAs(loader);
            release.countDown();
          });
    }
  }

  @Test
  void lazyInitializationDoesNotSkipHandlers() {
    application()
        .withUserConfiguration(Unreferenced.class)
        .withInitializer(context ->
            context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
        .run(application -> {
          assertThat(application.getBean(TaskQueues.class).handled())
              .containsExactly("notes", "other");
          assertThat(
                  new JdbcTemplate(new DriverManagerDataSource(url, "sa", ""))
                      .queryForList("select * from synod_task"))
              .isEmpty();
        });
  }

  @Test
  void aHandlerCanBeRegisteredAfterTheStartup() {
    Applications.withDatabase()
        .run(application -> {
          Tasks<Note> late =
              application.getBean(TaskQueues.class).of("late", Note.class, (note, task) -> {});
          late.add("1", NOTE);
          assertThat(Await.finished(late, "1").state()).isEqualTo(TaskState.COMPLETED);
        });
  }
}
