package dev.synod.pages;

import java.util.List;

/**
 * A quorum system with its best strategy.
 *
 * @param goal the measure that the strategy minimises
 * @param bound the lower bound of that measure for all strategies
 * @param measures the measures of the strategy
 * @param nodes the load of each node
 * @param capacities the capacity by read fraction
 * @param failures the probability that no quorum is alive, by that of a node failure
 * @param search the search that found the system
 */
public record QuorumSummary(
    Side reads,
    Side writes,
    String goal,
    double bound,
    Measures measures,
    List<Node> nodes,
    List<Capacity> capacities,
    List<Failure> failures,
    Search search) {

  public QuorumSummary {
    nodes = List.copyOf(nodes);
    capacities = List.copyOf(capacities);
    failures = List.copyOf(failures);
  }

  /**
   * The quorums of reads or of writes.
   *
   * @param quorums the number of minimal quorums
   * @param resilience the number of arbitrary nodes that may fail while a quorum remains
   * @param strategy the probability of each quorum
   */
  public record Side(String expression, long quorums, int resilience, List<Use> strategy) {

    public Side {
      strategy = List.copyOf(strategy);
    }
  }

  /**
   * The measures of a strategy.
   *
   * @param load the fraction of its capacity that the busiest node uses for one operation a second
   * @param capacity the maximum operations a second
   * @param network the expected number of nodes for an operation
   * @param latencyMillis the expected time until a quorum has answered
   */
  public record Measures(double load, double capacity, double network, double latencyMillis) {}

  /** The probability that the strategy uses a quorum. */
  public record Use(List<String> quorum, double probability) {
    public Use {
      quorum = List.copyOf(quorum);
    }
  }

  /**
   * The load of a node when the busiest node is at capacity.
   *
   * @param utilisation the fraction of its capacity that is used
   * @param perSecond the operations a second that it takes part in
   */
  public record Node(String name, double utilisation, double perSecond) {}

  /**
   * The capacity at a read fraction, in operations a second.
   *
   * @param chosen with the strategy
   * @param best with the best strategy for that fraction
   */
  public record Capacity(double readFraction, double chosen, double best) {}

  /** The probabilities that no read quorum and no write quorum is alive. */
  public record Failure(double nodeDown, double noReadQuorum, double noWriteQuorum) {}

  /**
   * A search for a quorum system.
   *
   * @param considered the number of systems; 1 if the system was given
   * @param exhaustive whether all systems were considered
   * @param runnersUp the next best systems
   */
  public record Search(long considered, boolean exhaustive, List<RunnerUp> runnersUp) {
    public Search {
      runnersUp = List.copyOf(runnersUp);
    }

    /** A given system, without a search. */
    public static Search none() {
      return new Search(1, true, List.of());
    }
  }

  /** A system that was not chosen, with its value of the goal's measure. */
  public record RunnerUp(String reads, double value) {}
}
