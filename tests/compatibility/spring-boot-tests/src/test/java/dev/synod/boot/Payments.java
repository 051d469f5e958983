package dev.synod.boot;

import dev.synod.patterns.call.CallRefusedException;
import dev.synod.patterns.call.Deadlines;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.spring.idempotency.Idempotent;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Payments {

  private final AtomicInteger charges = new AtomicInteger();

  @PostMapping("/pay")
  @Idempotent
  String pay() {
    return "charge " + charges.incrementAndGet();
  }

  @PostMapping("/book")
  @Idempotent(inTransaction = true)
  String book() {
    return "booking " + charges.incrementAndGet();
  }

  @PostMapping("/remaining")
  @Idempotent
  long remainingMillis() {
    return Deadlines.ofJvm().remaining().orElseThrow().toMillis();
  }

  @PostMapping("/refused")
  String refused() {
    throw new CallRefusedException("the bank is overloaded");
  }

  @PostMapping("/outcome")
  SagaOutcome<Integer> outcome() {
    return new SagaOutcome.Compensated<>(1, "no card");
  }
}
