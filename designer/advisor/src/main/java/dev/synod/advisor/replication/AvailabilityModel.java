package dev.synod.advisor.replication;

import dev.synod.core.topology.Place;
import dev.synod.design.architecture.ClassDesign.Access;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * How often the operations of a configuration complete: exact, given the layout, in time that grows
 * with the square of the replicas. Time that passes until a failure is noticed and a leader elected
 * is not in it.
 */
public final class AvailabilityModel {

  private final ReplicaGroup configuration;
  private final Layout layout;
  private final LeaderSuccession leadership;
  private final Connectivity connectivity;

  /** The regions that have replicas, in the order of their names. */
  private final List<String> regions;

  private AvailabilityModel(
      ReplicaGroup configuration,
      Layout layout,
      LeaderSuccession leadership,
      Connectivity connectivity) {
    this.configuration = configuration;
    this.layout = layout;
    this.leadership = leadership;
    this.connectivity = connectivity;
    regions = configuration.replicas().stream().map(Place::region).distinct().sorted().toList();
  }

  /**
   * With elections, without a partition.
   *
   * @param layout its nodes are the configuration's replicas, in the same order; its regions hold
   *     those of the clients that will be asked about
   */
  public static AvailabilityModel of(ReplicaGroup configuration, Layout layout) {
    if (!layout.nodes().stream()
        .map(Layout.Node::place)
        .toList()
        .equals(configuration.replicas())) {
      throw new IllegalArgumentException(
          "expected nodes at " + configuration.replicas() + ", found " + layout.nodes());
    }
    return new AvailabilityModel(
        configuration, layout, LeaderSuccession.ELECTED, new Connectivity.Whole());
  }

  /** All nodes, zones and regions alike. */
  public static AvailabilityModel of(
      ReplicaGroup configuration, DomainAvailability causes, Collection<String> clientRegions) {
    Layout layout = Layout.of(configuration.replicas(), causes);
    for (String region : clientRegions) {
      layout = layout.withRegion(region, causes.region());
    }
    return of(configuration, layout);
  }

  /** A copy with another rule for the leader. */
  public AvailabilityModel with(LeaderSuccession other) {
    return new AvailabilityModel(configuration, layout, other, connectivity);
  }

  /** The same during a partition. */
  public AvailabilityModel during(Connectivity partition) {
    return new AvailabilityModel(configuration, layout, leadership, partition);
  }

  /**
   * Whether an operation completes while all nodes are up: the effect of the partition alone on the
   * clients of a region.
   */
  public boolean completes(Access operation, String clientRegion) {
    List<String> side = side(clientRegion);
    long all = replicas(side::contains);
    boolean withFirst = side.contains(configuration.replicas().getFirst().region());
    return demands(operation).stream()
        .anyMatch(demand ->
            switch (demand.by()) {
              case ANY -> all >= demand.quorum();
              case FIRST -> withFirst && all >= demand.quorum();
              case REGION ->
                  side.stream().anyMatch(region -> replicas(region::equals) >= demand.quorum());
            });
  }

  private long replicas(Predicate<String> region) {
    return configuration.replicas().stream().map(Place::region).filter(region).count();
  }

  /** The regions with replicas that the clients of a region reach. */
  private List<String> side(String clientRegion) {
    return regions.stream()
        .filter(
            region -> region.equals(clientRegion) || connectivity.delivers(clientRegion, region))
        .toList();
  }

  /**
   * How often an operation completes for the clients of a region.
   *
   * @throws IllegalArgumentException if the layout does not know the region
   */
  public OperationAvailability of(Access operation, String clientRegion) {
    Availability region = layout.region(clientRegion);
    Layout regionUp = layout.withRegion(clientRegion, Availability.ALWAYS);
    Availability given = completing(operation, clientRegion, regionUp);
    return new OperationAvailability(
        given, region.and(given), completing(operation, clientRegion, layout));
  }

  private List<RequiredQuorum> demands(Access operation) {
    return RequiredQuorum.of(configuration, operation, leadership);
  }

  private Availability completing(Access operation, String clientRegion, Layout given) {
    SortedMap<String, UpNodeCounts> counts = UpNodeCounts.byRegion(given);
    counts.keySet().retainAll(side(clientRegion));
    List<RequiredQuorum> demands = demands(operation);
    return demands.stream().allMatch(demand -> demand.by() == RequiredQuorum.By.REGION)
        ? eachRegionAlone(counts.values(), demands)
        : together(counts.values(), demands);
  }

  private static Availability eachRegionAlone(
      Collection<UpNodeCounts> side, List<RequiredQuorum> demands) {
    int quorum = demands.stream().mapToInt(RequiredQuorum::quorum).min().orElseThrow();
    Availability any = Availability.NEVER;
    for (UpNodeCounts region : side) {
      any = any.or(region.atLeast(quorum));
    }
    return any;
  }

  private static Availability together(
      Collection<UpNodeCounts> regions, List<RequiredQuorum> demands) {
    UpNodeCounts side = UpNodeCounts.NONE;
    for (UpNodeCounts region : regions) {
      side = side.and(region);
    }
    CompensatedSum up = new CompensatedSum();
    CompensatedSum down = new CompensatedSum();
    for (int serving = 0; serving <= side.most(); serving++) {
      int count = serving;
      boolean byAny =
          demands.stream().anyMatch(demand -> !demand.byFirst() && count >= demand.quorum());
      boolean byFirst = byAny || demands.stream().anyMatch(demand -> count >= demand.quorum());
      (byAny ? up : down).add(side.without(serving));
      (byFirst ? up : down).add(side.with(serving));
    }
    return new Availability(up.value(), down.value());
  }
}
