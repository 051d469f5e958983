package dev.synod.proof.comparison;

import dev.synod.core.topology.Place;
import dev.synod.prover.workload.KeySkew;
import dev.synod.prover.workload.Workload;
import dev.synod.prover.workload.Workload.Arrival;
import java.util.List;
import java.util.function.Function;

/**
 * The clients' load.
 *
 * @param perSecond operations of all regions together, each with the same share; 0 for none
 * @param readPercent the percentage of reads
 * @param keys the number of keys, with a uniform distribution
 */
record Load(double perSecond, int readPercent, int keys) {

  static final Load NONE = new Load(0, 0, 1);

  /**
   * The clients of one place. They open sessions when they need them.
   *
   * @param share of all operations
   * @param asks the operations that a protocol supports for a mix
   */
  Workload.Group group(Place place, double share, Function<Workload.Asks.Mix, Workload.Asks> asks) {
    double rate = Math.max(1, perSecond * share);
    Workload.Asks.Mix mix = new Workload.Asks.Mix(KeySkew.zipf(keys, 0), readPercent, 0);
    return new Workload.Group(
        place, 1, new Arrival.Open(rate), List.of(new Workload.Share(1, asks.apply(mix))));
  }
}
