package dev.synod.patterns.saga;

import static dev.synod.patterns.saga.Orders.HAT;
import static dev.synod.patterns.saga.Orders.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.Orders.Order;
import dev.synod.patterns.saga.SagaOutcome.Compensated;
import dev.synod.patterns.saga.SagaOutcome.Completed;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WaitingSagaOperatorTest {

  private static final String KEY = "saga/order/17/a";

  private final Orders orders = new Orders();
  private final SagaOperator operator = orders.operator();

  enum Verdict {
    YES,
    NO
  }

  record Approver(String name, boolean senior) {}

  record Approval(
      Verdict verdict,
      Approver by,
      long limit,
      LocalDate until,
      @Nullable String note,
      List<String> tags) {}

  private SagaOperator.Case open() throws InterruptedException {
    return operator.findOpen(KEY).orElseThrow();
  }

  @Test
  void waitingSagasAreListedWithTheirSignalDeadlineAndFields() {
    orders.threads.run(() -> {
      orders.running(orders.prepaid).run("17/a", HAT);
      SagaWait wait =
          new SagaWait(
              Optional.of("paid"),
              Optional.of(Instant.EPOCH.plus(TIMEOUT)),
              List.of(new SignalField("cents", "int", List.of(), true)));
      SagaOperator.Overview waiting = operator.listWaiting("", 10);
      assertThat(waiting.waits()).isEqualTo(Map.of(KEY, wait));
      assertThat(waiting.summary().cancellable()).containsExactly(KEY);
      assertThat(operator.waitOf(open())).contains(wait);
      assertThat(open())
          .isEqualTo(
              new SagaOperator.Case(
                  KEY, open().token(), "paid", false, wait.describe(), List.of()));
      assertThat(operator.overview("", 10)).isEqualTo(operator.listWaiting("", 10));
      assertThat(operator.parked()).isEmpty();
      assertThatIllegalArgumentException()
          .isThrownBy(() -> operator.retry(open(), "Ada"))
          .withMessageContaining("is waiting");
    });
  }

  @Test
  void anOperatorSendsASignalWithoutItsClass() {
    orders.threads.run(() -> {
      List<Approval> received = new ArrayList<>();
      Saga<Order> saga =
          orders
              .reserved
              .await(
                  "approved",
                  Approval.class,
                  TIMEOUT,
                  (order, approval) -> {
                    received.add(approval);
                    return order;
                  })
              .sleep("day", Duration.ofDays(1));
      orders.running(saga).run("17/a", HAT);
      Map<String, String> valid =
          Map.of(
              "verdict",
              "YES",
              "by.name",
              "A: &=|",
              "by.senior",
              "true",
              "limit",
              "7",
              "until",
              "2030-01-31");
      for (String wrong :
          List.of(
              "verdict=MAYBE",
              "by.senior=yes",
              "limit=1.5",
              "until=soon",
              "by.name=",
              "tags=a",
              "other=1")) {
        Map<String, String> fields = new TreeMap<>(valid);
        String[] field = wrong.split("=", -1);
        fields.put(field[0], field[1]);
        assertThatIllegalArgumentException()
            .isThrownBy(() -> operator.signal(open(), fields, "Ada"))
            .withMessageContaining("field '" + field[0] + "'");
      }
      SagaOperator.Case seen = open();
      assertThat(operator.signal(seen, valid, "Ada")).contains(SignalResult.ACCEPTED);
      orders.settle();
      assertThat(received)
          .containsExactly(
              new Approval(
                  Verdict.YES,
                  new Approver("A: &=|", true),
                  7,
                  LocalDate.of(2030, 1, 31),
                  null,
                  List.of()));
      assertThat(open().interventions()).containsExactly("signal approved: Ada");
      assertThat(operator.signal(seen, valid, "Ada")).isEmpty();
      assertThatIllegalArgumentException()
          .isThrownBy(() -> operator.signal(open(), valid, "Ada"))
          .withMessageContaining("does not wait for a signal");
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWaitThatIsSkippedOrCanceledRefusesItsSignalAndLeavesNoTimer(boolean skip) {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.running(orders.prepaid);
      sagas.run("17/a", HAT);
      assertThat(skip ? operator.skip(open(), "Ada") : operator.cancel(open(), "Ada")).isTrue();
      assertThat(orders.pay(sagas, "17/a")).isEqualTo(SignalResult.TOO_LATE);
      orders.recover();
      assertThat(sagas.find("17/a"))
          .contains(skip ? new Completed<>(HAT) : new Compensated<>(HAT, "cancelled by Ada"));
      assertThat(orders.tasks(TaskState.WAITING)).isEmpty();
    });
  }

  @Test
  void aSignalThatAnOperatorHasCanceledIsNotReceived() {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.idle(orders.prepaid);
      orders.pay(sagas, "17");
      StoredTask signal = orders.tasks(TaskState.WAITING).getFirst();
      orders.tasks.resolve(signal, TaskStore.Resolution.CANCEL, "refunded");
      sagas.run("17", HAT);
      assertThat(orders.pay(sagas, "17")).isEqualTo(SignalResult.TOO_LATE);
      orders.running(orders.prepaid);
      orders.skip(TIMEOUT);
      assertThat(orders.effects).containsExactly("reserve", "-reserve");
    });
  }
}
