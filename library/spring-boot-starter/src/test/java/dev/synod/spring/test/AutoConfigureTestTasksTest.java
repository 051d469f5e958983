package dev.synod.spring.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.patterns.task.TestTasks;
import dev.synod.patterns.task.TestTasks.Attempt;
import dev.synod.patterns.task.TestTasks.Outcome;
import dev.synod.stores.h2.H2Tasks;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.test.context.MergedContextConfiguration;

/** The modules for each line of Spring Boot test the annotation with auto-configuration. */
class AutoConfigureTestTasksTest {

  record Mail(String text) {}

  @AutoConfigureTestTasks
  static class Annotated {}

  private static GenericApplicationContext testContext() {
    GenericApplicationContext context = new GenericApplicationContext();
    new TestTasksCustomizerFactory()
        .createContextCustomizer(Annotated.class, List.of())
        .customizeContext(context, new MergedContextConfiguration(null, null, null, null, null));
    return context;
  }

  private static TaskQueues queues() {
    return TaskQueues.over(new MemoryTaskStore(new JvmHost()));
  }

  @Test
  void theAnnotationHasNoEffectOutsideATest() {
    try (var context = new AnnotationConfigApplicationContext()) {
      context.register(Annotated.class);
      context.registerBean(TaskQueues.class, AutoConfigureTestTasksTest::queues);
      context.refresh();

      assertThat(context.getBeanNamesForType(TestTasks.class)).isEmpty();
      assertThat(context.getBean(TaskQueues.class).manualTime()).isEmpty();
    }
  }

  @Test
  void onlyTheClocksOfTheJdkAreReplaced() {
    InstantSource own = () -> Instant.EPOCH;
    try (var context = testContext()) {
      context.registerBean(TaskQueues.class, AutoConfigureTestTasksTest::queues);
      context.registerBean("fixed", InstantSource.class, () -> InstantSource.fixed(Instant.EPOCH));
      context.registerBean("own", InstantSource.class, () -> own);
      context.refresh();

      context.getBean(TestTasks.class).advance(Duration.ofDays(1));

      assertThat(context.getBean("fixed", InstantSource.class).instant())
          .isEqualTo("1970-01-02T00:00:00Z");
      assertThat(context.getBean("own")).isSameAs(own);
    }
  }

  @Test
  void aContextWithoutQueuesIsRejected() {
    assertThatThrownBy(testContext()::refresh)
        .hasStackTraceContaining("needs one TaskQueues bean, but the context has none");
  }

  @Test
  void queuesThatAlreadyHaveHandlersAreRejected() {
    try (TaskQueues running = queues()) {
      running.of("mail", Mail.class, (mail, task) -> {});
      GenericApplicationContext context = testContext();
      context.registerBean(TaskQueues.class, () -> running);

      assertThatThrownBy(context::refresh).hasStackTraceContaining("declares the queues [mail]");
    }
  }

  @Test
  void theExampleWithoutSpringRetriesAMail() throws Exception {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:without-spring");
    try (var connection = database.getConnection()) {
      H2Tasks.createSchema(database);
      try (TestTasks tasks = TestTasks.over(H2Tasks.over(database))) {
        Tasks<Mail> mails = tasks.queues().of("mail", Mail.class);
        mails.handle((mail, task) -> send(mail, task.attempt()));
        mails.in(connection).after(Duration.ofDays(1)).add("17", new Mail("Reminder"));

        List<Attempt> attempts = tasks.allowingFailures().advance(Duration.ofHours(25));

        assertThat(attempts).map(Attempt::outcome).endsWith(Outcome.FAILED, Outcome.SUCCEEDED);
      }
    }
  }

  private static void send(Mail mail, int attempt) throws IOException {
    if (attempt == 1) {
      throw new IOException("cannot send " + mail);
    }
  }
}
