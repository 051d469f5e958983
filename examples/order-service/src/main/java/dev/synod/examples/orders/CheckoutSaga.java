package dev.synod.examples.orders;

import dev.synod.examples.orders.Checkout.Payment;
import dev.synod.examples.orders.Mails.Mail;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.StepKey;
import dev.synod.patterns.saga.StepRefusedException;
import dev.synod.patterns.task.Tasks;
import dev.synod.spring.saga.TransactionalStepGuard;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The checkout of an order. All tables are in one database to keep the example small, but each step
 * changes only its own table, as a separate service would.
 */
@Configuration(proxyBeanMethods = false)
class CheckoutSaga {

  private final TransactionalStepGuard guard;
  private final JdbcTemplate database;
  private final Tasks<Mail> mails;
  private final Duration paymentTimeout;

  /** The simulated latency of the payment provider. */
  private final Duration bankTime;

  CheckoutSaga(
      TransactionalStepGuard guard,
      JdbcTemplate database,
      Tasks<Mail> mails,
      @Value("${shop.payment-timeout:30m}") Duration paymentTimeout,
      @Value("${shop.bank-time:0ms}") Duration bankTime) {
    this.guard = guard;
    this.database = database;
    this.mails = mails;
    this.paymentTimeout = paymentTimeout;
    this.bankTime = bankTime;
  }

  @Bean
  Sagas<Checkout> checkouts(Leases leases, SagaOptions options) {
    Saga<Checkout> saga =
        Saga.of("checkout", Checkout.class)
            .step("order", (checkout, key) -> checkout, this::cancel)
            .step("stock", guard.action(this::reserve), guard.compensation(this::release))
            .await("payment", Payment.class, paymentTimeout, Checkout::with)
            .parallel(both ->
                both.step("charge", this::charge, guard.compensation(this::refund))
                    .step("label", this::printLabel, this::discardLabel))
            .pivot("shipping", guard.action(this::ship))
            .then("confirmation", this::confirm)
            .withForwardRecovery(3);
    return new Sagas<>(leases, options, saga, List.of());
  }

  /** The request has already inserted the order, so its step has only a compensation. */
  private void cancel(Checkout checkout, StepKey key) {
    database.update("update orders set state = 'canceled' where id = ?", key.id());
  }

  private void reserve(Checkout checkout) throws StepRefusedException {
    Order order = checkout.order();
    String sql =
        "update stock set free = free - ?, reserved = reserved + ? where item = ? and free >= ?";
    if (database.update(sql, order.number(), order.number(), order.item(), order.number()) == 0) {
      throw new StepRefusedException("out of stock");
    }
  }

  private void release(Checkout checkout) {
    Order order = checkout.order();
    String sql = "update stock set free = free + ?, reserved = reserved - ? where item = ?";
    database.update(sql, order.number(), order.number(), order.item());
  }

  private Checkout charge(Checkout checkout, StepKey key) throws Exception {
    guard.once(key, () -> book(checkout.order().cents()));
    long response = System.nanoTime() + bankTime.toNanos();
    while (System.nanoTime() - response < 0 && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(response - System.nanoTime());
    }
    return checkout;
  }

  private void refund(Checkout checkout) {
    book(-checkout.order().cents());
  }

  private void book(int cents) {
    database.update("update account set cents = cents + ? where owner = 'shop'", cents);
  }

  private Checkout printLabel(Checkout checkout, StepKey key) throws Exception {
    String street = checkout.order().street();
    if (street.isBlank()) {
      throw new StepRefusedException("the delivery address is missing");
    }
    guard.once(key, () -> database.update("insert into label values (?, ?)", key.id(), street));
    return checkout;
  }

  private void discardLabel(Checkout checkout, StepKey key) throws Exception {
    guard.undo(key, () -> database.update("delete from label where id = ?", key.id()));
  }

  private void ship(Checkout checkout) {
    Order order = checkout.order();
    String sql = "update stock set reserved = reserved - ?, sent = sent + ? where item = ?";
    database.update(sql, order.number(), order.number(), order.item());
  }

  /** The mail is sent if and only if the new state commits. */
  private Checkout confirm(Checkout checkout, StepKey key) throws Exception {
    guard.once(
        key,
        () -> {
          database.update("update orders set state = 'shipped' where id = ?", key.id());
          mails.add("shipped-" + key.id(), new Mail(key.id(), "Your order has been shipped"));
        });
    return checkout;
  }
}
