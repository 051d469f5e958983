package dev.synod.protocols.primary;

import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.primary.PrimaryStandby.Shown;
import dev.synod.protocols.primary.PrimaryStandby.WhenAlone;
import dev.synod.protocols.store.Command;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The primary's part of a member: orders writes, streams them to standbys, and acknowledges them.
 */
final class Primary {

  private final State state;
  private final Clients clients;

  /** Whether this member is surely the primary, as far as its kind of failover allows. */
  private final BooleanSupplier leads;

  private Standby[] standbys = new Standby[0];

  /** The lengths of the logs that count for acknowledgements, for sorting. */
  private long[] flushed = new long[0];

  /** The entry that started the epoch. */
  private long first;

  /** The last entry on the primary's own disk. */
  private long durable;

  /** The last acknowledged write. */
  private long acknowledged;

  /** Whether writes are acknowledged without any standby. */
  private boolean degraded;

  /** The clock when the last write was acknowledged, or none waited. */
  private long progressNanos;

  Primary(State state, BooleanSupplier leads) {
    this.state = state;
    this.leads = leads;
    clients = new Clients(state.outbox);
  }

  /** Starts an epoch, and announces it immediately and with its first entry. */
  void begin() {
    long last = state.log.lastIndex();
    List<NodeId> voters = state.config.deployment().voters();
    standbys =
        state.config.members().stream()
            .filter(member -> !member.equals(state.self))
            .map(member -> new Standby(member, voters.contains(member), last))
            .toArray(Standby[]::new);
    flushed = new long[(int) Arrays.stream(standbys).filter(standby -> standby.counts).count()];
    first = last + 1;
    durable = 0;
    acknowledged = state.replay.applied();
    degraded = false;
    progressNanos = state.nowNanos;
    keepAlive();
    append(null);
  }

  /** Another member is or becomes primary. */
  void end() {
    clients.abandon();
  }

  // Writes

  /** Appends a command to the log. The client is answered when it is acknowledged. */
  void order(long ticket, Command command) {
    append(command);
    clients.await(state.log.lastIndex(), ticket);
  }

  private void append(@Nullable Command command) {
    long index = state.log.lastIndex() + 1;
    state.log.append(List.of(new Entry(index, state.epoch, command)));
    state.outbox.send(state.self, new PrimaryMessage.Flushed(state.epoch, index, state.nowNanos));
  }

  /** The number of writes without acknowledgement. */
  long waiting() {
    return state.log.lastIndex() - acknowledged;
  }

  /**
   * Whether the store has everything that earlier primaries acknowledged: true once the epoch's
   * first entry is acknowledged.
   */
  boolean hasRecovered() {
    return acknowledged >= first;
  }

  /** Whether a member has every entry, and all are acknowledged. */
  boolean hasAll(NodeId member) {
    Standby standby = standby(member);
    return standby != null && standby.flushed == state.log.lastIndex() && waiting() == 0;
  }

  long acknowledged() {
    return acknowledged;
  }

  // Streaming

  private @Nullable Standby standby(NodeId node) {
    for (Standby standby : standbys) {
      if (standby.node.number() == node.number()) {
        return standby;
      }
    }
    return null;
  }

  /** A member's disk has all entries up to an index. */
  void flushed(NodeId from, PrimaryMessage.Flushed message) {
    Standby standby = standby(from);
    if (standby != null) {
      standby.flushed(message.index(), message.clockNanos());
    } else if (from.equals(state.self)) {
      durable = Math.max(durable, message.index());
    }
  }

  /**
   * Streams entries after a disk has got more: to that standby, or to all if it is the primary's
   * own disk, which is always first. Also announces what may be read.
   */
  void ship(NodeId flushed) {
    for (Standby standby : standbys) {
      if (flushed.equals(state.self) || flushed.equals(standby.node)) {
        stream(standby);
      }
      if (standby.shown < state.replay.applied()) {
        send(standby, Math.max(standby.sent, state.log.baseIndex()), List.of());
      }
    }
  }

  /** Sends entries to a member, up to its window. */
  private void stream(Standby standby) {
    PrimaryStandby.Tuning tuning = state.config.tuning();
    while (standby.sent < durable && standby.sent - standby.matched < tuning.windowEntries()) {
      if (state.log.epochAt(standby.sent) == WriteAheadLog.UNKNOWN) {
        restore(standby);
      } else {
        List<Entry> entries =
            state.log.from(
                standby.sent + 1, (int) Math.min(tuning.batchEntries(), durable - standby.sent));
        send(standby, standby.sent, entries);
        standby.sent += entries.size();
      }
    }
  }

  private void send(Standby standby, long previous, List<Entry> entries) {
    standby.shown = state.replay.applied();
    state.outbox.send(
        standby.node,
        new PrimaryMessage.Stream(
            state.epoch,
            previous,
            state.log.epochAt(previous),
            entries,
            state.replay.applied(),
            hasRecovered() && leads.getAsBoolean() ? standby.clockNanos : Standby.NEVER));
  }

  private void restore(Standby standby) {
    BaseBackup backup = state.replay.backup();
    standby.resumeAfter(backup.index());
    state.outbox.send(standby.node, new PrimaryMessage.Restore(state.epoch, backup));
  }

  /** A standby's log does not match what it was sent. It has sent its history. */
  void connect(NodeId from, TimelineHistory history) {
    Standby standby = standby(from);
    if (standby == null) {
      return;
    }
    long fork = state.log.historyFrom(state.log.baseIndex()).forkFrom(history);
    if (fork == TimelineHistory.NO_FORK) {
      restore(standby);
    } else {
      standby.resumeAfter(fork);
      send(standby, fork, List.of());
    }
    stream(standby);
  }

  /**
   * Sends a heartbeat with the primary and the readable entries to all members, and finds out what
   * was lost.
   */
  void keepAlive() {
    for (Standby standby : standbys) {
      send(standby, Math.max(standby.sent, state.log.baseIndex()), List.of());
    }
  }

  // Acknowledgements

  /** Acknowledges entries that are on enough disks, makes them readable, and answers clients. */
  void advance() {
    long replicated = replicated();
    if (degraded && durable >= first && replicated >= durable) {
      degraded = false;
      state.outbox.announce(new PrimaryMilestone.SynchronousAgain(replicated));
    }
    long safe = degraded ? durable : Math.min(durable, replicated);
    if (safe >= first && safe > acknowledged) {
      acknowledged = safe;
      progressNanos = state.nowNanos;
      state.outbox.announce(new PrimaryMilestone.Acknowledged(safe));
    }
    boolean early = state.config.synchrony().shown() == Shown.COMMITTED && durable >= first;
    state.replay.upTo(early ? durable : acknowledged, clients);
    clients.acknowledged(acknowledged);
  }

  /** The last entry on the disks of as many standbys as writes need. */
  private long replicated() {
    int wanted = state.config.synchrony().standbys();
    if (wanted == 0) {
      return Long.MAX_VALUE;
    }
    int count = 0;
    for (Standby standby : standbys) {
      if (standby.counts) {
        flushed[count++] = standby.flushed;
      }
    }
    Arrays.sort(flushed);
    return flushed[count - wanted];
  }

  /** Continues without standbys if that is configured and none has answered for too long. */
  void degradeIfAlone() {
    if (waiting() == 0) {
      progressNanos = state.nowNanos;
    }
    if (isLate() && state.config.synchrony().alone() == WhenAlone.DEGRADE) {
      goOnAlone();
    }
  }

  private boolean isLate() {
    return state.nowNanos - progressNanos >= state.config.deployment().electionTimeoutNanos();
  }

  /** Whether it acknowledges writes without standbys, or would have to. */
  boolean isAlone() {
    return degraded || isLate();
  }

  /** Acknowledges writes without standbys, until these have caught up. */
  void goOnAlone() {
    if (!degraded) {
      degraded = true;
      state.outbox.announce(new PrimaryMilestone.Degraded(durable));
    }
  }

  boolean isDegraded() {
    return degraded;
  }
}
