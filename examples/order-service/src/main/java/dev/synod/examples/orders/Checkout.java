package dev.synod.examples.orders;

/**
 * The data of the checkout saga.
 *
 * @param authorization the payment provider's reference, or an empty string before the payment
 */
record Checkout(Order order, String authorization) {

  /** The provider's notification that the customer has authorized the payment. */
  record Payment(String authorization) {

    Payment {
      if (authorization == null || authorization.isBlank()) {
        throw new IllegalArgumentException("authorization: found none, expected a reference");
      }
    }
  }

  Checkout with(Payment payment) {
    return new Checkout(order, payment.authorization());
  }
}
