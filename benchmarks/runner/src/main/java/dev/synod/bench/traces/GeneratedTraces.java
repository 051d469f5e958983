package dev.synod.bench.traces;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.StringJoiner;

/**
 * An OTLP file as the Collector writes it, with a batch of one service in each line. A request
 * passes three services, and each span has a URL or a statement of its own.
 */
final class GeneratedTraces {

  static final int SPANS = 1_000_000;
  static final int ROUTES = 50;

  /** A trace starts every 10 ms, and a quarter of the requests are sampled. */
  static final int REQUESTS_PER_SECOND = 400;

  private static final int SPANS_IN_A_TRACE = 10;
  private static final int TRACES_IN_A_BATCH = 100;
  private static final HexFormat HEX = HexFormat.of();

  private final SplittableRandom random = new SplittableRandom(1);
  private long trace;
  private long startNanos = 1_800_000_000_000_000_000L;

  private GeneratedTraces() {}

  static void write(Path file) throws IOException {
    GeneratedTraces traces = new GeneratedTraces();
    try (Writer out = Files.newBufferedWriter(file)) {
      for (int spans = 0; spans < SPANS; spans += SPANS_IN_A_TRACE * TRACES_IN_A_BATCH) {
        StringJoiner[] batches = {batch("gateway"), batch("checkout"), batch("warehouse")};
        for (int number = 0; number < TRACES_IN_A_BATCH; number++) {
          traces.request(batches[0], batches[1], batches[2], route(number % ROUTES));
        }
        for (StringJoiner batch : batches) {
          out.write(batch.toString());
        }
      }
    }
  }

  private static StringJoiner batch(String service) {
    return new StringJoiner(
        ",",
        "{\"resourceSpans\":[{\"resource\":{\"attributes\":["
            + attributes("service.name", service, "telemetry.sdk.language", "java")
            + "]},\"scopeSpans\":[{\"spans\":[",
        "]}]}]}\n");
  }

  private void request(
      StringJoiner gateway, StringJoiner checkout, StringJoiner warehouse, String route) {
    trace = random.nextLong();
    startNanos += 10_000_000;
    gateway.add(server(1, 0, route, 0, 99));
    gateway.add(client(2, 1, "checkout", 1, 98));
    checkout.add(server(3, 2, route, 2, 97));
    checkout.add(query(4, 3, "select * from orders where id = ", 3, 5));
    checkout.add(client(5, 3, "warehouse", 6, 20));
    warehouse.add(server(6, 5, "/reserve", 7, 19));
    warehouse.add(query(7, 6, "select * from stock where id = ", 8, 10));
    warehouse.add(query(8, 6, "update stock set count = count - 1 where id = ", 11, 15));
    checkout.add(client(9, 3, "bank.example", 21, 40 + random.nextInt(40)));
    checkout.add(query(10, 3, "insert into orders select * from carts where id = ", 85, 90));
  }

  private String server(int id, int parent, String route, int fromMs, int toMs) {
    String attributes =
        http(
            "http.route", route + "/{id}",
            "url.path", route + "/" + random.nextInt(1 << 30),
            "user_agent.original", "Java-http-client/21");
    return span(id, parent, 2, "POST " + route + "/{id}", fromMs, toMs, attributes);
  }

  private String client(int id, int parent, String host, int fromMs, int toMs) {
    String url = "http://" + host + ":8080/items/" + random.nextInt(1 << 30);
    return span(id, parent, 3, "POST", fromMs, toMs, http("server.address", host, "url.full", url));
  }

  private String query(int id, int parent, String sql, int fromMs, int toMs) {
    String attributes =
        attributes(
            "db.system.name", "postgresql",
            "db.namespace", "shop",
            "server.address", "db",
            "db.query.text", sql + random.nextInt(1 << 30),
            "thread.name", "http-nio-8080-exec-1");
    return span(id, parent, 3, "shop", fromMs, toMs, attributes);
  }

  private String span(
      int id, int parent, int kind, String name, int fromMs, int toMs, String attributes) {
    return "{\"traceId\":\""
        + HEX.toHexDigits(trace).repeat(2)
        + ("\",\"spanId\":\"" + HEX.toHexDigits(trace + id))
        + ("\",\"parentSpanId\":\"" + (parent == 0 ? "" : HEX.toHexDigits(trace + parent)))
        + ("\",\"traceState\":\"ot=th:c\",\"name\":\"" + name + "\",\"kind\":" + kind)
        + (",\"startTimeUnixNano\":\"" + (startNanos + fromMs * 1_000_000L))
        + ("\",\"endTimeUnixNano\":\"" + (startNanos + toMs * 1_000_000L))
        + ("\",\"attributes\":[" + attributes + "],\"status\":{}}");
  }

  private static String http(String... pairs) {
    return attributes("http.request.method", "POST", "http.response.status_code", "200")
        + ","
        + attributes(pairs);
  }

  private static String attributes(String... pairs) {
    StringJoiner list = new StringJoiner(",");
    for (int index = 0; index < pairs.length; index += 2) {
      list.add(
          "{\"key\":\""
              + pairs[index]
              + "\",\"value\":{\"stringValue\":\""
              + pairs[index + 1]
              + "\"}}");
    }
    return list.toString();
  }

  /** A segment with digits would be taken for a value. */
  private static String route(int number) {
    return "/r" + (char) ('a' + number / 26) + (char) ('a' + number % 26);
  }
}
