package dev.synod.inspection.traces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.synod.design.document.DocumentException;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.inspection.spans.TraceException;
import dev.synod.inspection.traces.Recording.Part;
import dev.synod.inspection.traces.TracedSystem.Call;
import dev.synod.inspection.traces.TracedSystem.DataClass;
import dev.synod.inspection.traces.TracedSystem.Endpoint;
import dev.synod.inspection.traces.TracedSystem.Latency;
import dev.synod.inspection.traces.TracedSystem.Service;
import dev.synod.inspection.traces.Traces.Missing;
import dev.synod.inspection.workload.YamlText;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TracesTest {

  @TempDir private Path folder;

  private final Recording recording = new Recording();

  private TracedSystem system() {
    return recording.read(folder).system(new Scale.Total(10));
  }

  private static Map<String, Endpoint> endpoints(TracedSystem system) {
    Map<String, Endpoint> all = new TreeMap<>();
    for (Service service : system.services()) {
      service.endpoints().forEach(each -> all.put(service.id() + "." + each.id(), each));
    }
    return all;
  }

  /** Each endpoint as in "a.x 10/s: b.y*2, [c.z | d.w]", with its rate from outside. */
  private static List<String> graph(TracedSystem system) {
    List<String> lines = new ArrayList<>();
    endpoints(system)
        .forEach((name, endpoint) -> {
          String steps =
              endpoint.steps().stream()
                  .map(step -> {
                    String calls =
                        step.calls().stream()
                            .map(TracesTest::call)
                            .collect(Collectors.joining(" | "));
                    return step.concurrent() ? "[" + calls + "]" : calls;
                  })
                  .collect(Collectors.joining(", "));
          String rate = endpoint.rate() == 0 ? "" : " " + YamlText.number(endpoint.rate()) + "/s";
          lines.add(name + rate + (steps.isEmpty() ? "" : ": " + steps));
        });
    return lines;
  }

  private static String call(Call call) {
    return call.to()
        + (call.times() == 1 ? "" : "*" + YamlText.number(call.times()))
        + (call.optional() ? "?" : "")
        + (call.attempts() == 1 ? "" : " tried " + call.attempts())
        + (call.holds() == null ? "" : " holds " + call.holds());
  }

  private static String text(TracedSystem system) {
    return TracedRequirements.text("synod design", "shop", List.of("eu-west-1"), system);
  }

  private Requirements accepted(TracedSystem system) throws IOException, DocumentException {
    return RequirementsReader.read(
        Files.writeString(folder.resolve("requirements.yaml"), text(system)));
  }

  @Test
  void callsKeepTheirOrderConcurrencyAndNumber() {
    for (int number = 0; number < 4; number++) {
      Part request = recording.request("shop", "/buy");
      request.call("z", "/first", 1, 10);
      request.call("b", "/left", 10, 30);
      request.call("c", "/right", 11, 25);
      for (int turn = 0; turn < 3; turn++) {
        request.call("d", "/loop", 30 + 10 * turn, 35 + 10 * turn);
        request.call("e", "/loop", 35 + 10 * turn, 40 + 10 * turn);
        request.call("f", "/fan", 60, 70);
      }
      if (number == 0) {
        request.call("g", "/rare", 80, 90);
      }
      request.call("h", "/later", 99, 200);
    }

    assertThat(graph(system()))
        .contains(
            "shop.get-buy 10/s: z.post-first, [b.post-left | c.post-right], d.post-loop*3,"
                + " e.post-loop*3, [f.post-fan*3], g.post-rare*0.25, h.post-later?");
  }

  @Test
  void skewedServersChangeNeitherTheOrderNorTheOwnTime() {
    Part request = recording.request("shop", "/buy");
    request.client("b", 10, 40).child("b", "SERVER", "late", 500, 520);
    request.client("c", 50, 90).child("c", "SERVER", "early", -65, 600);
    request.client("d", 55, 80).child("d", "SERVER", "early", -900, -890);
    TracedSystem system = system();

    assertThat(graph(system)).contains("shop.get-buy 10/s: b.late, [c.early | d.early]");
    assertThat(endpoints(system).get("shop.get-buy"))
        .extracting(Endpoint::latency)
        .isEqualTo(new Latency(1, 100, 100, 30));
  }

  @Test
  void serversWithoutClientSpansOverlapOnlyIfTheirDurationsProveIt() {
    Part request = recording.request("shop", "/buy");
    request.child("b", "", "one", 10, 40);
    request.child("c", "", "two", 11, 40);
    TracedSystem system = system();

    assertThat(graph(system)).contains("shop.get-buy 10/s: b.one, c.two");
    assertThat(system.notes()).anyMatch(note -> note.contains("without a client span (2)"));

    request.with("duration", 50_000);

    assertThat(graph(system())).contains("shop.get-buy 10/s: [b.one | c.two]");
  }

  @Test
  void retriesRedirectsAndHedgesAreNotRepetitions() {
    Part request = recording.request("shop", "/buy");
    request.client("a", 1, 2).tag("error", "");
    request.client("a", 3, 4).tag("http.status_code", "503").answeredBy("a", "/x");
    request.client("a", 5, 6).answeredBy("a", "/x");
    request.client("moved", 10, 11).tag("http.status_code", "302");
    request.client("moved", 12, 13).tag("http.request.resend_count", "1");
    Part calling = request.local("synod.calling", 20, 40);
    calling.local("synod.attempt", 20, 40).client("hedged", 20, 40);
    calling.local("synod.attempt", 25, 35).client("hedged", 25, 35);
    request.client("items", 50, 51).tag("http.status_code", "404").tag("error", "true");
    request.client("items", 52, 53);

    assertThat(graph(system()))
        .contains(
            "shop.get-buy 10/s: a.post-x tried 3, moved.post, hedged.post tried 2, items.post*2");
  }

  @Test
  void sharedIdsAndPartialRecordsAreOneCall() {
    Part request = recording.request("shop", "/buy");
    Part client = request.client("b", 10, 40);
    Part server = request.child("b", "SERVER", "post", 11, 39).with("id", client.id());
    request.child("b", "", "post /stock/{id}", 39, 39).with("id", client.id()).with("duration", "");
    request.client("b", 10, 40).with("id", client.id());
    server.query("update stock set n = n - 1", 12, 20);
    request.client("abandoned", 50, 60).with("duration", "");

    assertThat(graph(system()))
        .containsExactly("b.post-stock-id: stock.modify", "shop.get-buy 10/s: b.post-stock-id");
  }

  @Test
  void nestedSpansOfOneCallCountOnce() {
    Part inner = recording.trace("shop", "SERVER", "GET").child("shop", "SERVER", "GET", 0, 99);
    inner.tag("uri", "/buy/{id}").tag("outcome", "SUCCESS");
    Part http = inner.client("b", 10, 40).client("b", 11, 39);
    http.child("shop", "CLIENT", "dns", 11, 12);
    http.answeredBy("b", "/x");
    inner.query("select * from orders", 50, 60).client("dynamodb", 51, 59);

    assertThat(graph(system()))
        .containsExactly("b.post-x", "shop.get-buy-id 10/s: b.post-x, orders.select");
  }

  @Test
  void lostSpansMakeNeitherEntriesNorProviders() {
    for (int number = 0; number < 5; number++) {
      Part client = recording.request("shop", "/buy").client("10.0.0.1", 10, 20);
      Part server = client.answeredBy("stock", "/take");
      if (number == 0) {
        server.query("select 2 from stock", 11, 12);
        server.query("select 2 from stock", 13, 14);
        server.lose();
      } else if (number == 1) {
        client.lose();
      }
    }
    TracedSystem system = system();

    assertThat(graph(system))
        .containsExactly("shop.get-buy 10/s: stock.post-take*0.8", "stock.post-take");
    assertThat(String.join("\n", system.notes()))
        .contains("not counted as entries (1)", "traced service (1)", "missing are left out (2)");
  }

  @Test
  void requestsFromAnUntracedGatewayAreTheLoad() {
    recording.request("shop", "/buy").with("parentId", "fff");
    TracedSystem system = system();

    assertThat(graph(system)).containsExactly("shop.get-buy 10/s");
    assertThat(system.notes()).anyMatch(note -> note.contains("not in the traces"));
  }

  @Test
  void providersHaveTheLatencyOfTheirAnsweredCalls() throws Exception {
    for (int millis = 1; millis <= 100; millis++) {
      recording.request("shop", "/buy").client("api.bank.example", 0, millis);
    }
    recording.request("shop", "/buy").client("api.bank.example", 0, 0).tag("error", "refused");

    assertThat(text(system())).contains("id: api-bank-example", "latencyMs: {p50: 50, p99: 99}");
    assertThat(accepted(system()).services().getLast().external()).isTrue();
  }

  @Test
  void connectionSpansShowHeldConnectionsAndAreNoOperations() {
    Part request = recording.request("shop", "/buy");
    request.client("before", 1, 5);
    request.child("shop", "CLIENT", "connection", 10, 90).tag("jdbc.datasource.name", "shop");
    request.query("", 10, 11).with("name", "shop").tag("db.system", "postgresql");
    request.client("bank", 20, 70);
    request.query("insert into orders values (?)", 71, 80);
    request.query("COMMIT", 81, 85);

    assertThat(graph(system()))
        .contains("shop.get-buy 10/s: before.post, bank.post holds orders, orders.insert");
  }

  @Test
  void consumersAreNotOnTheCallersPath() throws Exception {
    Part request = recording.request("shop", "/buy");
    Part sent = request.child("shop", "PRODUCER", "send", 1, 2).tag("kafka.topic", "orders");
    request.query("insert into orders values (?)", 3, 4);
    Part poll = sent.child("mail", "CONSUMER", "poll", 500, 501).tag("rabbit.queue", "queue");
    poll.child("mail", "CONSUMER", "process", 501, 600).client("smtp", 510, 590);
    recording.trace("audit", "CONSUMER", "process").tag("messaging.destination.name", "logins");
    TracedSystem system = system();

    assertThat(graph(system))
        .containsExactly(
            "audit.consume-logins 10/s",
            "mail.consume-orders 10/s: smtp.post",
            "shop.get-buy 10/s: orders-events.publish, orders.insert",
            "smtp.post");
    assertThat(accepted(system).services().get(1).endpoints().getFirst().consumes())
        .isEqualTo("orders-events");
  }

  @Test
  void healthChecksAreLeftOutWithTheirCalls() {
    recording.request("shop", "/actuator/health").query("select * from probes", 1, 2);
    recording.trace("shop", "SERVER", "GET").tag("url.path", "/healthz");
    recording.trace("shop", "SERVER", "grpc.health.v1.Health/Check");

    assertThatThrownBy(this::system)
        .isInstanceOf(TraceException.class)
        .hasMessageContaining("apart from health checks");

    recording.request("shop", "/patients/{id}/health");

    assertThat(graph(system())).containsExactly("shop.get-patients-id-health 10/s");
    assertThat(system().dataClasses()).isEmpty();
  }

  @Test
  void cyclesAreCutWithoutLosingLoad() throws Exception {
    Part back = recording.request("a", "/x").call("b", "/y", 1, 90).client("a", 2, 80);
    back.child("a", "SERVER", "GET", 3, 70).tag("http.route", "/x");
    TracedSystem system = system();

    assertThat(graph(system)).containsExactly("a.get-x 20/s: b.post-y*0.5", "b.post-y");
    assertThat(system.notes()).anyMatch(note -> note.endsWith("b.post-y -> a.get-x."));
    assertThat(accepted(system).services().getLast().endpoints().getFirst().perSecond())
        .isEqualTo(10);
  }

  @Test
  void namesBecomeValidAndDistinct() throws Exception {
    Part request = recording.request("Bücher: #1\n", "/a/b");
    request.call("orders", "/a-b", 1, 2);
    request.call("orders", "/a/b", 3, 4);
    request.call("null", "/", 5, 6);
    request.call("注文", "/", 7, 8);
    request.call("007", "/", 9, 10);
    request.query("select * from orders", 11, 12).tag("db.name", "east");
    request.query("select * from orders", 13, 14).tag("db.name", "west");
    TracedSystem system = system();

    assertThat(endpoints(system).keySet())
        .containsExactly(
            "007.post",
            "Bucher-1.get-a-b",
            "null.post",
            "orders.post-a-b",
            "orders.post-a-b-2",
            "unnamed.post");
    assertThat(system.dataClasses())
        .extracting(DataClass::id)
        .containsExactly("orders-data", "west-orders");
    assertThat(accepted(system).services()).hasSize(5);
  }

  @ParameterizedTest
  @CsvSource({
    "/orders/{id}, GET /orders/{id}",
    "/orders/:id/items/<int:item>, GET /orders/{id}/items/{item}",
    "/files/{name:.+}/**, GET /files/{name}/**",
    "/orders/4711,",
    "/bücher,",
    "orders,"
  })
  @Large
  void routeIsWrittenOnlyIfSpringCanMatchIt(String traced, String route) throws Exception {
    recording.request("shop", traced);

    assertThat(accepted(system()).services().getFirst().endpoints().getFirst().route())
        .isEqualTo(route);
  }

  @Test
  @Large
  void systemBeyondTheLimitsIsMergedAndKeepsItsLoad() throws Exception {
    Part request = recording.request("shop", "/buy");
    for (int number = 0; number < 1_100; number++) {
      String name = "n" + (char) ('a' + number % 26) + "-" + (char) ('a' + number / 26 % 26);
      Part server =
          request.call("s" + number % 70, "/" + name + "/{id}/" + name + "/v" + number / 676, 1, 2);
      server.query("select * from t" + number % 70, 1, 2);
    }
    TracedSystem system = system();
    Requirements requirements = accepted(system);

    assertThat(requirements.services()).hasSize(64);
    assertThat(requirements.dataClasses()).hasSize(64);
    assertThat(
            requirements.services().stream()
                .flatMap(service -> service.endpoints().stream())
                .mapToDouble(endpoint -> endpoint.perSecond())
                .sum())
        .isCloseTo(11_010, within(1.0));
    assertThat(String.join("\n", system.notes()))
        .contains("busy services", "busy data classes", "busy endpoints", "at most 64 calls");
  }

  @Test
  void valuesInNamesAndAttributesAreNotCopied() {
    Part request = recording.trace("shop", "SERVER", "GET /users/secret/cart?token=secret");
    request.tag("http.url", "http://secret:secret@shop/secret").tag("user.email", "secret");
    request.query("select * from users where name = 'x from secret' -- secret", 1, 2);
    request.query("GET session:secret", 3, 4).tag("db.system", "redis");
    request.client("bank", 5, 6).tag("uri", "/accounts/secret").with("name", "POST /x/secret");
    request.client("", 7, 8).tag("url.full", "https://secret:secret@192.0.2.77/secret");
    request.child("mail", "", "send to secret", 9, 10);
    request.child("mail", "", "secret@example.com", 11, 12);
    request.child("shop", "PRODUCER", "secret", 13, 14).tag("kafka.topic", "user.4711.secret");
    request.call("orders", "/orders/4711/secret@example.com", 15, 16);
    for (int number = 0; number < 70; number++) {
      request.child("profiles", "SERVER", "GET /secret" + number, 20, 21);
    }

    for (int number = 0; number < 10; number++) {
      recording.trace("shop", "SERVER", "GET /users/secret");
    }

    assertThat(text(system()))
        .contains("get-users", "users.select", "shop-redis.select", "profiles.get")
        .doesNotContain("secret", "4711", "192");
  }

  @Test
  void eachTraceCountsByItsOwnProbabilityAndPausesDoNot() {
    for (int number = 0; number < 20; number++) {
      recording.request("shop", "/rare").tag("w3c.tracestate", "ot=th:0");
      Part sampled = recording.request("shop", "/busy").tag("w3c.tracestate", "ot=th:c");
      sampled.call("stock", "/take", 1, 2);
      recording.pause(number == 10 ? 86_400_000 : 0);
    }
    Traces traces = recording.read(folder);

    assertThat(traces.missing()).isEqualTo(Missing.NOTHING);
    assertThat(graph(traces.system(new Scale.Stated())))
        .contains("shop.get-busy 20/s: stock.post-take", "shop.get-rare 5/s");
    assertThat(graph(traces.system(new Scale.Total(100)))).contains("shop.get-rare 20/s");
    assertThat(traces.system(new Scale.Stated()).notes()).anyMatch(note -> note.contains("gap"));
  }

  @Test
  void ratesAreNeverGuessed() {
    recording.request("shop", "/buy").tag("sampler.type", "const").tag("sampler.param", "1");

    assertThat(recording.read(folder).missing()).isEqualTo(Missing.RATE);

    for (int number = 0; number < 19; number++) {
      recording.request("shop", "/buy");
    }
    Traces traces = recording.read(folder);

    assertThat(traces.missing()).isEqualTo(Missing.SAMPLING);
    assertThatThrownBy(() -> traces.system(new Scale.Stated()))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(graph(traces.system(new Scale.Sampling(0.1)))).containsExactly("shop.get-buy 100/s");
    assertThatThrownBy(() -> traces.system(new Scale.Sampling(1e-9)))
        .hasMessageContaining("more than 10,000,000 requests/s");
  }

  @Test
  @Scaled
  @Large
  void anyTreeOfSpansGivesValidRequirements() throws Exception {
    List<String> kinds = List.of("SERVER", "CLIENT", "CLIENT", "", "PRODUCER", "CONSUMER");
    for (int seed = 0; seed < Cases.of(40, 5_000); seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Recording tangle = new Recording();
      List<Part> parts = new ArrayList<>(List.of(tangle.request("s0", "/x")));
      for (int number = 0; number < 25; number++) {
        Part parent = parts.get(random.nextInt(parts.size()));
        int start = random.nextInt(100);
        Part part =
            parent.child(
                "s" + random.nextInt(3),
                kinds.get(random.nextInt(kinds.size())),
                "n" + random.nextInt(2),
                start,
                start + random.nextInt(50));
        switch (random.nextInt(12)) {
          case 0 -> part.with("id", parent.id());
          case 1 -> part.with("duration", "");
          case 2 -> part.with("parentId", Integer.toHexString(2 + random.nextInt(40)));
          case 3 -> part.tag("db.statement", "select * from s1");
          case 4 -> part.tag("error", "true").tag("peer.service", "s2");
          case 5 -> part.tag("url.path", "/health").tag("http.method", "GET");
          case 6 -> part.tag("messaging.system", "kafka").tag("messaging.operation", "receive");
          default -> part.tag("server.address", "host");
        }
        parts.add(part);
      }

      assertThat(accepted(tangle.read(folder).system(new Scale.Total(10))).services())
          .as("seed %d", seed)
          .isNotEmpty();
    }
  }
}
