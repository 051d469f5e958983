package dev.synod.boot;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.advisor.Advisor;
import dev.synod.deployment.GeneratedDesign;
import dev.synod.deployment.template.BuildFile;
import dev.synod.design.architecture.Implementation;
import dev.synod.design.architecture.WorkQueue;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.call.CallRefusedException;
import dev.synod.patterns.task.TaskHandler;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.spring.call.CallPolicies;
import dev.synod.testing.Integration;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/**
 * Runs two instances of a service on PostgreSQL, with its generated settings and classes. Each
 * requirement has a twin without it, which is the control.
 */
@Integration
@Timeout(120)
class TwoInstancesTest {

  private static final String SYSTEM =
      """
      system: post
      regions: [eu-central-1]
      engines: {have: [PostgreSQL]}
      dataClasses: [{id: letters, ops: [{id: add, kind: insert}]}]
      services:
        - id: office
          endpoints:
            - id: accept
              rate: 1
              calls: [letters.add, {to: office.fair, async: true}, {to: office.unfair, async: true}]
            - {id: notify, rate: 0.0001, calls: [limited.send, unlimited.send]}
            - {id: fair, fairBy: tenant}
            - {id: unfair}
            - {id: single, every: 1s, calls: [letters.add]}
            - {id: overlapping, every: 1s, order: none, calls: [letters.add]}
        - id: limited
          external: true
          rateLimit: 0.002
          endpoints: [{id: send, latencyMs: {p50: 5s, p99: 10s}}]
        - {id: unlimited, external: true, endpoints: [{id: send, latencyMs: {p50: 5s, p99: 10s}}]}
      """;

  private static final int PATIENCE_SECONDS = 60;

  @TempDir static Path build;

  private static GeneratedDesign generated;
  private static URLClassLoader classes;
  private static final List<ConfigurableApplicationContext> INSTANCES = new ArrayList<>();
  private static final Gate SINGLE = new Gate();
  private static final Gate OVERLAPPING = new Gate();

  /** Holds each task that starts, until the test lets it finish. */
  private static final class Gate {
    final List<String> tasks = new CopyOnWriteArrayList<>();
    final Semaphore started = new Semaphore(0);
    final Semaphore finishing = new Semaphore(0);

    void run(String task) {
      tasks.add(task);
      started.release();
      finishing.acquireUninterruptibly();
    }

    void awaitStarts(int count) throws InterruptedException {
      assertThat(started.tryAcquire(count, PATIENCE_SECONDS, SECONDS)).as("%s", tasks).isTrue();
    }

    void open() {
      finishing.release(1_000_000);
    }
  }

  @EnableAutoConfiguration(
      excludeName = {
        "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration",
        "org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration"
      })
  static class Office {}

  @BeforeAll
  static void start() throws Exception {
    Requirements requirements =
        RequirementsReader.read(
            "r.yaml", SYSTEM.getBytes(StandardCharsets.UTF_8), name -> new byte[0]);
    generated = GeneratedDesign.of(Advisor.advise(requirements, "test"), requirements, null);
    List<String> javac = new ArrayList<>(List.of("-proc:none", "-d", build.toString()));
    for (BuildFile file : generated.files()) {
      Path path = build.resolve(file.path());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.text());
      if (file.path().matches("services/office/.*java")) {
        javac.add(path.toString());
      }
    }
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, javac.toArray(String[]::new)))
        .isZero();
    classes =
        new URLClassLoader(
            new URL[] {build.toUri().toURL()}, TwoInstancesTest.class.getClassLoader());
    String url = PostgresServer.unforced().newDatabase().url();
    INSTANCES.add(instance(url));
    INSTANCES.add(instance(url));
  }

  /** Only the database, which does not flush its commits, differs from the generated file. */
  private static ConfigurableApplicationContext instance(String url) throws Exception {
    Object single = job("single", SINGLE);
    Object overlapping = job("overlapping", OVERLAPPING);
    return new SpringApplicationBuilder(Office.class)
        .web(WebApplicationType.NONE)
        .profiles("dev")
        .initializers((GenericApplicationContext context) -> {
          register(context, single.getClass(), single);
          register(context, overlapping.getClass(), overlapping);
        })
        .run(
            "--spring.config.location=" + build.resolve("services/office/application.yaml").toUri(),
            "--spring.datasource.url=" + url,
            "--spring.datasource.username=postgres",
            "--synod.durability.accept-data-loss=true",
            "--spring.data.jpa.repositories.enabled=false");
  }

  private static <T> void register(GenericApplicationContext context, Class<T> type, Object bean) {
    context.registerBean(type, () -> type.cast(bean));
  }

  @AfterAll
  static void stop() throws Exception {
    SINGLE.open();
    OVERLAPPING.open();
    INSTANCES.forEach(ConfigurableApplicationContext::close);
    classes.close();
  }

  private static WorkQueue queue(String endpoint) {
    return generated.design().services().getFirst().endpoints().stream()
        .filter(each -> each.id().equals(endpoint))
        .flatMap(each -> Stream.ofNullable(each.queue()))
        .findFirst()
        .orElseThrow();
  }

  private static Class<?> type(String endpoint) throws ClassNotFoundException {
    String name = "\"" + queue(endpoint).name() + "\"";
    BuildFile source =
        generated.files().stream()
            .filter(
                file -> file.path().matches("services/office/.*java") && file.text().contains(name))
            .findFirst()
            .orElseThrow();
    return classes.loadClass(source.path().replaceAll(".*/(.*)\\.java", "post.$1"));
  }

  private static Object job(String endpoint, Gate gate) throws ReflectiveOperationException {
    return type(endpoint)
        .getConstructor(Runnable.class)
        .newInstance((Runnable) () -> gate.run(endpoint));
  }

  @Test
  void bothInstancesTogetherKeepToTheLimitOfAProvider() {
    // A limit of its own would give each instance one call.
    assertThat(sentOfTenCalls("limited")).isEqualTo(1);
    assertThat(sentOfTenCalls("unlimited")).isEqualTo(10);
  }

  private static int sentOfTenCalls(String provider) {
    AtomicInteger sent = new AtomicInteger();
    for (int call = 0; call < 10; call++) {
      try {
        INSTANCES
            .get(call % 2)
            .getBean(CallPolicies.class)
            .to(provider, "send")
            .once(sent::incrementAndGet);
      } catch (CallRefusedException refused) {
        assertThat(refused).hasMessageContaining("rate limit of limited is reached");
      }
    }
    return sent.get();
  }

  @Test
  void aSmallTenantDoesNotWaitForTheBacklogOfALargeOne() throws Exception {
    assertThat(firstThreeRounds("fair")).contains("small");
    assertThat(firstThreeRounds("unfair")).containsOnly("large");
  }

  /** Returns the tenants of the first three tasks of each worker thread. */
  private static List<String> firstThreeRounds(String endpoint) throws Exception {
    Class<?> type = type(endpoint);
    List<Object> queues = new ArrayList<>();
    for (ConfigurableApplicationContext each : INSTANCES) {
      queues.add(type.getConstructor(TaskQueues.class).newInstance(each.getBean(TaskQueues.class)));
    }
    int threads = 2 * queue(endpoint).concurrency();
    for (int task = 0; task < 20 * threads; task++) {
      add(queues.getFirst(), "large", task);
    }
    add(queues.getFirst(), "small", 0);

    Gate gate = new Gate();
    TaskHandler<Object> handler = (payload, task) -> gate.run(task.id().split("/", -1)[0]);
    try {
      for (Object queue : queues) {
        type.getMethod("handle", TaskHandler.class).invoke(queue, handler);
      }
      gate.finishing.release(2 * threads);
      gate.awaitStarts(3 * threads);
      return List.copyOf(gate.tasks);
    } finally {
      gate.open();
    }
  }

  /** The method has a parameter for the tenant only if the queue is fair. */
  private static void add(Object queue, String tenant, int number) throws Exception {
    Method add =
        Stream.of(queue.getClass().getMethods())
            .filter(each -> each.getName().equals("add"))
            .findFirst()
            .orElseThrow();
    Object payload =
        queue.getClass().getClasses()[0].getConstructor(String.class).newInstance("text");
    String id = tenant + "/" + number;
    add.invoke(
        queue,
        add.getParameterCount() == 3
            ? new Object[] {id, tenant, payload}
            : new Object[] {id, payload});
  }

  @Test
  void aJobDoesNotStartWhileItRunsOnAnyInstance() throws InterruptedException {
    SINGLE.awaitStarts(1);
    // None of these has finished, so they run at the same time.
    OVERLAPPING.awaitStarts(2);
    // Further occurrences of the control show that the first job has been due again.
    OVERLAPPING.started.drainPermits();
    OVERLAPPING.finishing.release(2);
    OVERLAPPING.awaitStarts(2);

    assertThat(SINGLE.tasks).hasSize(1);
    SINGLE.finishing.release();
    SINGLE.awaitStarts(1);
  }

  @Test
  void theDesignNamesTheLinesThatImplementEachRequirement() {
    assertThat(generated.design().implementation())
        .filteredOn(each -> each.by() == Implementation.By.FILES)
        .map(each -> each.id() + "." + each.requirement())
        .contains(
            "limited.rateLimit",
            "office.fair.queue",
            "office.fair.fairBy",
            "office.single.every",
            "office.single.order")
        .doesNotContain("unlimited.rateLimit", "office.unfair.fairBy", "office.overlapping.order");
  }
}
