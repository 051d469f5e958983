package dev.synod.protocols.raft;

import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Node;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Protocol;
import dev.synod.protocols.replication.ManualDisk;
import org.jspecify.annotations.Nullable;

/** What a node runs on: its disk, and the promises that wait for it. Survives the node. */
final class Machine {

  final NodeId id;
  private final Protocol protocol;

  /** Null while the machine is down. */
  @Nullable Node node;

  /** Counts starts, so that what belongs to an earlier one can be told apart. */
  int starts;

  final ManualDisk<Effect.Send> disk = new ManualDisk<>();

  Machine(NodeId id, Protocol protocol) {
    this.id = id;
    this.protocol = protocol;
  }

  boolean isUp() {
    return node != null;
  }

  Node up() {
    if (node == null) {
      throw new IllegalStateException(id + " is down");
    }
    return node;
  }

  /** Makes a fresh node. */
  Node boot() {
    starts++;
    node = protocol.create(id);
    return node;
  }

  /** Crashes. Of the writes that were not synced the first {@code surviving} happen to survive. */
  void crash(int surviving) {
    disk.crash(surviving);
    node = null;
  }

  int unsyncedWrites() {
    return (int) (disk.writes() - disk.flushed());
  }
}
