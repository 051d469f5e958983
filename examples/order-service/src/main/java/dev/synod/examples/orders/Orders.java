package dev.synod.examples.orders;

import dev.synod.examples.orders.Checkout.Payment;
import dev.synod.patterns.call.Calls;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.saga.Sagas;
import dev.synod.spring.call.CallPolicies;
import dev.synod.spring.idempotency.Idempotent;
import java.io.IOException;
import java.security.Principal;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Accepts orders and payments, and reports their status. */
@RestController
class Orders {

  private static final int DEFAULT_DAYS = 5;

  private final Sagas<Checkout> checkouts;
  private final JdbcClient database;
  private final Calls carrierCalls;
  private final Carrier carrier;

  Orders(Sagas<Checkout> checkouts, JdbcClient database, CallPolicies policies, Carrier carrier) {
    this.checkouts = checkouts;
    this.database = database;
    this.carrierCalls = policies.to("carrier");
    this.carrier = carrier;
  }

  /** The ID of an accepted order. */
  record Receipt(String id) {}

  /** The current status of an order, with the estimated days until delivery. */
  record Status(String item, int number, String state, int days) {}

  /**
   * Accepts an order, and returns without waiting for its checkout. The order, the start of the
   * saga and the stored response commit together.
   */
  @PostMapping("/orders")
  @ResponseStatus(HttpStatus.ACCEPTED)
  @Idempotent(inTransaction = true)
  Receipt order(
      @RequestHeader("Idempotency-Key") String key,
      @RequestBody Order order,
      @Nullable Principal customer) {
    // Two customers may choose the same key.
    String id =
        (customer == null ? "" : customer.getName() + ":")
            + IdempotencyKey.fromAnyHeader(key).value();
    database
        .sql("insert into orders (id, item, number, state, note) values (?, ?, ?, 'open', '')")
        .params(id, order.item(), order.number())
        .update();
    checkouts.start(id, new Checkout(order, ""));
    return new Receipt(id);
  }

  /**
   * The payment provider's webhook. A real service would verify its signature. The provider
   * releases the authorization if the order does not exist or no longer waits for it.
   */
  @PostMapping("/orders/{id}/payment")
  ResponseEntity<Void> pay(@PathVariable String id, @RequestBody Payment payment) {
    if (database
        .sql("select id from orders where id = ?")
        .param(id)
        .query()
        .listOfRows()
        .isEmpty()) {
      return ResponseEntity.notFound().build();
    }
    return switch (checkouts.signal(id, "payment", payment)) {
      case ACCEPTED, DUPLICATE -> ResponseEntity.noContent().build();
      case TOO_LATE -> ResponseEntity.status(HttpStatus.GONE).build();
    };
  }

  /** Returns the status of an order, with a default estimate if the carrier is unavailable. */
  @GetMapping("/orders/{id}")
  ResponseEntity<Status> status(@PathVariable String id) throws IOException {
    int days = carrierCalls.idempotent(() -> carrier.daysFor(id), failure -> DEFAULT_DAYS);
    return ResponseEntity.of(
        database
            .sql("select item, number, state, ? as days from orders where id = ?")
            .params(days, id)
            .query(Status.class)
            .optional());
  }
}
