package dev.synod.bench.services;

import dev.synod.bench.services.Report.Comparison;
import dev.synod.bench.services.Report.Prediction;
import dev.synod.design.document.DocumentException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Predicts each scenario, and then runs it. The system properties {@code synod.bench.rows} and
 * {@code synod.bench.settings} select some of them.
 */
public final class ServiceBenchmark {

  private static final String TRACES = "traces";

  /** The retry budget and the throttle remember the failures of the previous scenario. */
  private static final int DESIGNED_REST_SECONDS = 30;

  private ServiceBenchmark() {}

  /** Prints the comparison as Markdown. */
  public static void run() {
    List<String> rows = selected("synod.bench.rows", rows(Scenario.all()), rows(Scenario.USUAL));
    List<String> both = Stream.of(Settings.values()).map(Settings::id).toList();
    List<String> settings = selected("synod.bench.settings", both, both);
    try {
      Path folder = Files.createTempDirectory("synod-bench-services");
      ShopDesign design = ShopDesign.in(folder);
      List<Prediction> predictions = new ArrayList<>();
      for (Settings each : Settings.values()) {
        for (Scenario scenario : Scenario.all()) {
          if (settings.contains(each.id()) && rows.contains(scenario.id())) {
            predictions.add(new Prediction(scenario, each, design.predict(scenario, each)));
          }
        }
      }
      if (!predictions.isEmpty()) {
        Report.predictions(predictions);
        Report.comparisons(compare(design, predictions));
      }
      if (rows.contains(TRACES)) {
        new TraceCheck(design, folder).run();
      }
      System.out.printf("%nThe design and the traces are in %s.%n", folder);
    } catch (IOException | DocumentException failure) {
      System.err.println("synod bench services: " + failure.getMessage());
      System.exit(1);
    }
  }

  private static List<String> rows(List<Scenario> scenarios) {
    return Stream.concat(scenarios.stream().map(Scenario::id), Stream.of(TRACES)).toList();
  }

  private static List<String> selected(String property, List<String> all, List<String> usual) {
    List<String> wanted =
        List.of(System.getProperty(property, String.join(",", usual)).split(",", -1));
    if (!all.containsAll(wanted)) {
      System.err.printf(
          "synod bench services: %s is %s, expected some of %s%n", property, wanted, all);
      System.exit(2);
    }
    return wanted;
  }

  /**
   * Each set of settings has a shop of its own. They mostly wait, so they run side by side, but
   * only after both have started, which takes all processors.
   */
  private static List<Comparison> compare(ShopDesign design, List<Prediction> predictions) {
    List<Shop> shops = new ArrayList<>();
    try {
      for (Settings settings : predictions.stream().map(Prediction::settings).distinct().toList()) {
        shops.add(new Shop(design, settings, service -> List.of()));
        shops.getLast().warmUp();
      }
      List<CompletableFuture<List<Comparison>>> runs =
          shops.stream()
              .map(shop ->
                  CompletableFuture.supplyAsync(
                      () ->
                          predictions.stream()
                              .filter(each -> each.settings() == shop.settings())
                              .map(each -> new Comparison(each, observe(design, shop, each)))
                              .toList(),
                      Thread.ofPlatform().daemon()::start))
              .toList();
      return runs.stream().flatMap(each -> each.join().stream()).toList();
    } finally {
      shops.forEach(Shop::close);
    }
  }

  /** A run that the host made invalid is repeated once, whatever its verdict was. */
  private static Result observe(ShopDesign design, Shop shop, Prediction prediction) {
    Result first = trial(design, shop, prediction);
    return first.doubts().isEmpty() ? first : trial(design, shop, prediction);
  }

  private static Result trial(ShopDesign design, Shop shop, Prediction prediction) {
    int rest = prediction.settings() == Settings.DESIGNED ? DESIGNED_REST_SECONDS : 0;
    Result observed = new Trial(prediction.scenario(), rest).run(shop, design.entries());
    Report.progress(prediction, observed);
    shop.drain();
    return observed;
  }
}
