package dev.synod.patterns.saga;

import static dev.synod.patterns.saga.Orders.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.idempotency.RemovedComponents;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.saga.Orders.Payment;
import dev.synod.patterns.saga.SagaOutcome.Compensated;
import dev.synod.patterns.saga.SagaOutcome.Completed;
import dev.synod.patterns.store.Bytes;
import dev.synod.testing.Large;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two versions of an application share sagas that have the same steps but different data. */
class MixedVersionsTest {

  private record OldLine(int count) {}

  private record NewLine(int count, String size) {}

  private record OldCart(int total, List<OldLine> lines) {}

  private record NewCart(int total, List<NewLine> lines, int discount) {}

  private record TippedPayment(int cents, int tip) {}

  @RemovedComponents("tip")
  private record UntippedPayment(int cents) {}

  private static final NewCart CART = new NewCart(1, List.of(new NewLine(1, "XL")), 500);

  private final Orders orders = new Orders();

  /** Where the application can change the data. */
  private enum Place {
    STEP,
    PIVOT,
    BRANCH,
    EARLY_SIGNAL,
    SIGNAL,
    TIMEOUT,
    PAST_DEADLINE
  }

  private static <T extends Record> Saga<T> saga(Class<T> type, Place at, UnaryOperator<T> change) {
    Saga<T> saga = Saga.of("order", type);
    StepAction<T> action = (data, key) -> change.apply(data);
    return switch (at) {
      case STEP -> saga.step("price", action, (data, key) -> {});
      case PIVOT -> saga.pivot("price", action);
      case BRANCH -> saga.parallel(all -> all.then("price", action).then("log", (d, key) -> d));
      case EARLY_SIGNAL, SIGNAL ->
          saga.await("paid", Payment.class, TIMEOUT, (data, paid) -> change.apply(data));
      case TIMEOUT -> saga.await("paid", Payment.class, Duration.ofSeconds(9), (d, p) -> d, change);
      case PAST_DEADLINE -> saga.await("paid", Payment.class, Duration.ZERO, (d, p) -> d, change);
    };
  }

  private <T> Sagas<T> producer(Saga<T> saga) {
    Orders.Process process = orders.process();
    return Sagas.producer(process.leases, Shop.OPTIONS, process.queues, saga);
  }

  /** Runs an instance for a while, and returns it after it has stopped. */
  private <T> Sagas<T> serve(Saga<T> saga) {
    Orders.Process process = orders.process();
    Sagas<T> sagas = new Sagas<>(process.leases, Shop.OPTIONS, process.queues, saga, List.of());
    process.queues.start();
    orders.recover();
    process.queues.close();
    return sagas;
  }

  private void startAndServe(Sagas<NewCart> sender, Place at, Record payment, Saga<?> worker)
      throws SQLException {
    sender.start(orders.connect(true), "17", CART);
    if (at == Place.SIGNAL) {
      serve(worker);
    }
    if (at == Place.SIGNAL || at == Place.EARLY_SIGNAL) {
      sender.signal(orders.connect(true), "17", "paid", payment);
    }
    serve(worker);
  }

  /** This is also the removal of components, with the roles of the versions exchanged. */
  @ParameterizedTest
  @EnumSource
  void anInstanceKeepsTheComponentsThatItDoesNotKnow(Place at) {
    orders.threads.run(() -> {
      Sagas<NewCart> newer = producer(saga(NewCart.class, at, cart -> cart));
      Saga<OldCart> older = saga(OldCart.class, at, cart -> new OldCart(2, cart.lines()));
      startAndServe(newer, at, Orders.PAYMENT, older);
      assertThat(newer.find("17")).contains(new Completed<>(new NewCart(2, CART.lines(), 500)));
    });
  }

  @ParameterizedTest
  @EnumSource
  @Large
  void aChangeThatWouldLoseAComponentIsLeftToAnInstanceThatKnowsIt(Place at) {
    orders.threads.run(() -> {
      Saga<NewCart> newer =
          saga(NewCart.class, at, cart -> new NewCart(3, cart.lines(), cart.discount()));
      Saga<OldCart> older =
          saga(OldCart.class, at, cart -> new OldCart(2, List.of(new OldLine(2))));
      startAndServe(producer(newer), at, Orders.PAYMENT, older);
      assertThat(orders.events.toString()).contains("SagaUnreadable", "'size'");
      assertThat(serve(newer).find("17"))
          .contains(new Completed<>(new NewCart(3, CART.lines(), 500)));
      assertThat(orders.deadLetters()).isEmpty();
    });
  }

  /** Returns the plain encoding of a record, which is what releases up to 43871858 store. */
  private static <R extends Record> Bytes released(Class<R> type, R value) {
    return ResultCodec.of(type).encode(value);
  }

  @ParameterizedTest
  @EnumSource
  void removedComponentsInTheDataOfAnEarlierReleaseNeedNoAnnotation(Place at) {
    orders.threads.run(() -> {
      Saga<NewCart> before = saga(NewCart.class, at, cart -> cart);
      Saga<OldCart> now = saga(OldCart.class, at, cart -> new OldCart(2, List.of(new OldLine(2))));
      Bytes start = Progress.begin(before, CART).holding(1, released(NewCart.class, CART)).encode();
      SagaQueue queue = new SagaQueue(orders.process().queues, "order");
      queue.committed(tasks -> SagaQueue.start(tasks, new SagaMessage.Start("17", start)));
      if (at == Place.SIGNAL) {
        serve(now);
      }
      if (at == Place.SIGNAL || at == Place.EARLY_SIGNAL) {
        Bytes payment = released(TippedPayment.class, new TippedPayment(20, 3));
        var signal = new SagaMessage.Signal("17", "paid", "", 1, payment);
        queue.committed(tasks -> SagaQueue.signal(tasks, signal));
      }
      serve(now);
      assertThat(producer(before).find("17"))
          .contains(new Completed<>(new NewCart(2, List.of(new NewLine(2, null)), 500)));
    });
  }

  @Test
  void anUnknownComponentOfANestedRecordCausesOneWarning() {
    List<String> calls = new ArrayList<>();
    LossyCodecWarning warning =
        new LossyCodecWarning(
            Orders.intercepted(Host.class, orders.host, (method, call) -> calls.add(method)));
    Saga<NewCart> newer = saga(NewCart.class, Place.STEP, cart -> cart);
    Saga<OldCart> older = saga(OldCart.class, Place.STEP, cart -> cart);
    Progress stored = Progress.begin(newer, CART);
    warning.check(newer, stored);
    assertThat(calls).isEmpty();
    warning.check(older, stored);
    warning.check(older, stored);
    assertThat(calls).containsExactly("report");
  }

  @Test
  void oldInstancesDoNotRepeatAStepThatWasHandedOverButCanCompensateIt() {
    orders.threads.run(() -> {
      List<OldCart> calls = new ArrayList<>();
      UnaryOperator<OldCart> reprice =
          cart -> {
            calls.add(cart);
            return new OldCart(2, List.of(new OldLine(2)));
          };
      Saga<OldCart> older = saga(OldCart.class, Place.STEP, reprice);
      Sagas<NewCart> newer = producer(saga(NewCart.class, Place.STEP, cart -> cart));
      startAndServe(newer, Place.STEP, Orders.PAYMENT, older);
      serve(older);
      assertThat(calls).hasSize(1);

      SagaOperator operator = orders.operator();
      operator.cancel(operator.findOpen("saga/order/17").orElseThrow(), "Ada");
      serve(older);
      assertThat(newer.find("17")).contains(new Compensated<>(CART, "cancelled by Ada"));
    });
  }

  private static Saga<NewCart> tipped() {
    return Saga.of("order", NewCart.class)
        .await(
            "paid",
            TippedPayment.class,
            Duration.ofSeconds(70),
            (cart, paid) -> new NewCart(paid.cents(), cart.lines(), paid.tip()));
  }

  @ParameterizedTest
  @EnumSource(names = {"EARLY_SIGNAL", "SIGNAL"})
  void aSignalWithAnUnknownComponentWaitsForANewInstanceEvenPastItsDeadline(Place at) {
    orders.threads.run(() -> {
      Saga<OldCart> older =
          Saga.of("order", OldCart.class)
              .await("paid", Payment.class, Duration.ofSeconds(70), (cart, paid) -> cart);
      startAndServe(producer(tipped()), at, new TippedPayment(20, 3), older);
      assertThat(serve(older).find("17").toString()).contains("stranded", "'tip'");
      assertThat(serve(tipped()).find("17"))
          .contains(new Completed<>(new NewCart(20, CART.lines(), 3)));
    });
  }

  @Test
  void anOperatorsSignalIsAlsoLeftToAnInstanceThatKnowsItsFields() {
    orders.threads.run(() -> {
      Sagas<NewCart> newer = serve(tipped());
      newer.run("17", CART);
      SagaOperator operator = orders.operator();
      SagaOperator.Case open = operator.findOpen("saga/order/17").orElseThrow();
      operator.signal(open, Map.of("cents", "20", "tip", "3"), "Ada");
      serve(saga(OldCart.class, Place.SIGNAL, cart -> cart));
      serve(tipped());
      assertThat(newer.find("17")).contains(new Completed<>(new NewCart(20, CART.lines(), 3)));
    });
  }

  @Test
  void aComponentOfASignalCanBeDeclaredRemoved() {
    orders.threads.run(() -> {
      Sagas<NewCart> sender = producer(tipped());
      Saga<NewCart> worker =
          Saga.of("order", NewCart.class)
              .await("paid", UntippedPayment.class, TIMEOUT, (cart, paid) -> cart);
      startAndServe(sender, Place.SIGNAL, new TippedPayment(20, 3), worker);
      assertThat(sender.find("17")).contains(new Completed<>(CART));
    });
  }

  @Test
  void aMigrationThatKeepsTheRecordTypeKeepsItsUnknownComponents() {
    orders.threads.run(() -> {
      Sagas<NewCart> sender = producer(saga(NewCart.class, Place.PIVOT, cart -> cart));
      Saga<OldCart> worker =
          saga(OldCart.class, Place.PIVOT, cart -> cart)
              .then("thank", (cart, key) -> cart)
              .replacing("price!", OldCart.class, at -> at);
      startAndServe(sender, Place.PIVOT, Orders.PAYMENT, worker);
      assertThat(sender.find("17")).contains(new Completed<>(CART));
    });
  }

  /** Reads only the characters that it knows, as a lenient JSON codec reads only known fields. */
  private record PrefixCodec(String id, int version, int length) implements ResultCodec<String> {
    @Override
    public Bytes encode(String text) {
      return Bytes.utf8(text);
    }

    @Override
    public String decode(Bytes stored, int written) {
      return stored.toUtf8().substring(0, Math.min(length, stored.size()));
    }
  }

  private static Saga<String> custom(int version, int length, UnaryOperator<String> change) {
    return Saga.of("order", new PrefixCodec("prefix", version, length))
        .then("price", (text, key) -> change.apply(text));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aCustomCodecRewritesNeitherALaterVersionNorUnchangedData(int version) {
    orders.threads.run(() -> {
      Saga<String> newer = custom(version, 6, text -> text);
      producer(newer).start(orders.connect(true), "17", "hat500");
      serve(custom(1, 3, text -> version == 1 ? text : "cap"));
      assertThat(serve(newer).find("17")).contains(new Completed<>("hat500"));
    });
  }

  @Test
  void aCustomCodecThatIgnoresDataOfItsOwnVersionCausesOneWarning() {
    List<String> calls = new ArrayList<>();
    LossyCodecWarning warning =
        new LossyCodecWarning(
            Orders.intercepted(Host.class, orders.host, (method, call) -> calls.add(method)));
    Progress stored = Progress.begin(custom(1, 6, text -> text), "hat500");
    warning.check(custom(1, 6, text -> text), stored);
    warning.check(custom(2, 3, text -> text), stored);
    assertThat(calls).isEmpty();
    warning.check(custom(1, 3, text -> text), stored);
    warning.check(custom(1, 3, text -> text), stored);
    assertThat(calls).containsExactly("report");
  }
}
