package dev.synod.spring.call;

import static dev.synod.spring.call.PaymentProvider.Behavior.HEALTHY;
import static dev.synod.spring.call.PaymentProvider.Behavior.LOST_RESPONSE;
import static dev.synod.spring.call.PaymentProvider.Behavior.RATE_LIMITED;
import static dev.synod.spring.call.PaymentProvider.Behavior.SILENT;
import static dev.synod.spring.call.PaymentProvider.Behavior.SLOW;
import static dev.synod.spring.call.PaymentProvider.Behavior.UNAUTHORIZED;
import static dev.synod.spring.call.PaymentProvider.Behavior.UNAVAILABLE;
import static dev.synod.spring.call.PaymentProvider.Behavior.UNKNOWN_CUSTOMER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.idempotency.ActionResult;
import dev.synod.patterns.idempotency.FailureClassifier;
import dev.synod.patterns.idempotency.Fingerprint;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyOptions;
import dev.synod.patterns.idempotency.IdempotencyOptions.Recovery;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.Outcome;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.SagaRecovery;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.StepRefusedException;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.patterns.work.StrictMode;
import dev.synod.spring.Applications;
import dev.synod.spring.call.PaymentProvider.Behavior;
import dev.synod.spring.call.PaymentProvider.Dialect;
import dev.synod.stores.h2.H2Store;
import dev.synod.stores.jdbc.Schema;
import dev.synod.testing.Cases;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClientException;

/**
 * The provider's ledger equals what the application was told, for each kind of work, each behavior
 * of the provider, and with or without a crash. The seed selects the provider's dialect, its later
 * behaviors, how the call is wrapped, and whether the body varies.
 */
@Scaled
@Timeout(300)
@Large
@Essential
class PaymentPropertyTest {

  private static final Duration LEASE = Duration.ofMillis(100);
  private static final Backoff AT_ONCE = new Backoff(Duration.ofMillis(1), Duration.ofMillis(1));
  private static final int ATTEMPTS = 8;
  private static final List<Behavior> LATER =
      List.of(HEALTHY, HEALTHY, UNAVAILABLE, RATE_LIMITED, UNAUTHORIZED, LOST_RESPONSE, SLOW);

  enum Work {
    TASK,
    SAGA,
    SAGA_IN_A_TASK,
    REQUEST,
    REQUEST_THAT_RUNS_AGAIN,
    REQUEST_IN_A_TRANSACTION
  }

  enum Client {
    INTERCEPTOR,
    INTERCEPTOR_IN_A_POLICY,
    OWN_KEY
  }

  enum Told {
    PAID,
    DECLINED,
    UNKNOWN
  }

  private Scope strict = Scope.NONE;

  @BeforeEach
  void enableStrictMode() {
    strict = StrictMode.enable();
  }

  @AfterEach
  void disableStrictMode() {
    strict.close();
  }

  static Stream<Arguments> cases() {
    List<Arguments> cases = new ArrayList<>();
    for (Work work : Work.values()) {
      // A silent provider differs from a slow one only in the real time that a timeout takes.
      // The client error of a first request, as after a duplicate, is for the application to judge.
      for (Behavior behavior : EnumSet.complementOf(EnumSet.of(SILENT, Behavior.DUPLICATED))) {
        // A rolled-back request leaves no record of its age, as the starter's warning says.
        if (work != Work.REQUEST_IN_A_TRANSACTION || behavior != Behavior.EXPIRED_KEY) {
          for (int round = 0; round < Cases.of(2, 200); round++) {
            cases.add(Arguments.of(work, behavior, round % 2 == 1, cases.size()));
          }
        }
      }
    }
    return cases.stream();
  }

  @ParameterizedTest(name = "{0}, {1}, crash: {2}, seed {3}")
  @MethodSource("cases")
  void theLedgerEqualsWhatTheApplicationWasTold(
      Work work, Behavior behavior, boolean crashes, int seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    try (var provider = new PaymentProvider(pick(random, List.of(Dialect.values())), Instant::now);
        var payment = new Payment(work, behavior, crashes, provider, random)) {
      provider.next(behavior, pick(random, LATER), pick(random, LATER));

      Told told = payment.run();

      int charges = provider.ledger().size();
      assertThat(charges)
          .as("charges, with the application told %s", told)
          .isBetween(told == Told.PAID ? 1 : 0, told == Told.DECLINED ? 0 : 1);
      boolean canLearnIt =
          work != Work.REQUEST
              && !payment.varies
              && !List.of(Behavior.EXPIRED_KEY, UNKNOWN_CUSTOMER).contains(behavior);
      if (canLearnIt) {
        assertThat(told).isNotEqualTo(Told.UNKNOWN);
      }
    }
  }

  private static <T> T pick(SplittableRandom random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** One payment, and the stores that outlive its processes. */
  private static final class Payment implements AutoCloseable {
    final Work work;
    final PaymentProvider provider;
    final Client client;
    final boolean varies;
    final String[] settings;
    final AtomicBoolean crashIsDue;
    final AtomicInteger bodies = new AtomicInteger();
    final JdbcDataSource database = new JdbcDataSource();
    final CoordinationStore store;
    final TaskStore table = new MemoryTaskStore(new JvmHost());
    final List<Instance> instances = new CopyOnWriteArrayList<>();
    volatile Told toldTask = Told.UNKNOWN;

    Payment(
        Work work,
        Behavior behavior,
        boolean crashes,
        PaymentProvider provider,
        SplittableRandom random) {
      this.work = work;
      this.provider = provider;
      this.client = pick(random, List.of(Client.values()));
      this.varies = random.nextInt(4) == 0;
      this.crashIsDue = new AtomicBoolean(crashes);
      this.settings =
          new String[] {
            "bank.max-attempts=" + random.nextInt(1, 4),
            "bank.key-lifetime=" + (behavior == Behavior.EXPIRED_KEY ? "1ms" : "1d")
          };
      database.setURL(Applications.newDatabase());
      if (work == Work.REQUEST_IN_A_TRANSACTION) {
        H2Store.createSchema(database, Schema.DEFAULT);
        store = H2Store.over(database, Durability.MEMORY, Schema.DEFAULT);
      } else {
        store = new MemoryStore(InstantSource.system());
      }
    }

    Instance current() {
      if (instances.isEmpty() || instances.getLast().crashed) {
        instances.add(new Instance(this));
      }
      return instances.getLast();
    }

    Told run() throws Exception {
      if (work.name().startsWith("REQUEST")) {
        Told told = Told.UNKNOWN;
        for (int retry = 0; retry < ATTEMPTS && told == Told.UNKNOWN; retry++) {
          told = current().request();
        }
        return told;
      }
      current().submit();
      Optional<Told> told;
      while ((told = current().outcome()).isEmpty()) {
        LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
        assertThat(Thread.interrupted()).as("timed out").isFalse();
      }
      return told.get();
    }

    @Override
    public void close() {
      instances.forEach(Instance::close);
      store.close();
      new JdbcTemplate(database).execute("shutdown");
    }
  }

  /** A process. A crash cuts it off from the stores and from the provider. */
  private static final class Instance {
    final Payment payment;
    final BankClient bank;
    final Leases leases;
    final TaskQueues queues;
    final Tasks<Order> tasks;
    final Sagas<Order> sagas;
    final SagaRecovery recovery;
    volatile boolean crashed;

    Instance(Payment payment) {
      this.payment = payment;
      bank = BankClient.of(payment.provider, payment.settings);
      leases =
          Leases.over(untilCrash(CoordinationStore.class, payment.store))
              .withObserver(Observer.none());
      queues = TaskQueues.over(untilCrash(TaskStore.class, payment.table), Observer.none());
      Saga<Order> saga =
          Saga.of("checkout", Order.class)
              .pivot(
                  "charge",
                  (order, key) -> {
                    if (charge(key.toString()) == Told.DECLINED) {
                      throw new StepRefusedException("declined");
                    }
                    return order;
                  });
      var options = new SagaOptions(LEASE, Duration.ofDays(1), ATTEMPTS, AT_ONCE, true);
      sagas = new Sagas<>(leases, options, queues, saga, List.of());
      recovery = sagas.recoverEvery(LEASE.dividedBy(5));
      tasks = queues.of("charges", Order.class);
      tasks.handle(
          TaskOptions.DEFAULT
              .withAttempts(ATTEMPTS)
              .withBackoff(AT_ONCE)
              .withLease(LEASE)
              .withPollInterval(LEASE.dividedBy(5)),
          (order, task) -> {
            if (payment.work == Work.TASK) {
              payment.toldTask = charge(task.uniqueKey());
            } else {
              sagas.run("17", order);
            }
          });
    }

    private <T> T untilCrash(Class<T> type, T target) {
      InvocationHandler forward =
          (proxy, method, arguments) -> {
            if (method.getName().equals("unforced")) {
              return proxy;
            }
            if (crashed && !method.getName().equals("capabilities")) {
              throw StoreException.closed();
            }
            try {
              return method.invoke(target, arguments);
            } catch (InvocationTargetException failure) {
              throw failure.getTargetException();
            }
          };
      return type.cast(
          Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, forward));
    }

    /** The application takes each client error for a rejection, as the guide's recipe does. */
    Told charge(String key) {
      if (crashed) {
        throw StoreException.closed();
      }
      String body = payment.varies ? "payment " + payment.bodies.incrementAndGet() : "5";
      try {
        switch (payment.client) {
          case INTERCEPTOR -> bank.charge(body);
          case OWN_KEY -> bank.chargeWithKey(key, body);
          case INTERCEPTOR_IN_A_POLICY ->
              bank.policies()
                  .to("outer")
                  .idempotent(() -> {
                    bank.charge(body);
                    return true;
                  });
        }
        return Told.PAID;
      } catch (HttpClientErrorException rejection) {

        return Told.DECLINED;
      } finally {
        crashed |= payment.crashIsDue.getAndSet(false);
      }
    }

    void submit() throws Exception {
      payment.table.transaction(connection ->
          payment.work == Work.SAGA
              ? sagas.start(connection, "17", Shop.ORDER)
              : tasks.in(connection).add("17", Shop.ORDER));
    }

    Optional<Told> outcome() throws InterruptedException {
      try {
        if (payment.work == Work.TASK) {
          return queues
              .operator()
              .find("charges", "17")
              .map(task ->
                  task.state() == TaskState.COMPLETED
                      ? payment.toldTask
                      : task.state() == TaskState.DEAD ? Told.UNKNOWN : null);
        }
        return sagas
            .find("17")
            .flatMap(outcome ->
                switch (outcome) {
                  case SagaOutcome.Completed<Order> paid -> Optional.of(Told.PAID);
                  case SagaOutcome.Compensated<Order> declined -> Optional.of(Told.DECLINED);
                  case SagaOutcome.Parked<Order> parked -> Optional.of(Told.UNKNOWN);
                  case SagaOutcome.UnderWay<Order> running -> Optional.empty();
                });
      } catch (StoreException crash) {
        return Optional.empty();
      }
    }

    Told request() throws Exception {
      boolean joins = payment.work == Work.REQUEST_IN_A_TRANSACTION;
      IdempotencyOptions options =
          new IdempotencyOptions(
              LEASE.multipliedBy(3),
              Duration.ofDays(1),
              Duration.ofMinutes(1),
              payment.work == Work.REQUEST ? Recovery.KEEP_UNRESOLVED : Recovery.RUN_AGAIN,
              100);
      Idempotency idempotency = new Idempotency(leases, options, FailureClassifier.cautious());
      try (Connection connection = payment.database.getConnection()) {
        connection.setAutoCommit(false);
        Outcome<String> outcome =
            (joins ? idempotency.joining(connection) : idempotency)
                .execute(
                    new IdempotencyScope("", "pay"),
                    new IdempotencyKey("17"),
                    Fingerprint.of(Bytes.EMPTY),
                    ResultCodec.text(),
                    context ->
                        new ActionResult.Definite<>(
                            charge(context.downstreamKey("charge").value()).name()));
        if (crashed || !(outcome instanceof Outcome.Completed<String> completed)) {
          return Told.UNKNOWN;
        }
        connection.commit();
        return Told.valueOf(completed.value());
      } catch (StoreException
          | CallFailedException
          | RestClientException
          | UncheckedIOException failure) {
        return Told.UNKNOWN;
      }
    }

    void close() {
      recovery.close();
      queues.close();
    }
  }
}
