package dev.synod.design.requirements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.design.document.DocumentException;
import dev.synod.testing.Large;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The reading of services, and the load that their calls cause. */
class ServicesTest {

  private static final String DATA =
      "dataClasses: [{id: orders, ops: [{id: add, kind: insert, rate: 1}]}]\n";

  private static Requirements read(String keys) throws DocumentException {
    String text = "system: s\nregions: [eu-west-1, us-east-1]\n" + keys;
    return RequirementsReader.read(
        "r.yaml", text.getBytes(StandardCharsets.UTF_8), name -> new byte[0]);
  }

  @Test
  void ratesFlowAlongCallsAndEventsAtThePeak() throws Exception {
    Requirements read =
        read(
            """
            peakFactor: 2
            dataClasses:
              - {id: orders, ops: [{id: add, kind: insert, rate: {us-east-1: 1}, batchSize: 10}]}
            services:
              - id: web
                endpoints: [{id: buy, rate: {EU-West-1: 10}, calls: [{to: shop.add, times: 0.5}]}]
              - id: shop
                endpoints:
                  - {id: add, rate: {eu-west-1: 1}, calls: [{parallel: [orders.add, orders.add]}]}
                  - {id: pack, consumes: orders}
            """);

    assertThat(read.services().getLast().endpoints().getFirst().load())
        .isEqualTo(Map.of("eu-west-1", 12.0));
    assertThat(read.dataClasses().getFirst().ops().getFirst().rate())
        .isEqualTo(Map.of("eu-west-1", 240.0, "us-east-1", 2.0));
    assertThat(read.services().getLast().endpoints().getLast().perSecond()).isEqualTo(242);
  }

  private static final String BANK =
      "services: [{id: bank, external: true, endpoints: [{id: pay, latencyMs: {p50: 1, p99: 2}},"
          + " {id: refund, latencyMs: {p50: 1, p99: 2}}]}]\n";

  private static Requirements withSteps(String steps) throws DocumentException {
    return read(
        DATA
            + BANK
            + "transactions: [{id: t, isolation: none, atomicity: required, steps: [%s]}]"
                .formatted(steps));
  }

  @Test
  @Large
  void aStepThatNothingCallsAndItsCompensationTakeTheirRatesFromAnotherStep() throws Exception {
    Requirements read = withSteps("{to: bank.pay, compensate: bank.refund}, orders.add");

    assertThat(read.transactions().getFirst().calls())
        .extracting(Transaction.Call::to)
        .containsExactly("bank.pay", "orders.add");
    assertThat(read.transactions().getFirst().steps())
        .containsExactly(new Transaction.Step("orders", "add", null, false, false));
    assertThat(read.services().getFirst().endpoints())
        .extracting(Service.Endpoint::perSecond)
        .containsExactly(1.0, 0.01);
  }

  @Test
  void aStepOrCompensationOfSeveralSagasGetsTheRateOfEachSourceOnce() throws Exception {
    String saga =
        "  - {id: %s, isolation: none, atomicity: required, steps: [orders.%s, {to: bank.pay,"
            + " compensate: refund}, {to: orders.log, compensate: unlog}]}\n";
    Requirements read =
        read(
            """
            dataClasses:
              - id: orders
                ops:
                  - {id: renew, kind: insert, rate: {us-east-1: 100}}
                  - {id: add, kind: insert, rate: {us-east-1: 500}}
                  - {id: log, kind: insert}
                  - {id: unlog, kind: insert}
            """
                + BANK
                + "transactions:\n"
                + saga.formatted("renewal", "renew")
                + saga.formatted("buy", "add")
                + saga.formatted("gift", "add"));

    assertThat(read.services().getFirst().endpoints())
        .extracting(Service.Endpoint::perSecond)
        .containsExactly(600.0, 6.0);
    assertThat(read.dataClasses().getFirst().ops())
        .extracting(op -> op.rate().get("us-east-1"))
        .containsExactly(100.0, 500.0, 600.0, 6.0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bank.pai                               | did you mean "bank.pay"?
          orders.ad                              | did you mean "add"?
          {to: bank.pay, compensate: orders.add} | unknown bank endpoint "orders.add"
          {dataClass: bank, op: pay}             | bank is a service; write to: bank.pay
          {dataClass: orders}                    | missing key op
          {to: bank.pay, op: pay}                | op belongs to dataClass
          {pivot: true}                          | exactly one of to, dataClass
          """)
  void aWrongStepIsOneError(String step, String message) {
    assertThatThrownBy(() -> withSteps(step))
        .isInstanceOf(DocumentException.class)
        .hasMessageContaining(message)
        .message()
        .hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {id: x, rate: 1, calls: [a.y]}, {id: y, calls: [a.x]}   | cycle: a.x -> a.y -> a.x
          {id: x, rate: 1, calls: [a.x]}                          | cycle: a.x -> a.x
          {id: x, consumes: orders, calls: [orders.add]}          | a.x causes the events that it
          {id: x, rate: 1, calls: [a.sav]}, {id: save}            | did you mean "a.save"?
          {id: x, rate: 1, calls: [orders.ad]}                    | did you mean "orders.add"?
          {id: x}                                                 | missing key rate
          {id: x, rat: 1}                                         | did you mean "rate"?
          {id: x, rate: {eu-west-9: 1}}                           | unknown region
          {id: x, rate: 1}, {id: x, rate: 1}                      | duplicate name "a.x"
          {id: x, rate: 1, route: orders}                         | POST /orders/{id}
          {id: x, rate: 1, route: "GET /${HOME}"}                 | POST /orders/{id}
          {id: x, consumes: orders, route: /orders}               | not apply to a consumer
          {id: x, consumes: {topic: t}}                           | missing key rate
          {id: x, rate: 1, consumes: {topic: orders}}             | orders is a data class
          {id: x, consumes: {dataClass: orders, partitions: 2}}   | applies only to topic
          {id: x, rate: 1, current: {maxPollRecords: 1}}          | an endpoint with consumes
          {id: x, consumes: order}                                | unknown data class "order"
          {id: x, consumes: orders}, {id: y, rate: 1, calls: a.x} | cannot be called
          {id: x, rate: 1, latencyMs: {p50: 1, p99: 2}}           | only to an external service
          {id: y, rate: 1, calls: [a.x]}, {id: x, burst: 5}       | only to an endpoint with a rate
          {id: x, rate: 1, calls: [{to: orders.add, holds: orders}]}   | only to a call to another
          {id: x, rate: 1, calls: [{parallel: orders.add, times: 2}]}  | belongs to the single calls
          {id: x, rate: 1, calls: [{times: 2}]}                        | exactly one of to, parallel
          {id: x, rate: 9M, calls: [{to: orders.add, times: 9}]}       | exceed the limit
          """)
  @Large
  void aMistakeInAnEndpointIsOneError(String endpoints, String message) {
    assertOneError(DATA + "services: [{id: a, endpoints: [%s]}]".formatted(endpoints), message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {id: orders, endpoints: [{id: x, rate: 1}]}                         | share their names
          {id: a, external: true, endpoints: [{id: x}]} | missing key latencyMs
          {id: a, external: yes, endpoints: [{id: x, latencyMs: {p50: 2, p99: 1}}]} | less than p50
          """)
  void aMistakeInAServiceIsOneError(String service, String message) {
    assertOneError(DATA + "services: [%s]".formatted(service), message);
  }

  @Test
  void anOperationNeedsARateOrACallerAndASystemNeedsDataOrServices() {
    assertOneError(DATA.replace(", rate: 1", ""), "missing key rate");
    assertOneError("", "missing key dataClasses");
  }

  private static void assertOneError(String keys, String message) {
    assertThatThrownBy(() -> read(keys))
        .isInstanceOfSatisfying(
            DocumentException.class, error -> assertThat(error.problems()).hasSize(1))
        .hasMessageContaining(message);
  }
}
