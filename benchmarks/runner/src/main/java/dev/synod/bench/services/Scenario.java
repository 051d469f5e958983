package dev.synod.bench.services;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;

/**
 * A fault under a load.
 *
 * @param load a multiple of the stated peak
 */
record Scenario(Disturbance fault, double load) {

  /** These were fixed before the first real run. Do not change them to improve the score. */
  static final List<Scenario> USUAL =
      List.of(
          new Scenario(Disturbance.SLOW_BANK, 1),
          new Scenario(Disturbance.SLOW_BANK, 0.25),
          new Scenario(Disturbance.FAILED_BANK, 1),
          new Scenario(Disturbance.STALLED_WAREHOUSE, 1),
          new Scenario(Disturbance.STALLED_WAREHOUSE, 0.5),
          new Scenario(Disturbance.SLOW_DATABASE, 1),
          new Scenario(Disturbance.SLOW_DATABASE, 0.5),
          new Scenario(Disturbance.FAILOVER, 1),
          new Scenario(Disturbance.BURST, 1),
          new Scenario(Disturbance.BURST, 0.5));

  /** Returns each fault under each load. */
  static List<Scenario> all() {
    return Stream.of(Disturbance.values())
        .flatMap(fault -> Stream.of(1.0, 0.75, 0.5, 0.25).map(load -> new Scenario(fault, load)))
        .toList();
  }

  String id() {
    return fault.id() + "@" + BigDecimal.valueOf(load).stripTrailingZeros().toPlainString();
  }
}
