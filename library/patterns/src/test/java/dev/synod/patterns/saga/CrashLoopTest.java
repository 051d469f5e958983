package dev.synod.patterns.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.saga.Orders.Order;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CrashLoopTest {

  private final Orders orders = new Orders();
  private Orders.Process process = orders.process();
  private int crashes;
  private int fatalCalls = Integer.MAX_VALUE;

  /** Saga 0 ends its process while the others are still in their steps. */
  private Order work(Order order, StepKey key) {
    Orders.Process own = process;
    boolean fatal = key.toString().contains("/0/") && crashes < fatalCalls;
    orders.threads.sleep(Duration.ofSeconds(fatal ? 1 : 2));
    if (fatal) {
      crashes++;
      own.dead = true;
    }
    return order;
  }

  /** Starts five sagas, and restarts their process after each crash for an hour. */
  private Sagas<Order> supervise(Saga<Order> saga) throws Exception {
    Sagas<Order> sagas = process.running(saga);
    for (int id = 0; id < 5; id++) {
      orders.start(sagas, Integer.toString(id));
    }
    for (int round = 0; round < 360; round++) {
      orders.threads.sleep(Duration.ofSeconds(10));
      if (process.dead) {
        process = orders.process();
        process.idle(saga, List.of()).recoverEvery(Duration.ofSeconds(10));
      }
    }
    return orders.idle(saga);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStepThatAlwaysEndsItsProcessIsParkedAndTheOthersFinish(boolean forward) {
    orders.threads.run(() -> {
      Saga<Order> empty = Saga.of("order", Order.class);
      supervise(
          forward ? empty.pivot("ship", this::work) : empty.step("ship", this::work, this::work));
      SagaOperator operator = orders.operator();
      assertThat(crashes).isEqualTo(forward ? 8 : 9);
      assertThat(operator.listOpen("", 10).cases()).isEqualTo(operator.parked()).hasSize(1);
      SagaOperator.Case parked = operator.parked().getFirst();
      assertThat(parked.reason()).contains("ship", "8 consecutive attempts", "crash");
      assertThat(parked.compensating()).isEqualTo(!forward);

      fatalCalls = 0;
      operator.retry(parked, "Ada");
      orders.recover();
      assertThat(operator.listOpen("", 10).cases()).isEmpty();
    });
  }

  @Test
  void fewerCrashesNeedNoOperator() {
    orders.threads.run(() -> {
      fatalCalls = 7;
      Sagas<Order> sagas = supervise(Saga.of("order", Order.class).pivot("ship", this::work));
      assertThat(sagas.find("0")).containsInstanceOf(SagaOutcome.Completed.class);
    });
  }
}
