package dev.synod.protocols.pbft;

import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.pbft.PbftMessage.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes up for lost messages: members tell each other how far they are, and send again what one of
 * them lacks.
 */
final class Statuses {

  static final int TICKS_A_TIMEOUT = 4;

  private final PbftState replica;
  private final Requests requests;
  private final Checkpoints checkpoints;
  private final Ordering ordering;
  private final ViewChanges viewChanges;

  /** When each member was last sent what it lacked. */
  private final ByMember<Long> helpedNanos = new ByMember<>(new Long[0]);

  private long ticks;

  /** The progress at the last tick. */
  private @Nullable Progress before;

  /** At how many ticks in a row this member has waited for something, at that progress. */
  private int waited;

  private record Progress(long view, boolean active, long complete) {}

  Statuses(
      PbftState replica,
      Requests requests,
      Checkpoints checkpoints,
      Ordering ordering,
      ViewChanges viewChanges) {
    this.replica = replica;
    this.requests = requests;
    this.checkpoints = checkpoints;
    this.ordering = ordering;
    this.viewChanges = viewChanges;
  }

  /**
   * Repeats what may be lost: at each tick of the first timeout without progress, which may save a
   * view change, and otherwise once in a timeout.
   */
  void tick() {
    Progress now = new Progress(replica.view, replica.active, ordering.complete());
    boolean stalled = now.equals(before);
    before = now;
    waited = !waits(now.complete) ? 0 : stalled ? waited + 1 : 1;
    requests.tick();
    if (ticks++ % TICKS_A_TIMEOUT == 0 || (waited > 1 && waited <= TICKS_A_TIMEOUT)) {
      replica.multicast(new Status(now.view, now.complete, stalled, checkpoints.proof()));
      checkpoints.repeat();
      viewChanges.repeat();
    }
    checkpoints.fetch();
    relay();
    replica.outbox.setTimer(PbftTimer.STATUS, tickNanos(), tickNanos() * 5 / 4);
  }

  private boolean waits(long complete) {
    return !replica.active || !requests.isEmpty() || !replica.log.after(complete).isEmpty();
  }

  private long tickNanos() {
    return replica.config.timeoutNanos() / TICKS_A_TIMEOUT;
  }

  private void relay() {
    List<ClientRequest> unordered = requests.unordered();
    if (replica.active && !replica.isPrimary() && !unordered.isEmpty()) {
      replica.outbox.send(replica.primary, new PbftMessage.Relay(unordered));
    }
  }

  /** Helps a member that is behind, unless it was helped just before: it may restart repeatedly. */
  void on(NodeId from, Status message, long nowNanos) {
    if (!message.proof().isEmpty()) {
      checkpoints.learn(message.proof().getFirst().sequence(), message.proof());
    }
    if (!replica.active || message.view() > replica.view) {
      return;
    }
    Long helped = helpedNanos.get(from);
    if (message.view() < replica.view) {
      viewChanges.showView(from);
    } else if (message.stalled() && (helped == null || nowNanos - helped >= tickNanos() / 2)) {
      helpedNanos.put(from, nowNanos);
      ordering.sendAgain(from, message.executed());
    }
  }
}
