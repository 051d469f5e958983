package dev.synod.bench.services;

import dev.synod.design.overload.OverloadResult.Effect;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Prints predictions and observations as Markdown. */
final class Report {

  private static final double RATE_TOLERANCE = 0.1;

  record Prediction(Scenario scenario, Settings settings, Result result) {}

  record Comparison(Prediction prediction, Result observed) {
    boolean isRight() {
      return observed.confirms(prediction.result);
    }
  }

  private Report() {}

  static void predictions(List<Prediction> predictions) {
    System.out.println("## Predictions\n");
    System.out.println("| Scenario | Settings | Verdict | Goodput | Recovery |");
    System.out.println("|---|---|---|---|---|");
    for (Prediction each : predictions) {
      row(each, verdict(each.result), goodput(each.result), recovery(each.result));
    }
  }

  static void progress(Prediction prediction, Result observed) {
    System.err.printf(
        "%s with %s settings: %s, goodput %s, recovery %s%s%n",
        prediction.scenario.id(),
        prediction.settings.id(),
        verdict(observed),
        goodput(observed),
        recovery(observed),
        observed.doubts().isEmpty() ? "" : "; invalid: " + String.join("; ", observed.doubts()));
  }

  static void comparisons(List<Comparison> all) {
    System.out.println("\n## Predicted / observed\n");
    System.out.println("| Scenario | Settings | Verdict | Goodput | Recovery | Right |");
    System.out.println("|---|---|---|---|---|---|");
    for (Comparison each : all) {
      row(
          each.prediction,
          both(each, Report::verdict),
          both(each, Report::goodput),
          both(each, Report::recovery),
          each.isRight() ? "yes" : each.observed.doubts().isEmpty() ? "no" : "invalid run");
    }
    System.out.printf(
        "%nRight verdicts: %s of %s. Unknown verdicts (%s) and invalid runs (%s) are not right.%n",
        all.stream().filter(Comparison::isRight).count(),
        all.size(),
        all.stream().filter(each -> each.prediction.result.effect() == Effect.UNKNOWN).count(),
        all.stream().filter(each -> !each.observed.doubts().isEmpty()).count());
    for (Comparison each : all) {
      for (String doubt : each.observed.doubts()) {
        System.out.printf(
            "- %s with %s settings is invalid, because %s.%n",
            each.prediction.scenario.id(), each.prediction.settings.id(), doubt);
      }
    }
  }

  static void traces(CallPaths real, CallPaths traced) {
    System.out.println("\n## Traces\n");
    System.out.println("| Call | Real rate | From traces | Within 10% |");
    System.out.println("|---|---|---|---|");
    Set<String> paths = new TreeSet<>(real.rates().keySet());
    paths.addAll(traced.rates().keySet());
    int close = 0;
    for (String path : paths) {
      double sent = real.rates().getOrDefault(path, 0.0);
      double read = traced.rates().getOrDefault(path, 0.0);
      boolean within = Math.abs(read - sent) <= RATE_TOLERANCE * sent;
      close += within ? 1 : 0;
      System.out.printf(
          Locale.ROOT, "| %s | %.1f/s | %.1f/s | %s |%n", path, sent, read, within ? "yes" : "no");
    }
    System.out.printf(
        "%nThe graph %s recovered, and %s of %s rates are within 10%%.%n",
        real.rates().keySet().equals(traced.rates().keySet()) ? "is" : "is not",
        close,
        paths.size());
  }

  private static void row(Prediction of, String... cells) {
    System.out.printf(
        "| %s | %s | %s |%n", of.scenario.id(), of.settings.id(), String.join(" | ", cells));
  }

  private static String both(Comparison comparison, Function<Result, String> cell) {
    return cell.apply(comparison.prediction.result) + " / " + cell.apply(comparison.observed);
  }

  private static String verdict(Result result) {
    return result.effect() == Effect.CONTAINED
        ? "recovers"
        : result.effect().name().toLowerCase(Locale.ROOT);
  }

  private static String goodput(Result result) {
    return Math.round(100 * result.goodput()) + "%";
  }

  private static String recovery(Result result) {
    return result.recoverySeconds() == null ? "none" : result.recoverySeconds() + " s";
  }
}
