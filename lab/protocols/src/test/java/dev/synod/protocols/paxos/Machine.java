package dev.synod.protocols.paxos;

import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.JournaledNode;
import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.replication.ManualDisk;

/** What a node runs on: its disk, and the promises that wait for it. Survives the node. */
final class Machine {

  final NodeId id;
  private final Paxos paxos;
  private JournaledNode<?> node;
  final ManualDisk<Effect.Send> disk = new ManualDisk<>();

  Machine(NodeId id, Paxos paxos) {
    this.id = id;
    this.paxos = paxos;
    node = boot();
  }

  JournaledNode<?> node() {
    return node;
  }

  private JournaledNode<?> boot() {
    return (JournaledNode<?>) paxos.create(id);
  }

  /** Loses what was not synced, and has a fresh node. */
  void crash() {
    disk.crash(0);
    node = boot();
  }
}
