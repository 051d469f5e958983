package dev.synod.spring.idempotency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.Outcome;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.spring.idempotency.Hotel.Desk;
import dev.synod.testing.Large;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.Message;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/** Methods with a key expression, under the JDBC and the JPA transaction manager. */
@ParameterizedClass
@ValueSource(classes = {Hotel.Jdbc.class, Hotel.Jpa.class})
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Large
class KeyedMethodTest {

  private static final BlockingQueue<String> FINISHED = new LinkedBlockingQueue<>();
  private static ConfigurableApplicationContext application;

  @Parameter Class<?> dataAccess;

  record Event(String id, int nights) {}

  record Receipt(UUID number, List<String> rooms) {}

  interface Work {
    void run() throws Exception;
  }

  static class Bookings {

    @Autowired Desk desk;

    @Idempotent(key = "#event.id", payload = "#event")
    public Receipt book(Event event) {
      desk.book(event.id());
      return new Receipt(UUID.randomUUID(), List.of(event.id()));
    }

    @Idempotent(key = "#p0")
    @Transactional
    public void then(String room, Work work) throws Exception {
      desk.book(room);
      work.run();
    }

    @Idempotent(key = "#room")
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void separately(String room, Work work) throws Exception {
      desk.book(room);
      work.run();
    }

    @Idempotent(key = "#room")
    public String ifFree(String room) {
      return desk.bookIfFree(room, () -> {});
    }

    @Idempotent(key = "#key", required = false)
    public UUID draw(Object key) {
      return UUID.randomUUID();
    }

    @Async
    @Idempotent(key = "#room")
    public void later(String room, boolean fails) {
      desk.book(room);
      if (fails) {
        throw new IllegalStateException("once");
      }
    }

    @KafkaListener(topics = "bookings")
    @Idempotent(key = "#message.payload")
    public void onMessage(Message<String> message) {
      desk.book(message.getPayload());
    }

    @TransactionalEventListener
    @Idempotent(key = "#event.id")
    public void on(Event event) {
      desk.book(event.id());
    }

    @Idempotent(key = "#room")
    public void manually(
        String room, Acknowledgment acknowledgment, Consumer<Acknowledgment> work) {
      desk.book(room);
      work.accept(acknowledgment);
    }
  }

  static class Export {

    @Idempotent(key = "#id")
    public UUID export(long id) {
      return UUID.randomUUID();
    }
  }

  static class Mail extends Export {}

  @Configuration(proxyBeanMethods = false)
  @EnableAsync
  @Import({Hotel.Database.class, Bookings.class, Serial.class, Mail.class})
  static class Application {

    @Bean
    Export csv() {
      return new Export();
    }

    @Bean
    Export pdf() {
      return new Export();
    }

    @Bean
    Executor taskExecutor() {
      return task ->
          new SimpleAsyncTaskExecutor()
              .execute(() -> {
                task.run();
                FINISHED.add("task");
              });
    }
  }

  @BeforeParameterizedClassInvocation
  static void start(Class<?> dataAccess) {
    application = Hotel.start(Application.class, dataAccess);
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    application.close();
  }

  private static Bookings service() {
    return application.getBean(Bookings.class);
  }

  private static int bookings(String room) {
    return Hotel.bookings(application.getBean(DataSource.class), room);
  }

  private static TransactionTemplate caller() {
    return new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
  }

  private static void decline() throws IOException {
    throw new IOException("declined");
  }

  @Test
  void withoutACallersTransactionADuplicateGetsTheStoredValue() {
    assertThat(service().book(new Event("a", 1))).isEqualTo(service().book(new Event("a", 1)));
    assertThat(bookings("a")).isOne();
  }

  @Test
  void aDifferentPayloadUnderTheSameKeyFails() {
    service().book(new Event("b", 1));
    assertThatThrownBy(() -> service().book(new Event("b", 2)))
        .isInstanceOfSatisfying(
            IdempotentCallException.class,
            failure -> assertThat(failure.outcome()).isInstanceOf(Outcome.Mismatched.class));
  }

  @Test
  void afterACheckedExceptionTheRedeliveryRunsAgain() throws Exception {
    assertThatThrownBy(() -> service().then("c", KeyedMethodTest::decline))
        .isInstanceOf(IOException.class);
    assertThat(bookings("c")).isZero();
    service().then("c", () -> {});
    service().then("c", KeyedMethodTest::decline);
    assertThat(bookings("c")).isOne();
  }

  @ParameterizedTest
  @EnumSource(names = {"READ_COMMITTED", "REPEATABLE_READ", "SERIALIZABLE"})
  void theRecordCommitsAndRollsBackWithTheCaller(Isolation isolation) {
    Event event = new Event(isolation.name(), 1);
    TransactionTemplate caller = caller();
    caller.setIsolationLevel(isolation.value());
    caller.executeWithoutResult(status -> {
      service().book(event);
      status.setRollbackOnly();
    });
    assertThat(bookings(event.id())).isZero();

    Receipt first = caller.execute(status -> service().book(event));
    Receipt duplicate = caller.execute(status -> service().book(event));
    assertThat(duplicate).isEqualTo(first);
    assertThat(bookings(event.id())).isOne();
  }

  @Test
  void aCallerThatHidesTheExceptionCannotCommitTheRecord() {
    assertThatThrownBy(() ->
            caller()
                .executeWithoutResult(status ->
                    assertThatThrownBy(() -> service().then("d", KeyedMethodTest::decline))))
        .isInstanceOf(UnexpectedRollbackException.class);
    assertThat(bookings("d")).isZero();
  }

  @Test
  void aReadOnlyCallerFails() {
    TransactionTemplate caller = caller();
    caller.setReadOnly(true);
    assertThatThrownBy(() -> caller.execute(status -> service().book(new Event("e", 1))))
        .hasMessageContaining("cannot join a read-only transaction");
  }

  @Test
  void withRequiresNewRecordAndEffectOutliveTheCallersRollback() throws Exception {
    assertThatThrownBy(() -> service().separately("f", KeyedMethodTest::decline))
        .isInstanceOf(IOException.class);
    assertThat(bookings("f")).isZero();
    caller()
        .executeWithoutResult(status -> {
          assertThatCode(() -> service().separately("f", () -> {})).doesNotThrowAnyException();
          status.setRollbackOnly();
        });
    service().separately("f", KeyedMethodTest::decline);
    assertThat(bookings("f")).isOne();
  }

  @Test
  void rollbackOnlyFailsTheCallAndFreesTheKey() throws Exception {
    assertThatThrownBy(() -> service().then("g", application.getBean(Desk.class)::markRollbackOnly))
        .isInstanceOf(UnexpectedRollbackException.class);
    service().then("g", () -> {});
    assertThat(bookings("g")).isOne();
  }

  /** At SERIALIZABLE the waiting duplicate fails in the record's own statement, and runs again. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aConcurrentDuplicateWaitsAndIsSkipped(boolean serializable) throws Exception {
    String room = "concurrent " + serializable;
    Serial serial = application.getBean(Serial.class);
    JdbcTemplate jdbc = new JdbcTemplate(application.getBean(DataSource.class));
    Function<Work, Callable<Object>> call =
        work ->
            () -> {
              if (serializable) {
                serial.then(room, work);
              } else {
                service().then(room, work);
              }
              return room;
            };
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<Object>> duplicate = new ArrayList<>();
      call.apply(
              () -> {
                duplicate.add(threads.submit(call.apply(KeyedMethodTest::decline)));
                while (!jdbc.queryForObject(IS_BLOCKING, Boolean.class)) {
                  Thread.yield();
                }
                assertThatThrownBy(threads.submit(call.apply(() -> {}))::get)
                    .hasMessageContaining("is already in progress");
              })
          .call();
      assertThat(duplicate.getFirst().get()).isEqualTo(room);
    }
    assertThat(bookings(room)).isOne();
  }

  private static final String IS_BLOCKING =
      "select exists (select from pg_locks where not granted"
          + " and pg_backend_pid() = any (pg_blocking_pids(pid)))";

  static class Serial {

    @Autowired Desk desk;

    @Idempotent(key = "#room")
    @Transactional(isolation = Isolation.SERIALIZABLE)
    public void then(String room, Work work) throws Exception {
      desk.book(room);
      work.run();
    }
  }

  @Test
  void theLevelOfACalledServiceApplies() {
    assertThat(service().ifFree("h")).isEqualTo("booked serializable");
    assertThat(service().ifFree("h")).isEqualTo("booked serializable");
  }

  @Test
  void aMissingKeyFailsUnlessItIsOptional() {
    assertThatThrownBy(() -> service().book(new Event(null, 1)))
        .hasMessageContaining("null or blank");
    assertThatThrownBy(() -> service().book(new Event("", 1)))
        .hasMessageContaining("null or blank");
    assertThat(service().draw(null)).isNotEqualTo(service().draw(null));
  }

  @Test
  void anyValueWithAStableTextIsAKey() {
    List<Object> keys =
        List.of(
            7,
            "Zürich",
            "x".repeat(300),
            "x".repeat(301),
            new byte[] {1},
            List.of("a", "bc"),
            List.of("ab", "c"),
            new Event("a", 1));
    List<UUID> first = keys.stream().map(service()::draw).toList();
    assertThat(keys.stream().map(service()::draw)).isEqualTo(first).doesNotHaveDuplicates();
    assertThatThrownBy(() -> service().draw(new Object()))
        .hasMessageContaining("is not supported as an @Idempotent key");
  }

  @Test
  void beansThatShareAMethodHaveSeparateAndStableScopes() throws InterruptedException {
    Map<String, Export> beans = application.getBeansOfType(Export.class);
    assertThat(beans.values().stream().map(bean -> bean.export(1)))
        .hasSize(3)
        .doesNotHaveDuplicates();
    for (String name : List.of("$Mail.export", "$Export#csv.export")) {
      IdempotencyScope scope = new IdempotencyScope("", KeyedMethodTest.class.getName() + name);
      assertThat(
              application
                  .getBean(Idempotency.class)
                  .status(scope, new IdempotencyKey("1"), ResultCodec.ofValues(UUID.class)))
          .isPresent();
    }
  }

  @Test
  void withAsyncTheRecordIsWrittenInTheWorkersTransaction() throws InterruptedException {
    for (boolean fails : List.of(true, false, false)) {
      service().later("i", fails);
      FINISHED.take();
    }
    assertThat(bookings("i")).isOne();
  }

  @Test
  void aListenerAfterTheCommitGetsATransactionOfItsOwn() {
    for (int delivery = 0; delivery < 2; delivery++) {
      caller().executeWithoutResult(status -> application.publishEvent(new Event("j", 1)));
    }
    assertThat(bookings("j")).isOne();
  }

  @Test
  void anAcknowledgmentInAHeaderFailsTheCall() {
    MessageBuilder<String> message = MessageBuilder.withPayload("l");
    service().onMessage(message.build());
    Acknowledgment hidden = () -> {};
    assertThatThrownBy(() ->
            service().onMessage(message.setHeader(KafkaHeaders.ACKNOWLEDGMENT, hidden).build()))
        .hasMessageContaining("requires an Acknowledgment parameter");
    assertThat(bookings("l")).isOne();
  }

  @Test
  void anAcknowledgmentIsSentOnlyAfterTheCommitAndAlsoForADuplicate() {
    List<String> sent = new ArrayList<>();
    Acknowledgment broker =
        new Acknowledgment() {
          @Override
          public void acknowledge() {
            sent.add("ack");
          }

          @Override
          public void nack(Duration pause) {
            sent.add("nack");
          }
        };
    service().manually("k", broker, acknowledgment -> acknowledgment.nack(Duration.ZERO));
    caller()
        .executeWithoutResult(status -> {
          service().manually("k", broker, Acknowledgment::acknowledge);
          status.setRollbackOnly();
        });
    assertThat(sent).containsExactly("nack");
    assertThat(bookings("k")).isZero();

    service().manually("k", broker, Acknowledgment::acknowledge);
    service().manually("k", broker, Acknowledgment::acknowledge);
    assertThat(sent).containsExactly("nack", "ack", "ack");
    assertThat(bookings("k")).isOne();
  }
}
