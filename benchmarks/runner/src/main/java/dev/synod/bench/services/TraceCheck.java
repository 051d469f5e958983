package dev.synod.bench.services;

import dev.synod.design.document.DocumentException;
import dev.synod.design.requirements.Requirements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Records traces of the healthy shop, and compares what {@code init} reads with what happened. */
record TraceCheck(ShopDesign design, Path folder) {

  /** With 600 traces of an endpoint, sampling alone changes its rate by about 3%. */
  private static final String SAMPLED = "0.5";

  private static final int SECONDS = 60;
  private static final int EXPORT_SECONDS = 3;
  private static final String FILE = "traces.jsonl";

  void run() throws IOException, DocumentException {
    Map<String, Double> sent;
    try (Shop shop = new Shop(design, Settings.CURRENT, TraceCheck::agent)) {
      shop.warmUp();
      Map<Jvm, Integer> earlier = new HashMap<>();
      Stopwatch.start().await(EXPORT_SECONDS);
      shop.services().forEach(each -> earlier.put(each, exports(each).size()));
      sent = send(shop);
      Stopwatch.start().await(EXPORT_SECONDS);
      List<String> lines = new ArrayList<>();
      earlier.forEach((each, count) -> exports(each).stream().skip(count).forEach(lines::add));
      Files.write(folder.resolve(FILE), lines);
    }
    Jvm.synod(
        folder, "init", "traced", "--from", FILE, "--sampling", SAMPLED, "--regions", "us-east-1");
    Requirements traced = ShopDesign.read(folder.resolve("traced").resolve("requirements.yaml"));
    Report.traces(
        CallPaths.of(design.requirements(), sent.keySet()).scaledTo(sent),
        CallPaths.of(traced, sent.keySet()));
  }

  /** Returns the requests a second that were sent to each endpoint. */
  private Map<String, Double> send(Shop shop) throws IOException {
    Stopwatch watch = Stopwatch.startSoon();
    List<Clients> clients =
        design.entries().stream()
            .map(entry -> new Clients(shop, entry, watch, second -> 1, SECONDS))
            .toList();
    try {
      Map<String, Double> sent = new HashMap<>();
      for (Clients each : clients) {
        Clients.Count count = each.between(0, SECONDS);
        if (!count.isHealthy()) {
          throw new IOException("the traced services failed without a fault; is the host quiet?");
        }
        sent.put(each.entry().id(), (double) count.sent() / SECONDS);
      }
      return sent;
    } finally {
      clients.forEach(Clients::close);
    }
  }

  private static List<String> exports(Jvm instance) {
    return instance.program().log().lines().filter(line -> line.startsWith("{")).toList();
  }

  /** The bank is a provider, so it records nothing. The others print lines of OTLP JSON. */
  private static List<String> agent(String service) {
    return service.equals(ShopDesign.BANK)
        ? List.of()
        : List.of(
            "-javaagent:" + Jvm.agent(),
            "-Dotel.service.name=" + service,
            "-Dotel.traces.exporter=experimental-otlp/stdout",
            "-Dotel.metrics.exporter=none",
            "-Dotel.logs.exporter=none",
            "-Dotel.bsp.schedule.delay=1000",
            "-Dotel.traces.sampler=parentbased_traceidratio",
            "-Dotel.traces.sampler.arg=" + SAMPLED);
  }
}
