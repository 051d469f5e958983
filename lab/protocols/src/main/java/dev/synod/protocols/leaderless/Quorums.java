package dev.synod.protocols.leaderless;

import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.leaderless.Options.Reach;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The quorums of a key's replicas, for the coordinators of one region. */
final class Quorums {

  private final Leaderless config;
  private final String region;
  private final Quorum read;
  private final Quorum write;
  private final Quorum settled;

  Quorums(Leaderless config, NodeId coordinator) {
    this.config = config;
    Options options = config.options();
    region = config.deployment().place(coordinator).region();
    long copies = (1L << options.copies()) - 1;
    read = Quorum.of(options.sloppy() ? -1 : copies, options.readQuorum());
    write = Quorum.of(copies, options.writeQuorum());
    settled = Quorum.of(copies, options.copies() - options.readQuorum() + 1);
  }

  /** The members that must answer a read. */
  Quorum read(List<NodeId> list) {
    return config.options().reach() == Reach.GLOBAL ? read : near(list);
  }

  /** The members that must have a write on disk before it is acknowledged. */
  Quorum write(List<NodeId> list) {
    return switch (config.options().reach()) {
      case GLOBAL -> write;
      case LOCAL -> near(list);
      case EACH -> everywhere(list);
    };
  }

  /**
   * The members that must have a version so that no later read misses it: one of each read quorum.
   */
  Quorum settled(List<NodeId> list) {
    return config.options().reach() == Reach.GLOBAL ? settled : write(list);
  }

  /**
   * A majority of the replicas in the coordinator's region, or else in that of the first replica.
   */
  private Quorum near(List<NodeId> list) {
    Map<String, Long> regions = regions(list);
    Long own = regions.get(region);
    return new Quorum(List.of(majority(own == null ? regions.values().iterator().next() : own)));
  }

  private Quorum everywhere(List<NodeId> list) {
    List<Quorum.Part> parts = new ArrayList<>();
    regions(list).values().forEach(members -> parts.add(majority(members)));
    return new Quorum(parts);
  }

  private static Quorum.Part majority(long members) {
    return new Quorum.Part(members, Long.bitCount(members) / 2 + 1);
  }

  /** The replicas in each region, in the order of the list. */
  private Map<String, Long> regions(List<NodeId> list) {
    Map<String, Long> regions = new LinkedHashMap<>();
    for (int place = 0; place < config.options().copies(); place++) {
      regions.merge(
          config.deployment().place(list.get(place)).region(),
          1L << place,
          (one, other) -> one | other);
    }
    return regions;
  }
}
