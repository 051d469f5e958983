package dev.synod.examples.orders;

import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** A stub for a third-party supplier that always delivers the requested quantity. */
@Component
class Supplier {

  private static final Logger LOG = LoggerFactory.getLogger(Supplier.class);

  record Purchase(String item, int number) {}

  /** Returns the quantity that the shop should have in stock. */
  int forecast(String item) {
    return 1_000;
  }

  void send(Purchase purchase, UUID idempotencyKey) {
    LOG.info("Buying {} as {}", purchase, idempotencyKey);
  }
}
