package dev.synod.advisor.sizing;

import dev.synod.advisor.candidate.ReplicaLoad;
import dev.synod.advisor.candidate.ReplicaLoad.Shares;
import dev.synod.advisor.engine.EngineConfiguration;
import dev.synod.advisor.engine.Ordering;
import dev.synod.advisor.infrastructure.Machine;
import dev.synod.advisor.placement.Placement;
import dev.synod.core.topology.Place;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The number of machines for a load.
 *
 * @param groups groups of machines, each with one at every place, that hold the partitions
 * @param readers further machines in the leader's region that only answer reads
 * @param leaders how many machines of a group lead partitions
 * @param utilisation the share of time in which the busiest machine works
 */
public record ClusterSize(int groups, int readers, int leaders, double utilisation) {

  /** The maximum number of groups in a design. */
  static final int MOST_GROUPS = 10_000;

  /**
   * The minimum number of machines; null if no number is enough, because the data cannot be
   * partitioned or one key exceeds a machine.
   *
   * @param offered the load of all classes together
   * @param storageGb the size of one copy of all data
   * @param zones how many zones the leader's region has
   */
  static @Nullable ClusterSize of(
      Placement placement,
      ReplicaLoad offered,
      double storageGb,
      Machine machine,
      EngineConfiguration engine,
      int zones) {
    Shares load = offered.on(machine, Ordering.of(engine));
    double limit = machine.maxUtilisation();
    double alone = load.busiest(1);
    if (alone <= limit && storageGb <= machine.storageGb() && !engine.leadersVote()) {
      return new ClusterSize(1, 0, 1, alone);
    }
    if (engine.partitioning().isEmpty()) {
      return storageGb > machine.storageGb() ? null : readers(placement, load, limit);
    }
    boolean share = placement.isLed() && !engine.ownMachines() && !engine.hasManyProposers();
    int leaders = share ? placement.copiesIn(placement.home()) : 1;
    double most = load.busiest(leaders);
    // The hottest key is on one machine, which also has its share of the other keys.
    double movable = most - load.hottest() / leaders;
    if (load.hottest() >= limit) {
      return null;
    }
    double byLoad = Math.ceil(movable / (limit - load.hottest()) - 1e-9);
    double groups = Math.max(1, Math.max(byLoad, Math.ceil(storageGb / machine.storageGb())));
    if (engine.leadersVote()) {
      groups = withMajority(groups, zones);
    }
    return groups > MOST_GROUPS
        ? null
        : new ClusterSize((int) groups, 0, leaders, movable / groups + load.hottest());
  }

  /**
   * So many groups or a few more, so that most leaders are left when a zone is lost: they elect the
   * successors of the lost ones. Infinite if there are too few zones for that.
   */
  private static double withMajority(double groups, int zones) {
    if (zones < 3) {
      return Double.POSITIVE_INFINITY;
    }
    double enough = groups;
    while (2 * Math.ceil(enough / zones) >= enough) {
      enough++;
    }
    return enough;
  }

  /** Reads that any copy may answer can be spread over more of them; writes cannot. */
  private static @Nullable ClusterSize readers(Placement placement, Shares load, double limit) {
    List<Place> places = placement.all();
    String home = placement.home();
    double stored = load.copies().getFirst();
    double elsewhere = 0;
    for (int i = 0; i < load.copies().size(); i++) {
      boolean atHome = places.get(i).region().equals(home);
      stored = Math.min(stored, load.copies().get(i));
      elsewhere = atHome ? elsewhere : Math.max(elsewhere, load.copies().get(i));
    }
    int copies = 0;
    double reads = 0;
    for (int i = 0; i < load.copies().size(); i++) {
      if (places.get(i).region().equals(home)) {
        copies++;
        reads += load.copies().get(i) - stored;
      }
    }
    double left = limit - stored - load.leading();
    if (left < 0 || elsewhere > limit || reads == 0) {
      return null;
    }
    double needed = 1 + Math.ceil((reads - left) / (limit - stored) - 1e-9);
    return needed > MOST_GROUPS
        ? null
        : new ClusterSize(
            1,
            (int) Math.max(0, needed - copies),
            1,
            stored + (reads + load.leading()) / Math.max(needed, copies));
  }
}
