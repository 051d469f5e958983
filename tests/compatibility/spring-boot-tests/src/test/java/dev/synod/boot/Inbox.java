package dev.synod.boot;

import dev.synod.spring.idempotency.Idempotent;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.stereotype.Service;

@Service
class Inbox {

  private final AtomicInteger received = new AtomicInteger();
  private final Stock stock;

  Inbox(Stock stock) {
    this.stock = stock;
  }

  @Idempotent(key = "#id")
  public void receive(String id) {
    stock.add("message " + received.incrementAndGet());
  }
}
