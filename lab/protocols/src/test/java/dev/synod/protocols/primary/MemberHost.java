package dev.synod.protocols.primary;

import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Node;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Timer;
import dev.synod.protocols.replication.ManualDisk;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The disk, clock and timers of a member. They survive its restarts. */
final class MemberHost {

  record Alarm(Timer timer, long atNanos) {}

  final NodeId id;

  /** Null while the computer is down. */
  @Nullable Node node;

  long clockNanos = 1_000_000_000;
  boolean paused;
  boolean diskStuck;
  final TreeMap<Integer, Alarm> alarms = new TreeMap<>();
  final ManualDisk<Effect.Send> disk = new ManualDisk<>();

  MemberHost(NodeId id) {
    this.id = id;
  }

  boolean runs() {
    return node != null && !paused;
  }

  boolean canFlush() {
    return runs() && !diskStuck && !disk.isSynced();
  }

  void crash() {
    node = null;
    paused = false;
    disk.crash(0);
    alarms.clear();
  }
}
