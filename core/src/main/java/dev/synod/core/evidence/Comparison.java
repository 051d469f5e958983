package dev.synod.core.evidence;

import dev.synod.core.evidence.Evidence.Latency;
import dev.synod.core.evidence.Evidence.Percentiles;
import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Guarantee;
import java.util.List;

/** A comparison of protocols in the same simulated network, under the same load. */
public record Comparison(Conditions conditions, List<Profile> profiles) {

  public Comparison {
    profiles = List.copyOf(profiles);
  }

  /**
   * The conditions of all runs.
   *
   * @param regions the regions with clients, and the number of nodes
   * @param roundTrips between the regions, each pair once
   * @param readPercent the percentage of reads
   * @param firstSeed the first seed
   * @param seeds the number of seeds
   * @param electionMillis the minimum election timeout
   * @param clientMillis the timeout after which clients ask another node
   */
  public record Conditions(
      List<Site> regions,
      List<RoundTrip> roundTrips,
      int readPercent,
      long firstSeed,
      long seeds,
      double electionMillis,
      double clientMillis,
      Machine machine) {

    public Conditions {
      regions = List.copyOf(regions);
      roundTrips = List.copyOf(roundTrips);
    }

    /** How many nodes there are. */
    public int nodes() {
      return regions.stream().mapToInt(Site::nodes).sum();
    }
  }

  /** A region and how many nodes it has. */
  public record Site(String region, int nodes) {}

  /** How long a message takes from one region to another and back. */
  public record RoundTrip(String from, String to, double millis) {}

  /** How long a node takes for a client's read, for a write, and for another node's message. */
  public record Machine(double readMicros, double writeMicros, double messageMicros) {}

  /**
   * The results of one protocol.
   *
   * @param guarantees the guarantees of the protocol
   * @param expendable the number of nodes that may lose their disks permanently without loss of
   *     acknowledged writes or availability
   * @param latencies the latencies of clients, by region and kind of operation
   * @param read the cost of a read, over all nodes
   * @param write the cost of a write, over all nodes
   */
  public record Profile(
      String protocol,
      List<Guarantee> guarantees,
      int expendable,
      List<Latency> latencies,
      Cost read,
      Cost write,
      Outage outage,
      Capacity capacity) {

    public Profile {
      guarantees = List.copyOf(guarantees);
      latencies = List.copyOf(latencies);
    }

    /**
     * The strongest consistency models that the protocol guarantees; several if none implies the
     * others.
     */
    public List<Consistency> strongest() {
      return Guarantee.strongest(
          guarantees.stream()
              .filter(Consistency.class::isInstance)
              .map(Consistency.class::cast)
              .toList());
    }
  }

  /**
   * The cost of an operation, in addition to the nodes' background work.
   *
   * @param messages messages between nodes
   * @param syncs disk syncs
   */
  public record Cost(double messages, double syncs) {}

  /**
   * How long writes get no answer after a node has crashed. Each seed counts with its worst case of
   * node, clients and key.
   *
   * @param medianMillis over the seeds; infinite if most runs ended before a write was answered
   * @param worstMillis over the seeds; infinite if a run ended before a write was answered
   */
  public record Outage(double medianMillis, double worstMillis) {}

  /**
   * The maximum load of the nodes.
   *
   * @param perSecond the maximum operations a second
   * @param steps the measurements, in ascending order of load
   */
  public record Capacity(double perSecond, List<Step> steps) {
    public Capacity {
      steps = List.copyOf(steps);
    }

    /** The share of the time in which the busiest node worked under the highest load. */
    public double busy() {
      return steps.isEmpty() ? 0 : steps.getLast().busy();
    }
  }

  /**
   * A load that was tried.
   *
   * @param perSecond how many operations were answered
   * @param busy the share of the time in which the busiest node worked
   * @param latency of all operations, from all regions
   */
  public record Step(double perSecond, double busy, Percentiles latency) {}
}
