package dev.synod.advisor.system.application;

import static dev.synod.advisor.system.application.Systems.design;
import static dev.synod.advisor.system.application.Systems.endpoint;
import static dev.synod.advisor.system.application.Systems.provider;
import static dev.synod.advisor.system.application.Systems.risks;
import static dev.synod.advisor.system.application.Systems.service;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.advisor.Examples;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.DesignDocument;
import dev.synod.design.architecture.ServiceDesign;
import dev.synod.design.architecture.ServiceDesign.Endpoint;
import dev.synod.design.architecture.ServiceDesign.Retried;
import dev.synod.design.architecture.ServiceDesign.Risk;
import dev.synod.design.architecture.TransactionDesign;
import dev.synod.testing.Large;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the design decides for services, and what it finds in their current settings. */
class ServiceSettingsTest {

  /** Services s0, s1 and so on, each of which calls the next. The last calls the provider db. */
  private static Design chain(String... current) throws Exception {
    List<String> services = new ArrayList<>();
    for (int index = 0; index < current.length; index++) {
      services.add(
          "{id: s%d, current: {%s}, endpoints: [{id: get, %s calls: [%s.get]}]}"
              .formatted(
                  index,
                  current[index],
                  index == 0 ? "rate: 100," : "",
                  index + 1 == current.length ? "db" : "s" + (index + 1)));
    }
    services.add(provider("db", 100, 400, "idempotent: yes"));
    return design(services.toArray(String[]::new));
  }

  /** Amazon Builders' Library: five layers of three attempts multiply the load by 243. */
  @Test
  void retriesInEachLayerMultiplyTodayAndNotInTheDesign() throws Exception {
    Design design = chain(Collections.nCopies(5, "attempts: 3").toArray(String[]::new));

    assertThat(risks(design, Risk.MULTIPLIED_RETRIES))
        .singleElement()
        .asString()
        .contains("243 calls", "3 × 3 × 3 × 3 × 3");
    assertThat(design.services())
        .extracting(each -> each.endpoints().getFirst().calls().getFirst().retried())
        .containsExactly(
            Retried.OWN_FAILURES,
            Retried.OWN_FAILURES,
            Retried.OWN_FAILURES,
            Retried.OWN_FAILURES,
            Retried.TRANSIENT_FAILURES);
    assertThat(risks(chain("attempts: 1", "attempts: 3"), Risk.MULTIPLIED_RETRIES)).isEmpty();
  }

  /** The settings of spring-cloud-netflix 1772. */
  @Test
  void anOuterTimeoutMustCoverAllInnerAttempts() throws Exception {
    Design design = chain("timeoutMs: 1s", "timeoutMs: 5s, attempts: 2");
    Endpoint outer = endpoint(design, "s0", "get");
    Endpoint inner = endpoint(design, "s1", "get");

    assertThat(risks(design, Risk.INVERTED_TIMEOUT))
        .singleElement()
        .asString()
        .contains("after 1 s", "for 10 s (2 attempts of 5 s)");
    assertThat(risks(chain("timeoutMs: 11s", "timeoutMs: 5s, attempts: 2"), Risk.INVERTED_TIMEOUT))
        .isEmpty();
    assertThat(outer.deadlineMs()).isGreaterThan(outer.calls().getFirst().timeoutMs());
    assertThat(outer.calls().getFirst().timeoutMs()).isGreaterThan(inner.deadlineMs());
    assertThat(inner.deadlineMs()).isGreaterThan(inner.calls().getFirst().timeoutMs() + 400);
  }

  @Test
  void aTimeoutBelowTheUsualTailFailsHealthyCalls() throws Exception {
    assertThat(risks(chain("timeoutMs: 100"), Risk.SHORT_TIMEOUT))
        .singleElement()
        .asString()
        .contains("about 50%");
    assertThat(risks(chain("timeoutMs: 500"), Risk.SHORT_TIMEOUT)).isEmpty();
  }

  @Test
  void threadsRunOutOnlyIfTheTimeoutAllowsIt() throws Exception {
    assertThat(risks(chain("instances: 2, threads: 100"), Risk.EXHAUSTED_THREADS))
        .containsExactly("If `db` slows to 2 s, `s0` runs out of its 200 threads.");
    assertThat(risks(chain("instances: 2, threads: 100, timeoutMs: 1s"), Risk.EXHAUSTED_THREADS))
        .isEmpty();
    assertThat(risks(chain("instances: 1, threads: 5"), Risk.EXHAUSTED_THREADS))
        .singleElement()
        .asString()
        .endsWith("They wait for `db`, even at its usual latency.");
  }

  @Test
  void onlyTheDependencyThatKeepsTheThreadsTodayIsBlamed() throws Exception {
    String web =
        "{id: web, current: {instances: 1, threads: 100%s}, endpoints: [{id: a, rate: 20, calls:"
            + " [llm.get]}, {id: b, rate: 1, calls: [ext.get]}]}";
    String providers = provider("llm", 8_000, 8_000, "") + ", " + provider("ext", 20, 20, "");

    assertThat(risks(design(web.formatted(", timeoutMs: 500"), providers), Risk.EXHAUSTED_THREADS))
        .isEmpty();
    assertThat(risks(design(web.formatted(""), providers), Risk.EXHAUSTED_THREADS))
        .singleElement()
        .asString()
        .contains("`llm`");
  }

  @Test
  void anEndpointWithABurstGetsALimitThatNeedsARouteOfItsOwn() throws Exception {
    String app =
        "{id: app, endpoints: [{id: list, rate: 400, ownMs: 200, burst: 5%s}, {id: pay, rate: 100,"
            + " ownMs: 200, route: '/a/{id}'}]}";
    Design routed = design(app.formatted(", route: /b"));
    ServiceDesign service = service(routed, "app");
    int left = service.instances() * 2 / 3;
    int limit = requireNonNull(endpoint(routed, "app", "list").limit());

    assertThat(limit * left).isBetween(2 * 80, 3 * 80);
    assertThat((service.threads() - limit) * left).isGreaterThan(2 * 20);
    assertThat(endpoint(routed, "app", "pay").limit()).isNull();
    assertThat(service.reasons()).anyMatch(each -> each.contains(limit + " requests to `list`"));
    assertThat(routed.assumptions()).noneMatch(each -> each.id().endsWith("services.burst"));
    for (String route : List.of("", ", route: '/a/*'")) {
      assertThat(design(app.formatted(route)).assumptions())
          .anyMatch(each -> each.statement().startsWith("Give `app.list` a `route`"));
    }
    Design alone = design("{id: app, endpoints: [{id: list, rate: 400, burst: 5}]}");
    assertThat(endpoint(alone, "app", "list").limit()).isNull();
  }

  @Test
  void aFullBulkheadLeavesThreadsForTheOtherRequests() throws Exception {
    Design design =
        design(
            "{id: app, endpoints: [{id: pay, rate: 400, calls: [bank.get]}, {id: look, rate: 1000,"
                + " calls: [cache.get]}]}",
            provider("bank", 500, 500, ""),
            provider("cache", 50, 50, ""));
    ServiceDesign app = service(design, "app");
    int left = app.instances() * 2 / 3;

    assertThat(app.bulkheads().getFirst().size() * left).isBetween(2 * 200, 3 * 200);
    assertThat((app.threads() - app.bulkheads().getFirst().size()) * left).isGreaterThan(2 * 50);
    assertThat(app.queue()).isBetween(1, app.threads() / 2);
    assertThat(endpoint(design, "app", "pay").calls().getFirst().attempts())
        .as("not idempotent")
        .isOne();
  }

  @Test
  void theInstancesCarryThePeakWithoutOneZone() throws Exception {
    String app =
        "{id: app, current: {instances: 3}, endpoints: [{id: get, rate: 1000, cpuMs: 10}]}";

    // Ten busy vCPUs need ten instances of two vCPUs in two of the three zones.
    assertThat(service(design(app), "app").instances()).isEqualTo(15);
    assertThat(service(Systems.designWith("peakFactor: 2", app), "app").instances()).isEqualTo(30);
    assertThat(risks(design(app), Risk.OVERLOADED)).singleElement().asString().contains("10 vCPUs");
  }

  private static Design withOrders(String stockWriter) throws Exception {
    return Systems.designWith(
        """
        engines: {have: [PostgreSQL]}
        dataClasses:
          - {id: orders, ops: [{id: add, kind: insert}, {id: cancel, kind: write, rate: 1}]}
          - {id: stock, ops: [{id: take, kind: rmw}]}
        transactions:
          - {id: buy, isolation: none, atomicity: required, steps: [
              {dataClass: orders, op: add, compensate: cancel},
              {dataClass: stock, op: take, pivot: true}]}\
        """,
        "{id: shop, endpoints: [{id: buy, rate: 5, calls: [orders.add, %s]}]}"
            .formatted(stockWriter),
        "{id: depot, endpoints: [{id: take, %s}]}"
            .formatted(stockWriter.equals("depot.take") ? "calls: [stock.take]" : "rate: 1"));
  }

  @Test
  @Large
  void aTransactionOverTwoOwnersBecomesASaga() throws Exception {
    Design two = withOrders("depot.take");

    assertThat(two.transactions().getFirst().pattern()).isEqualTo(TransactionDesign.Pattern.SAGA);
    assertThat(Examples.notices(two)).noneMatch(each -> each.contains("half done"));
    assertThat(withOrders("stock.take").transactions().getFirst().pattern())
        .isEqualTo(TransactionDesign.Pattern.LOCAL);
  }

  @Test
  @Large
  void aSlowConsumerThatReplaysGetsPartitionsAndTwoWritersGetANote() throws Exception {
    Design design =
        Systems.designWith(
            "engines: {have: [PostgreSQL, Kafka]}\n"
                + "dataClasses: [{id: orders, reads: 1, writes: 0, peakFactor: 2,"
                + " events: {retention: 7d}}]",
            "{id: a, endpoints: [{id: put, rate: 60, calls: [orders.write]}]}",
            "{id: b, endpoints: [{id: put, rate: 40, calls: [orders.write]}, {id: mail, consumes:"
                + " orders, calls: [smtp.get]}]}",
            provider("smtp", 500, 500, ""));

    assertThat(design.topics().getFirst().settings().partitions()).isBetween(200, 210);
    assertThat(Examples.notices(design))
        .anyMatch(each -> each.contains("`a` and `b` write `orders`"));
  }

  @Test
  @Large
  void aConsumerThatItsDatabaseSlowsGetsPartitionsAndPoolsBeyondTheLimitGetAPooler()
      throws Exception {
    Design design =
        Systems.designWith(
            "engines: {have: [PostgreSQL, Kafka]}\n"
                + "application: {instances: 3}\n"
                + "dataClasses: [{id: orders, reads: 1, writes: 50}, {id: sums, writes: 0}]",
            "{id: a, current: {instances: 900}, endpoints: [{id: sum, consumes: orders, calls:"
                + " [{to: sums.write, times: 40}]}]}");

    assertThat(design.undecided()).extracting(Design.Undecided::id).isEmpty();
    assertThat(design.deployments().getFirst().connections().pooler()).isNotNull();
    double eventSeconds = Systems.predicted(design, "a", "sum").p50Ms() / 1e3;
    assertThat((double) design.topics().getFirst().settings().partitions())
        .isGreaterThan(6)
        .isBetween(2 * 50 * eventSeconds, 2.2 * 50 * eventSeconds + 6);
  }

  @Test
  void aSlowCallThatHardlyVariesGetsTwiceItsTime() throws Exception {
    Design design =
        design(
            "{id: app, endpoints: [{id: get, rate: 1, calls: [pdf.get]}]}",
            provider("pdf", 20_000, 21_000, ""));

    assertThat(endpoint(design, "app", "get").calls().getFirst().timeoutMs())
        .isBetween(39_500.0, 40_500.0);
  }

  @Test
  @Large
  void aDesignWithABulkheadForEachOfManyEndpointsCanBeReadAgain() throws Exception {
    List<String> callers = new ArrayList<>();
    List<String> callees = new ArrayList<>();
    for (int number = 0; number < 65; number++) {
      callers.add("{id: e%d, rate: 1, calls: [b.e%1$d]}".formatted(number));
      callees.add("{id: e%d, calls: [%s]}".formatted(number, number == 0 ? "p.get" : ""));
    }
    Design design =
        design(
            "{id: a, endpoints: %s}".formatted(callers),
            "{id: b, endpoints: %s}".formatted(callees),
            provider("p", 5, 9, ""));
    byte[] written = DesignDocument.write(design).getBytes(StandardCharsets.UTF_8);

    assertThat(service(DesignDocument.read("design.yaml", written), "a").bulkheads()).hasSize(65);
    assertThat(service(design, "a").reasons())
        .filteredOn(reason -> reason.contains("open to"))
        .singleElement()
        .asString()
        .startsWith("Each bulkhead limits the calls");
  }

  @Test
  void aDeadlineThatTheLibraryDoesNotAcceptIsAWarning() throws Exception {
    Design design =
        design(
            "{id: a, endpoints: [{id: get, rate: 0.001, calls: [{to: p.get, times: 500}]}]}",
            provider("p", 500_000, 600_000, ""));

    assertThat(endpoint(design, "a", "get").deadlineMs()).isGreaterThan(86_400_000);
    assertThat(Examples.notices(design)).anyMatch(each -> each.contains("more than a day"));
  }

  @Test
  void aDesignSaysThatItOmitsAssumptions() {
    Design.Assumption one = new Design.Assumption("a", "a", null, "a", "a", null, null);

    assertThat(Design.Assumption.fitted(Collections.nCopies(1_024, one))).containsOnly(one);
    assertThat(Design.Assumption.fitted(Collections.nCopies(1_025, one)))
        .hasSize(1_024)
        .last()
        .matches(last -> last.statement().contains("are omitted"));
  }
}
