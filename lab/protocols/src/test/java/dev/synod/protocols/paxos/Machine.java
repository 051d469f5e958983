package dev.synod.protocols.paxos;

import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.JournaledNode;
import dev.synod.core.protocol.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** What a node runs on: its disk, and the promises that wait for it. Survives the node. */
final class Machine {

  final NodeId id;
  private final Paxos paxos;
  private JournaledNode<?> node;
  private List<JournalRecord> durable = new ArrayList<>();
  private final ArrayDeque<Effect> unsynced = new ArrayDeque<>();
  private final ArrayDeque<Effect.Send> held = new ArrayDeque<>();
  private long writes;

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

  List<JournalRecord> journal() {
    return List.copyOf(durable);
  }

  void write(Effect effect) {
    unsynced.add(effect);
    writes++;
  }

  long writes() {
    return writes;
  }

  boolean isSynced() {
    return unsynced.isEmpty();
  }

  /** Keeps a promise back if it must wait. */
  boolean hold(Effect.Send send) {
    boolean waits = !isSynced();
    if (waits) {
      held.add(send);
    }
    return waits;
  }

  /** Makes all writes durable, and returns the promises that may leave now. */
  List<Effect.Send> flush() {
    for (Effect write : unsynced) {
      if (write instanceof Effect.Append append) {
        durable.add(append.record());
      } else if (write instanceof Effect.Checkpoint checkpoint) {
        durable = new ArrayList<>(checkpoint.records());
      }
    }
    unsynced.clear();
    List<Effect.Send> released = List.copyOf(held);
    held.clear();
    return released;
  }

  /** Loses what was not synced, and has a fresh node. */
  void crash() {
    unsynced.clear();
    held.clear();
    writes = 0;
    node = boot();
  }
}
