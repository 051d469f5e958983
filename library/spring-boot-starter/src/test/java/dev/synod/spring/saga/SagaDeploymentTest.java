package dev.synod.spring.saga;

import static dev.synod.spring.Tracing.traceId;
import static dev.synod.spring.Tracing.tracer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.Compensation;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.StepAction;
import dev.synod.patterns.store.Capabilities;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.Capabilities.Replication;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.spring.Applications;
import dev.synod.spring.StartRefusedException;
import dev.synod.stores.h2.H2Store;
import dev.synod.testing.Large;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.context.support.GenericApplicationContext;

/** Sagas across a shutdown and a takeover. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Large
class SagaDeploymentTest {

  record Order(String item) {}

  private static Saga<Order> saga(StepAction<Order> action, Compensation<Order> compensation) {
    return Saga.of("checkout", Order.class).step("reserve", action, compensation);
  }

  private static ApplicationContextRunner with(ApplicationContextRunner runner, Saga<Order> saga) {
    return runner.withInitializer(context ->
        ((GenericApplicationContext) context)
            .registerBean(
                Sagas.class,
                () ->
                    new Sagas<>(
                        context.getBean(Leases.class),
                        context.getBean(SagaOptions.class),
                        saga,
                        List.of())));
  }

  private static FutureTask<SagaOutcome<Order>> inBackground(ApplicationContext application) {
    @SuppressWarnings("unchecked") // It is the only bean of this type.
    Sagas<Order> sagas = application.getBean(Sagas.class);
    FutureTask<SagaOutcome<Order>> run = new FutureTask<>(() -> sagas.run("17", new Order("hat")));
    Thread.startVirtualThread(run);
    return run;
  }

  @Test
  void aShutdownWaitsForARunningSaga() throws Exception {
    CountDownLatch began = new CountDownLatch(1);
    AtomicReference<GracefulShutdown> shutdown = new AtomicReference<>();
    AtomicReference<FutureTask<SagaOutcome<Order>>> run = new AtomicReference<>();
    Thread closing = Thread.currentThread();
    Saga<Order> saga =
        saga(
            (order, key) -> {
              began.countDown();
              // The step ends only when the shutdown waits for it, or has gone on without it.
              while (shutdown.get().isRunning() || closing.getState() == Thread.State.RUNNABLE) {
                Thread.yield();
              }
              return order;
            },
            (order, key) -> {});

    with(Applications.withDatabase(), saga)
        .run(application -> {
          shutdown.set(application.getBean(GracefulShutdown.class));
          run.set(inBackground(application));
          began.await();
        });

    assertThat(run.get().get()).isInstanceOf(SagaOutcome.Completed.class);
  }

  @Test
  void aShutdownGivesUpAfterTheGracePeriod() {
    CountDownLatch began = new CountDownLatch(1);
    CountDownLatch closed = new CountDownLatch(1);
    AtomicReference<FutureTask<SagaOutcome<Order>>> run = new AtomicReference<>();
    DefaultLifecycleProcessor lifecycle = new DefaultLifecycleProcessor();
    lifecycle.setTimeoutPerShutdownPhase(50);

    with(
            Applications.withDatabase(),
            saga(
                (order, key) -> {
                  began.countDown();
                  closed.await();
                  return order;
                },
                (order, key) -> {}))
        .withBean("lifecycleProcessor", DefaultLifecycleProcessor.class, () -> lifecycle)
        .run(application -> {
          run.set(inBackground(application));
          began.await();
        });

    assertThat(run.get()).isNotDone();
    closed.countDown();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCompensationInAnotherInstanceHasTheMdcAndTraceOfTheRequest(boolean stored) {
    ObservationRegistry observations = ObservationRegistry.create();
    Tracer tracer = tracer(observations);
    CompletableFuture<String> seen = new CompletableFuture<>();
    AtomicReference<String> trace = new AtomicReference<>();
    ApplicationContextRunner instances =
        Applications.withDatabase()
            .withBean(ObservationRegistry.class, () -> observations)
            .withPropertyValues(
                "synod.saga.recover-every=10ms", "synod.saga.store-context=" + stored);

    instances.run(first ->
        Observation.createNotStarted("request", observations)
            .observe(() -> {
              trace.set(traceId(tracer));
              try (MDC.MDCCloseable request = MDC.putCloseable("request: id", "a=b ü");
                  MDC.MDCCloseable large = MDC.putCloseable("body", "x".repeat(5_000))) {
                dieInTheStep(first.getBean(DataSource.class));
              }
            }));
    with(
            instances,
            saga(
                (order, key) -> order,
                (order, key) ->
                    seen.complete(
                        MDC.get("request: id") + ", " + MDC.get("body") + ", " + traceId(tracer))))
        .run(second ->
            assertThat(seen.get())
                .isEqualTo(stored ? "a=b ü, null, " + trace : "null, null, none"));
  }

  @Test
  void parallelStepsHaveTheMdcAndTraceOfTheRequest() {
    ObservationRegistry observations = ObservationRegistry.create();
    Tracer tracer = tracer(observations);
    List<String> seen = new CopyOnWriteArrayList<>();
    StepAction<Order> look =
        (order, key) -> {
          seen.add(MDC.get("request") + ", " + traceId(tracer));
          return order;
        };
    Saga<Order> saga =
        Saga.of("checkout", Order.class).parallel(group -> group.then("a", look).then("b", look));

    with(Applications.withDatabase().withBean(ObservationRegistry.class, () -> observations), saga)
        .run(application ->
            Observation.createNotStarted("request", observations)
                .observeChecked(() -> {
                  @SuppressWarnings("unchecked") // It is the only bean of this type.
                  Sagas<Order> sagas = application.getBean(Sagas.class);
                  try (MDC.MDCCloseable request = MDC.putCloseable("request", "r1")) {
                    sagas.run("17", new Order("hat"));
                  }
                  assertThat(seen).hasSize(2).containsOnly("r1, " + traceId(tracer));
                }));
  }

  private static void dieInTheStep(DataSource database) {
    CoordinationStore store = H2Store.over(database, Durability.MEMORY);
    SagaOptions options = SagaOptions.DEFAULT.withLease(Duration.ofMillis(500)).onAnyStore();
    Saga<Order> saga =
        saga(
            (order, key) -> {
              store.close();
              return order;
            },
            (order, key) -> {});
    Sagas<Order> dying = new Sagas<>(Leases.over(store), options, saga, List.of());
    assertThatThrownBy(() -> dying.run("17", new Order("hat"))).hasMessageContaining("closed");
  }

  @Test
  void anAsynchronousReplicaFailsTheStartupUnlessTheRiskIsAccepted() throws Exception {
    Capabilities memory = new MemoryStore(InstantSource.system()).capabilities();
    Capabilities replicated =
        new Capabilities(
            Replication.ASYNC_REPLICA, memory.revisions(), Durability.POWER_LOSS, memory.limits());
    ApplicationContextRunner instances =
        with(
            Applications.bare().withBean(CoordinationStore.class, () -> reporting(replicated)),
            saga((order, key) -> order, (order, key) -> {}));

    instances.run(application ->
        assertThat(application)
            .getFailure()
            .rootCause()
            .isInstanceOfSatisfying(
                StartRefusedException.class,
                refusal -> {
                  assertThat(refusal).hasMessageContaining("in a failover");
                  assertThat(refusal.action()).contains("synod.durability.accept-data-loss=true");
                }));
    instances
        .withPropertyValues("synod.saga.accept-data-loss=true")
        .run(application ->
            assertThat(inBackground(application).get()).isInstanceOf(SagaOutcome.Completed.class));
  }

  private static CoordinationStore reporting(Capabilities capabilities) {
    CoordinationStore store = new MemoryStore(InstantSource.system());
    return (CoordinationStore)
        Proxy.newProxyInstance(
            CoordinationStore.class.getClassLoader(),
            new Class<?>[] {CoordinationStore.class},
            (proxy, method, arguments) ->
                method.getName().equals("capabilities")
                    ? capabilities
                    : method.invoke(store, arguments));
  }
}
