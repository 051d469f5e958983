package dev.synod.rehearsal.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.synod.core.topology.Place;
import dev.synod.rehearsal.client.Answer;
import dev.synod.rehearsal.client.EngineClient;
import dev.synod.rehearsal.instructions.Operations.Statement;
import dev.synod.testing.Large;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ServiceTest {

  private static final Place PLACE = new Place("eu-west-1", "a");
  private static final GeneratedCalls NO_CALLS =
      GeneratedCalls.compile(List.of(), Path.of("java"), Path.of("classes"));

  /** Orders are listed before the customers that they refer to, and each has one of its own. */
  private static final String REQUIREMENTS =
      """
      system: shop
      regions: [eu-west-1]
      dataClasses:
        - id: orders
          ops: [{id: look, kind: read, rate: 1}, {id: place, kind: insert, rate: 1}]
          invariants:
            - {id: known, expr: orders.customer in customers.id, type: foreign-key, ops: [place]}
            - {id: alone, expr: unique(orders.customer), type: unique, ops: [place]}
            - {id: one-number, expr: unique(orders.paid), type: unique, ops: [place]}
            - {id: no-debt, expr: paid >= 0, type: lower-bound, ops: [place]}
        - id: customers
          ops: [{id: meet, kind: read, rate: 1}, {id: join, kind: insert, rate: 1}]
      """;

  /** Both tables in memory, with their constraints. */
  private static final class Memory implements EngineClient {

    private final Map<String, Map<String, String>> orders = new HashMap<>();
    private final Map<String, Map<String, String>> customers = new HashMap<>();

    @Override
    public Answer call(Statement statement, Map<String, String> values) {
      boolean isOrder = statement.dataClass().equals("orders");
      Map<String, Map<String, String>> table = isOrder ? orders : customers;
      String id = values.getOrDefault("id", "");
      if (statement.reads()) {
        return new Answer.Rows(table.containsKey(id) ? List.of(table.get(id)) : List.of());
      }
      boolean isRefused =
          table.containsKey(id)
              || (isOrder
                  && (!customers.containsKey(values.get("customer"))
                      || isTaken("customer", values)
                      || isTaken("paid", values)));
      if (!isRefused) {
        table.put(id, values);
      }
      return new Answer.Done(!isRefused);
    }

    private boolean isTaken(String column, Map<String, String> row) {
      return orders.values().stream().anyMatch(one -> one.get(column).equals(row.get(column)));
    }

    @Override
    public void close() {}
  }

  @Test
  void rowsAreCreatedAfterThoseThatTheyReferTo() throws Exception {
    Memory memory = new Memory();
    try (Service service = new Service(SampleData.of(REQUIREMENTS), NO_CALLS, 1)) {
      assertThat(service.fill(memory, PLACE)).isEmpty();
    }
    assertThat(memory.orders).hasSize(5).containsOnlyKeys(memory.customers.keySet());
  }

  /** Has a fault of its own. */
  private record Faulty(CountDownLatch called) implements EngineClient {

    @Override
    public Answer call(Statement statement, Map<String, String> values) {
      called.countDown();
      throw new IllegalArgumentException("no such statement");
    }

    @Override
    public void close() {}
  }

  @Test
  @Large
  void aClientDoesNotEndUnnoticed() throws Exception {
    CountDownLatch called = new CountDownLatch(1);
    try (Service service = new Service(SampleData.of(REQUIREMENTS), NO_CALLS, 1)) {
      service.start(() -> new Faulty(called), PLACE);
      called.await();
      service.stop();

      assertThatIllegalStateException()
          .isThrownBy(service::log)
          .withRootCauseInstanceOf(IllegalArgumentException.class);
    }
  }
}
