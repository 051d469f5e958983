package dev.synod.proof.comparison;

import dev.synod.core.evidence.Comparison.Machine;
import dev.synod.core.evidence.Comparison.RoundTrip;
import dev.synod.core.evidence.Comparison.Site;
import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.topology.Delay;
import dev.synod.core.topology.Place;
import dev.synod.core.topology.Topology;
import dev.synod.design.clouds.CloudRegion;
import dev.synod.design.clouds.Clouds;
import dev.synod.simulator.WorldSpec.Member;
import dev.synod.simulator.network.DelayModel;
import dev.synod.simulator.network.ServiceTimes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The regions, nodes, disks and machines on which protocols are compared. Immutable, and reused,
 * since computing its delay tables takes longer than a run.
 */
public final class Testbed {

  /**
   * The assumption of designs about unknown machines: 20,000 reads or 5,000 writes per second. The
   * time for a message is the reference value of a model of Paxos (Charapko,
   * github.com/acharapko/ppm, paxos_defaults.py).
   */
  private static final Machine USUAL = new Machine(50, 200, 25);

  /** The assumption of designs about disks: a sync takes 1 ms, and 10 ms at the 99th percentile. */
  private static final Delay SYNC = Delay.ofPercentiles(1, 10);

  /** Google's clocks hardly ever drift more (Corbett et al., Spanner, OSDI 2012, section 3). */
  private static final long DRIFT_PER_MILLION = 200;

  private static final long SHORTEST_ELECTION_NANOS = 1_000_000_000;
  private static final int ROUND_TRIPS_OF_AN_ELECTION = 10;
  private static final int ELECTIONS_TO_SETTLE = 6;

  /** The assumption of designs about delays between zones. */
  private static final Delay BETWEEN_ZONES = new Delay.Constant(500_000);

  private static final Delay WITHIN_ZONE = new Delay.Constant(100_000);

  private final Topology topology;
  private final Machine machine;
  private final List<Place> nodes;
  private final DelayModel latencies;
  private final long electionNanos;

  /** A testbed with the machines that designs assume. */
  public Testbed(Topology topology, int nodes) {
    this(topology, nodes, USUAL);
  }

  /**
   * A testbed.
   *
   * @param nodes the number of nodes; the regions get one in turn, each in a zone of its own
   */
  public Testbed(Topology topology, int nodes, Machine machine) {
    this.topology = topology;
    this.machine = machine;
    List<String> regions = topology.regions();
    List<Place> places = new ArrayList<>();
    for (int node = 0; node < nodes; node++) {
      places.add(place(regions.get(node % regions.size()), node / regions.size()));
    }
    this.nodes = List.copyOf(places);
    electionNanos = electionNanos(topology);
    latencies =
        DelayModel.of(
            topology,
            SYNC,
            new ServiceTimes(
                nanos(machine.readMicros()),
                nanos(machine.writeMicros()),
                nanos(machine.messageMicros()),
                settledNanos()));
  }

  /** Cloud regions with their known round trips, and the machines that designs assume. */
  public static Testbed of(List<CloudRegion> regions, int nodes) {
    Map<Topology.Link, Delay> links = new TreeMap<>();
    for (CloudRegion from : regions) {
      for (CloudRegion to : regions) {
        if (!from.equals(to)) {
          links.put(
              new Topology.Link(from.id(), to.id()),
              new Delay.Constant(Clouds.roundTrip(from, to).millis() * 0.5e6));
        }
      }
    }
    List<String> names = regions.stream().map(CloudRegion::id).toList();
    return new Testbed(new Topology(names, links, BETWEEN_ZONES, WITHIN_ZONE), nodes);
  }

  private static long nanos(double micros) {
    return Math.round(micros * 1e3);
  }

  private static Place place(String region, int zone) {
    return new Place(region, "zone-" + (zone + 1));
  }

  private static long electionNanos(Topology topology) {
    double longest =
        topology.links().values().stream().mapToDouble(Delay::meanNanos).max().orElse(0);
    return Math.max(SHORTEST_ELECTION_NANOS, Math.round(2 * ROUND_TRIPS_OF_AN_ELECTION * longest));
  }

  /** The minimum election timeout. */
  public long electionNanos() {
    return electionNanos;
  }

  /** After this time clients ask another node. */
  public long attemptNanos() {
    return electionNanos / 2;
  }

  /** When there is a stable leader, and the load starts. */
  long settledNanos() {
    return ELECTIONS_TO_SETTLE * electionNanos;
  }

  DelayModel latencies() {
    return latencies;
  }

  /** The number of nodes. */
  public int nodes() {
    return nodes.size();
  }

  /**
   * The nodes and their places.
   *
   * @param turn rotates the nodes over the places, so that another node is in the first region
   */
  List<Member> members(int turn) {
    List<Member> members = new ArrayList<>();
    for (int node = 0; node < nodes.size(); node++) {
      members.add(new Member(new NodeId(node), nodes.get((node + turn) % nodes.size())));
    }
    return members;
  }

  /** The description of the cluster for a protocol. */
  Deployment deployment(int turn) {
    SortedMap<NodeId, Place> places = new TreeMap<>();
    members(turn).forEach(member -> places.put(member.id(), member.place()));
    return new Deployment(
        List.copyOf(places.keySet()), List.of(), electionNanos, DRIFT_PER_MILLION, places);
  }

  /** The places of clients: beside each node, and in the regions without nodes. */
  List<Place> clients() {
    Set<Place> places = new LinkedHashSet<>();
    for (String region : topology.regions()) {
      nodes.stream().filter(node -> node.region().equals(region)).forEach(places::add);
      if (places.stream().noneMatch(place -> place.region().equals(region))) {
        places.add(place(region, 0));
      }
    }
    return List.copyOf(places);
  }

  /** The share of all operations that clients in one of these places make. */
  double share(Place client) {
    long beside =
        clients().stream().filter(place -> place.region().equals(client.region())).count();
    return 1.0 / topology.regions().size() / beside;
  }

  /** The nodes, the nearest to a client first. */
  List<NodeId> nearest(Place client, List<Member> members) {
    return members.stream()
        .sorted(
            Comparator.<Member>comparingDouble(member -> roundTripNanos(client, member.place()))
                .thenComparing(Member::place))
        .map(Member::id)
        .toList();
  }

  private double roundTripNanos(Place from, Place to) {
    return topology.delay(from, to).meanNanos() + topology.delay(to, from).meanNanos();
  }

  Machine machine() {
    return machine;
  }

  /** The regions, each with its number of nodes. */
  List<Site> sites() {
    return topology.regions().stream()
        .map(region ->
            new Site(
                region, (int) nodes.stream().filter(node -> node.region().equals(region)).count()))
        .toList();
  }

  /** The round trips between regions, each pair once. */
  List<RoundTrip> roundTrips() {
    List<RoundTrip> roundTrips = new ArrayList<>();
    List<String> regions = topology.regions();
    for (int from = 0; from < regions.size(); from++) {
      for (int to = from + 1; to < regions.size(); to++) {
        double nanos = roundTripNanos(place(regions.get(from), 0), place(regions.get(to), 0));
        roundTrips.add(new RoundTrip(regions.get(from), regions.get(to), nanos / 1e6));
      }
    }
    return roundTrips;
  }
}
