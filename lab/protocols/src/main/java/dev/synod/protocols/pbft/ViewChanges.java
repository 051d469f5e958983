package dev.synod.protocols.pbft;

import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.pbft.PbftMessage.NewView;
import dev.synod.protocols.pbft.PbftMessage.ViewChange;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Replaces a faulty primary (section 4.4). */
final class ViewChanges {

  static final int MOST_DOUBLINGS = 4;

  private final PbftState replica;
  private final Requests requests;
  private final Checkpoints checkpoints;

  /** The latest view change of each member. */
  private final SortedMap<NodeId, ViewChange> latest = new TreeMap<>();

  /** The number of views since the last one with progress. */
  private int failures;

  private boolean timing;

  /** The request whose execution the timer awaits. */
  private Requests.@Nullable Waiting awaited;

  /** This member's own view change, while it waits for the next view. */
  private @Nullable ViewChange own;

  ViewChanges(PbftState replica, Requests requests, Checkpoints checkpoints) {
    this.replica = replica;
    this.requests = requests;
    this.checkpoints = checkpoints;
  }

  // ---- the timer

  /** Starts the timer if a request waits, and stops it if none does. */
  void watch() {
    if (!replica.active) {
      return;
    }
    if (requests.isEmpty()) {
      stopTimer();
    } else if (!timing && !replica.isPrimary()) {
      setTimer();
      awaited = requests.oldest();
    } else if (awaitsNothing()) {
      // Its client has given up, which is no progress: the timer goes on for the next one.
      awaited = requests.oldest();
    }
  }

  /**
   * Requests were executed. If the awaited one is among them, the others get the full timeout
   * again. Other requests do not stop the timer, since a faulty primary may leave out one client
   * forever.
   */
  void progressed() {
    if (replica.active && awaitsNothing()) {
      failures = 0;
      stopTimer();
    }
  }

  private boolean awaitsNothing() {
    return awaited == null || awaited.isOver();
  }

  private void setTimer() {
    timing = true;
    replica.outbox.setTimer(
        PbftTimer.VIEW_CHANGE, replica.config.timeoutNanos() << Math.min(failures, MOST_DOUBLINGS));
  }

  private void stopTimer() {
    if (timing) {
      timing = false;
      replica.outbox.cancelTimer(PbftTimer.VIEW_CHANGE);
    }
  }

  void timedOut() {
    timing = false;
    failures++;
    leaveFor(replica.view + 1);
  }

  // ---- leaving a view

  private void leaveFor(long next) {
    replica.enter(next, null);
    stopTimer();
    replica.outbox.announce(PbftMilestone.VIEW_CHANGE);
    replica.outbox.append(new PbftRecord.View(next, null));
    own = viewChange();
    replica.multicast(own);
  }

  private ViewChange viewChange() {
    List<PreparedCertificate> prepared = new ArrayList<>();
    for (Slot slot : replica.log.all()) {
      if (slot.prepared != null) {
        prepared.add(slot.prepared);
      }
    }
    return new ViewChange(
        replica.view, replica.stable, checkpoints.proof(), prepared, replica.signature());
  }

  /** Repeats the view change while this member waits. */
  void repeat() {
    if (!replica.active) {
      if (own == null || own.stable() != replica.stable) {
        own = viewChange();
      }
      replica.multicast(own);
    }
  }

  /** Receives a view change, and joins it if enough members have left the view. */
  void on(ViewChange message) {
    ViewChange before = latest.get(message.replica());
    if (!message.equals(before) && !replica.certificates.viewChange(message)) {
      return;
    }
    if (before == null || before.view() <= message.view()) {
      latest.put(message.replica(), message);
    }
    if (replica.active && message.view() <= replica.view) {
      showView(message.replica());
      return;
    }
    join();
    if (!replica.active && !timing && changing() >= replica.config.quorum()) {
      setTimer();
    }
  }

  /** Sends the current new view to a member that is behind. */
  void showView(NodeId to) {
    if (replica.begun != null) {
      replica.outbox.send(to, replica.begun);
    }
  }

  /** If f + 1 others want a later view, at least one of them is honest, so this member joins. */
  private void join() {
    long lowest = Long.MAX_VALUE;
    int later = 0;
    for (ViewChange other : latest.values()) {
      if (other.view() > replica.view && !other.replica().equals(replica.self)) {
        later++;
        lowest = Math.min(lowest, other.view());
      }
    }
    if (later > replica.config.faulty()) {
      leaveFor(lowest);
    }
  }

  /** The number of members that have left all views before the awaited one. */
  private int changing() {
    int changing = 0;
    for (ViewChange viewChange : latest.values()) {
      if (viewChange.view() >= replica.view) {
        changing++;
      }
    }
    return changing;
  }

  // ---- entering the next

  /** Whether this member is the primary of the awaited view, and a quorum waits for it. */
  boolean mayBegin() {
    return !replica.active
        && replica.isPrimary()
        && changing() >= replica.config.quorum() // a cheaper test first
        && justification().size() >= replica.config.quorum();
  }

  NewView begin() {
    List<ViewChange> viewChanges = justification();
    NewView newView =
        new NewView(
            replica.view,
            viewChanges,
            Certificates.prePrepares(replica.view, viewChanges, replica.signature()),
            replica.signature());
    enter(newView);
    replica.multicast(newView);
    return newView;
  }

  private List<ViewChange> justification() {
    return latest.values().stream().filter(each -> each.view() == replica.view).toList();
  }

  /** Whether this member can enter the view. */
  boolean accepts(NewView message) {
    boolean awaited =
        message.view() > replica.view || (message.view() == replica.view && !replica.active);
    return awaited && replica.certificates.newView(message);
  }

  void enter(NewView newView) {
    replica.enter(newView.view(), newView);
    stopTimer();
    replica.outbox.announce(PbftMilestone.NEW_VIEW);
    replica.outbox.append(new PbftRecord.View(newView.view(), newView));
    for (ViewChange viewChange : newView.viewChanges()) {
      checkpoints.learn(viewChange.stable(), viewChange.proof());
    }
  }
}
