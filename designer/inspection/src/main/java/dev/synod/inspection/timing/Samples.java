package dev.synod.inspection.timing;

import java.util.List;

/**
 * Measured durations.
 *
 * @param millis at least one, in ascending order
 */
public record Samples(List<Double> millis) {

  public Samples {
    millis = millis.stream().sorted().toList();
  }

  public int count() {
    return millis.size();
  }

  public double min() {
    return millis.getFirst();
  }

  public double mean() {
    return millis.stream().mapToDouble(each -> each).average().orElseThrow();
  }

  /** The standard deviation, which {@code ping} calls mdev. */
  public double deviation() {
    double mean = mean();
    return Math.sqrt(
        millis.stream().mapToDouble(each -> (each - mean) * (each - mean)).average().orElseThrow());
  }

  /** The shortest duration that this share of all does not exceed. */
  public double quantile(double share) {
    return millis.get(Math.max(0, (int) Math.ceil(share * millis.size()) - 1));
  }
}
