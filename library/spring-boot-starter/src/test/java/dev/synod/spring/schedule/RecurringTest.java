package dev.synod.spring.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.schedule.Missed;
import dev.synod.patterns.schedule.Occurrence;
import dev.synod.patterns.schedule.ScheduleOperator;
import dev.synod.patterns.schedule.ScheduleStatus;
import dev.synod.patterns.task.Task;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.work.StrictMode;
import dev.synod.spring.Applications;
import dev.synod.spring.Await;
import dev.synod.spring.StartRefusedException;
import dev.synod.testing.Large;
import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import net.bytebuddy.ByteBuddy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.annotation.ReflectiveRuntimeHintsRegistrar;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

@Timeout(value = 2, unit = TimeUnit.MINUTES)
class RecurringTest {

  /** With this start and interval, one occurrence is due at the first startup, and none follows. */
  private static final String START = "2026-01-01T00:00:00Z";

  private static final String DECADE = "3650d";

  @Configuration(proxyBeanMethods = false)
  @EnableTransactionManagement
  static class Transactions {}

  record Calls(List<String> all) {}

  static class Jobs {
    private final Calls calls;
    private final JdbcTemplate database;

    Jobs(Calls calls, DataSource source) {
      this.calls = calls;
      this.database = new JdbcTemplate(source);
      database.execute("create table entry (attempt int)");
    }

    @Recurring(every = DECADE, startingAt = START)
    @Transactional
    void proxied(Task task, Instant time, Occurrence occurrence) {
      boolean active = TransactionSynchronizationManager.isActualTransactionActive();
      calls.all().add(task.id() + " " + time.equals(occurrence.scheduledAt()) + " " + active);
    }

    @Recurring(name = "book", every = "${book.every}", startingAt = START, inTransaction = true)
    void book(Task task, Connection connection) throws Exception {
      database.update("insert into entry values (?)", task.attempt());
      if (task.attempt() == 1) {
        throw new Exception("the first attempt fails");
      }
    }

    @Recurring(name = "${yearly.name}", cron = "@yearly", zone = "${zone}", missed = Missed.SKIP)
    void yearly() {}

    @Recurring(cron = "${off.cron:-}")
    void off() {}
  }

  @Test
  @Large
  void theMethodsOfALazyBeanRunThroughItsProxyAndAreRetried() {
    Calls calls = new Calls(new CopyOnWriteArrayList<>());
    Applications.withDatabase()
        .withConfiguration(
            AutoConfigurations.of(DataSourceTransactionManagerAutoConfiguration.class))
        .withInitializer(context ->
            context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
        .withUserConfiguration(Transactions.class)
        .withBean(Calls.class, () -> calls)
        .withBean(Jobs.class)
        .withPropertyValues(
            "book.every=" + DECADE,
            "yearly.name=new-year",
            "zone=Asia/Tokyo",
            "synod.tasks.queues.book.min-backoff=1ms")
        .run(application -> {
          Await.until(() -> !calls.all().isEmpty());
          assertThat(calls.all()).containsExactly("Jobs.proxied@" + START + " true true");

          JdbcTemplate database = new JdbcTemplate(application.getBean(DataSource.class));
          Await.until(() -> !database.queryForList("select * from entry").isEmpty());
          assertThat(database.queryForList("select * from entry", Integer.class))
              .containsExactly(2);

          assertThat(ScheduleOperator.over(application.getBean(TaskStore.class)).list())
              .map(RecurringTest::summary)
              .containsExactly(
                  "Jobs.proxied every PT87600H UTC LATEST",
                  "book every PT87600H UTC LATEST",
                  "new-year @yearly Asia/Tokyo SKIP");
        });
  }

  private static String summary(ScheduleStatus it) {
    return String.join(" ", it.name(), it.definition(), it.zone(), it.missed().name());
  }

  static class Valid {
    @Recurring(cron = "@daily")
    void run() {}
  }

  @Test
  @Large
  void anInstanceWithoutWorkersStoresNoSchedule() {
    Applications.withDatabase()
        .withBean(Valid.class)
        .withPropertyValues("synod.tasks.workers-enabled=false")
        .run(application -> {
          assertThat(application.getBean(TaskQueues.class).declared()).contains("Valid.run");
          assertThat(application.getBean(TaskStore.class).schedules().read().entries()).isEmpty();
        });
  }

  @Test
  @Large
  void aDatabaseWithoutTheUpgradeFailsTheStartup() {
    String url = Applications.newDatabase();
    Applications.withDatabase()
        .withBean(Valid.class)
        .withPropertyValues("spring.datasource.url=" + url, "synod.tasks.workers-enabled=false")
        .run(application ->
            new JdbcTemplate(application.getBean(DataSource.class))
                .execute(
                    "drop index synod_task_by_slot; alter table synod_task drop column lane, slot;"
                        + " drop table synod_task_schedule, synod_task_control"));

    Applications.withDatabase()
        .withBean(Valid.class)
        .withPropertyValues("spring.datasource.url=" + url, "synod.store.create-schema=false")
        .run(application ->
            assertThat(application)
                .getFailure()
                .hasStackTraceContaining("Recurring tasks cannot run"));
  }

  static class Neither {
    @Recurring
    void run() {}
  }

  static class Never {
    @Recurring(cron = "0 0 0 31 4 *")
    void run() {}
  }

  static class UnknownZone {
    @Recurring(cron = "@daily", zone = "Europe/Atlantis")
    void run() {}
  }

  static class ZonedInterval {
    @Recurring(every = "1d", zone = "Europe/Berlin")
    void run() {}
  }

  static class Backward {
    @Recurring(every = "1d", startingAt = START, endingAt = "2025-01-01T00:00:00Z")
    void run() {}
  }

  @Test
  @Large
  void anEndBeforeTheStartFailsTheStartup() {
    Applications.withDatabase()
        .withBean(Backward.class)
        .run(application ->
            assertThat(application).getFailure().hasMessageContaining("its end at 2025"));
  }

  static class Hidden implements Runnable {
    @Override
    @Recurring(every = "1h")
    public void run() {}
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aLazyBeanWhoseDeclaredTypeHidesTheAnnotationIsReported(CapturedOutput output) {
    createHiddenAfterStartup();

    assertThat(output).contains("RecurringTest$Hidden has no effect", "java.lang.Runnable");

    Scope strict = StrictMode.enable();
    try (strict) {
      assertThatThrownBy(RecurringTest::createHiddenAfterStartup)
          .hasMessageContaining("has no effect");
    }
  }

  private static void createHiddenAfterStartup() {
    DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
    beans.registerBeanDefinition("job", new RootBeanDefinition(Runnable.class, Hidden::new));
    RecurringBeans recurring = new RecurringBeans(beans);
    beans.addBeanPostProcessor(recurring);
    recurring.afterSingletonsInstantiated();
    beans.getBean("job");
  }

  /** Many applications begin as a copy of Spring's PetClinic, and keep its package. */
  @Test
  @Large
  void aBeanInAPackageOfSpringIsExamined() {
    Class<?> type =
        new ByteBuddy()
            .subclass(Object.class)
            .name("org.springframework.samples.Job")
            .implement(Job.class)
            .make()
            .load(getClass().getClassLoader())
            .getLoaded();

    assertThat(failureOf(type)).contains("org.springframework.samples.Job.work", "exactly one of");
  }

  public interface Job {
    @Recurring
    default void work() {}
  }

  static class Future {
    @Recurring(every = "1h")
    CompletableFuture<Void> run() {
      return new CompletableFuture<>();
    }
  }

  static class Asynchronous {
    @Async
    @Recurring(every = "1h")
    void run() {}
  }

  static class Static {
    @Recurring(every = "1h")
    static void run() {}
  }

  static class Twice {
    @Scheduled(cron = "@daily")
    @Recurring(every = "1h")
    void run() {}
  }

  static class Parameter {
    @Recurring(every = "1h")
    void run(Connection connection) {}
  }

  private static String failureOf(DefaultListableBeanFactory beans) {
    try {
      new RecurringBeans(beans).afterSingletonsInstantiated();
      return "none";
    } catch (StartRefusedException refused) {
      return refused.getMessage();
    }
  }

  private static String failureOf(Class<?> type, String scope) {
    DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
    RootBeanDefinition definition = new RootBeanDefinition(type);
    definition.setScope(scope);
    beans.registerBeanDefinition("job", definition);
    return failureOf(beans);
  }

  private static String failureOf(Class<?> type) {
    return failureOf(type, "singleton");
  }

  @Test
  void aMethodThatCannotWorkFailsTheStartup() {
    assertThat(failureOf(Neither.class)).contains("Neither.run of bean 'job'", "exactly one of");
    assertThat(failureOf(Never.class)).contains("never matches");
    assertThat(failureOf(UnknownZone.class)).contains("Europe/Atlantis");
    assertThat(failureOf(ZonedInterval.class)).contains("no time zone");
    assertThat(failureOf(Future.class)).contains("must return void");
    assertThat(failureOf(Asynchronous.class)).contains("@Async");
    assertThat(failureOf(Static.class)).contains("static");
    assertThat(failureOf(Twice.class)).contains("@Scheduled");
    assertThat(failureOf(Parameter.class)).contains("the type Connection");
    assertThat(failureOf(Valid.class, "prototype")).contains("singleton");
  }

  @Test
  @Large
  void twoMethodsWithOneNameFailTheStartup() {
    Applications.withDatabase()
        .withBean("first", Valid.class)
        .withBean("second", Valid.class)
        .run(application ->
            assertThat(application)
                .getFailure()
                .hasMessageContainingAll("'first'", "'second'", "'Valid.run' is already used"));
  }

  @Test
  void aNativeImageCanCallWhatIsCalledReflectively() throws Exception {
    RuntimeHints hints = new RuntimeHints();
    new ReflectiveRuntimeHintsRegistrar().registerRuntimeHints(hints, Valid.class);
    new ScheduleHints().registerHints(hints, null);

    assertThat(
            List.of(
                Valid.class.getDeclaredMethod("run"),
                Occurrence.class.getMethod("scheduledAt"),
                CronExpression.class.getMethod("parse", String.class)))
        .allMatch(
            method -> RuntimeHintsPredicates.reflection().onMethodInvocation(method).test(hints));
  }
}
