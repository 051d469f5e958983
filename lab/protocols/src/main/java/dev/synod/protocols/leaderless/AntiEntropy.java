package dev.synod.protocols.leaderless;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Outbox;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds differences between replicas and exchanges them. Digests are compared in a hash tree with
 * three levels: partitions, ranges and keys (Dynamo, section 4.7).
 */
final class AntiEntropy {

  private final Leaderless config;
  private final NodeId self;
  private final Outbox output;
  private final VersionStore replica;

  /** The number of comparisons so far. They go to the other members in turn. */
  private int begun;

  AntiEntropy(Leaderless config, NodeId self, Outbox output, VersionStore replica) {
    this.config = config;
    this.self = self;
    this.output = output;
    this.replica = replica;
  }

  /** Starts a comparison with the next member. */
  void begin() {
    List<NodeId> others = config.deployment().voters();
    NodeId next = others.get((self.number() + ++begun) % others.size());
    if (next.equals(self)) {
      next = others.get((self.number() + ++begun) % others.size());
    }
    if (!next.equals(self)) {
      output.send(
          next, new LeaderlessMessage.Compare(LeaderlessMessage.Compare.ALL, replica.partitions()));
    }
  }

  /** Compares the other member's digests of all partitions, or of the ranges of one. */
  void compare(NodeId other, LeaderlessMessage.Compare theirs) {
    int partition = theirs.partition();
    boolean all = partition == LeaderlessMessage.Compare.ALL;
    long[] ours = all ? replica.partitions() : replica.ranges(partition);
    for (int place = 0; place < ours.length; place++) {
      if (ours[place] == theirs.digests()[place]) {
        continue;
      }
      if (!all) {
        int range = partition * PreferenceLists.RANGES + place;
        output.send(other, new LeaderlessMessage.Inventory(range, replica.inventory(range)));
      } else if (config.lists().holds(self, place) && config.lists().holds(other, place)) {
        output.send(other, new LeaderlessMessage.Compare(place, replica.ranges(place)));
      }
    }
  }

  /** Compares the other member's keys of a range and the digests of their versions. */
  void compare(NodeId other, LeaderlessMessage.Inventory theirs) {
    SortedMap<String, Version> different = new TreeMap<>();
    SortedMap<String, Long> ours = replica.inventory(theirs.range());
    ours.forEach((key, digest) -> {
      if (!digest.equals(theirs.digests().get(key))) {
        different.put(key, replica.durable(key));
      }
    });
    for (String key : theirs.digests().keySet()) {
      if (!ours.containsKey(key)) {
        different.put(key, config.nothing());
      }
    }
    if (!different.isEmpty()) {
      output.send(other, new LeaderlessMessage.Rows(different, true));
    }
  }

  /** Receives the other member's versions of keys that differ. */
  void receive(NodeId other, LeaderlessMessage.Rows theirs) {
    SortedMap<String, Version> unknown = new TreeMap<>();
    theirs
        .versions()
        .forEach((key, version) -> {
          Version ours = replica.durable(key);
          if (theirs.asks() && !version.covers(ours)) {
            unknown.put(key, ours);
          }
          replica.store(key, version);
        });
    if (!unknown.isEmpty()) {
      output.send(other, new LeaderlessMessage.Rows(unknown, false));
    }
  }
}
