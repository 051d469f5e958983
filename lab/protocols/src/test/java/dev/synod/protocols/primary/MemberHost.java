package dev.synod.protocols.primary;

import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.Node;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Timer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The disk, clock and timers of a member. They survive its restarts. */
final class MemberHost {

  record Alarm(Timer timer, long atNanos) {}

  private record Held(long writes, Effect.Send send) {}

  final NodeId id;

  /** Null while the computer is down. */
  @Nullable Node node;

  long clockNanos = 1_000_000_000;
  boolean paused;
  boolean diskStuck;
  final TreeMap<Integer, Alarm> alarms = new TreeMap<>();
  private List<JournalRecord> durable = new ArrayList<>();
  private final ArrayDeque<Effect> unsynced = new ArrayDeque<>();
  private final ArrayDeque<Held> held = new ArrayDeque<>();
  private long writes;
  private long flushed;

  MemberHost(NodeId id) {
    this.id = id;
  }

  boolean runs() {
    return node != null && !paused;
  }

  List<JournalRecord> journal() {
    return List.copyOf(durable);
  }

  void write(Effect effect) {
    unsynced.add(effect);
    writes++;
  }

  /** Keeps a promise back if it must wait. */
  boolean holds(Effect.Send send) {
    if (flushed < writes) {
      held.add(new Held(writes, send));
    }
    return flushed < writes;
  }

  boolean canFlush() {
    return runs() && !diskStuck && flushed < writes;
  }

  /** Makes all writes durable, and returns the promises that may leave now. */
  List<Effect.Send> flush() {
    while (!unsynced.isEmpty()) {
      switch (unsynced.remove()) {
        case Effect.Append append -> durable.add(append.record());
        case Effect.Checkpoint checkpoint -> durable = new ArrayList<>(checkpoint.records());
        case Effect other -> throw new IllegalStateException("not a write: " + other);
      }
    }
    flushed = writes;
    List<Effect.Send> released = held.stream().map(Held::send).toList();
    held.clear();
    return released;
  }

  long flushed() {
    return flushed;
  }

  void crash() {
    node = null;
    paused = false;
    unsynced.clear();
    held.clear();
    alarms.clear();
    writes = 0;
    flushed = 0;
  }
}
