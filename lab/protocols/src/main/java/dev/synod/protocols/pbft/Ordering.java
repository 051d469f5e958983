package dev.synod.protocols.pbft;

import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.pbft.PbftMessage.Commit;
import dev.synod.protocols.pbft.PbftMessage.NewView;
import dev.synod.protocols.pbft.PbftMessage.PrePrepare;
import dev.synod.protocols.pbft.PbftMessage.Prepare;
import java.util.List;

/** The normal case (section 4.2): three phases order each batch, and then it is executed. */
final class Ordering {

  private static final int MOST_SENT_AGAIN = 32;

  private final PbftState replica;
  private final Requests requests;
  private final Checkpoints checkpoints;

  /** The last sequence number that the primary assigned. */
  private long lastGiven;

  Ordering(PbftState replica, Requests requests, Checkpoints checkpoints) {
    this.replica = replica;
    this.requests = requests;
    this.checkpoints = checkpoints;
  }

  /** If this is the primary, assigns sequence numbers to waiting requests. */
  void propose() {
    if (!replica.active || !replica.isPrimary()) {
      return;
    }
    lastGiven = Math.max(lastGiven, replica.stable);
    while (lastGiven < replica.stable + replica.config.assignable()
        && lastGiven - replica.executed < replica.config.parallelBatches()) {
      List<ClientRequest> batch = requests.nextBatch();
      if (batch.isEmpty()) {
        return;
      }
      lastGiven++;
      PrePrepare prePrepare =
          new PrePrepare(replica.view, lastGiven, new Digest(batch), replica.signature());
      replica.outbox.announce(PbftMilestone.PRE_PREPARED);
      accept(prePrepare);
      replica.multicast(prePrepare);
    }
  }

  void on(PrePrepare message) {
    if (replica.active
        && message.view() == replica.view
        && message.replica().equals(replica.primary)
        && replica.inWindow(message.sequence())
        && !replica.slot(message.sequence()).acceptedIn(replica.view)
        && replica.certificates.fromClients(message)) {
      accept(message);
    }
  }

  private void accept(PrePrepare prePrepare) {
    replica.outbox.append(new PbftRecord.Accepted(prePrepare));
    agree(prePrepare);
  }

  /** Sends a prepare for a pre-prepare that is in the journal. */
  private void agree(PrePrepare prePrepare) {
    Slot slot = replica.slot(prePrepare.sequence());
    slot.accepted = prePrepare;
    requests.ordered(prePrepare);
    if (!replica.isPrimary()) {
      replica.multicast(prepare(prePrepare));
    }
    advance(slot);
  }

  private Prepare prepare(PrePrepare prePrepare) {
    return new Prepare(
        prePrepare.view(), prePrepare.sequence(), prePrepare.digest(), replica.signature());
  }

  private Commit commit(PrePrepare prePrepare) {
    return new Commit(
        prePrepare.view(), prePrepare.sequence(), prePrepare.digest(), replica.signature());
  }

  void on(Prepare message) {
    if (message.view() >= replica.view
        && replica.inWindow(message.sequence())
        && !message.replica().equals(replica.primary(message.view()))) {
      Slot slot = replica.slot(message.sequence());
      if (!slot.preparedIn(message.view())) {
        slot.add(message);
        advance(slot);
      }
    }
  }

  void on(Commit message) {
    if (message.view() >= replica.view && replica.inWindow(message.sequence())) {
      Slot slot = replica.slot(message.sequence());
      if (slot.committed == null) {
        slot.add(message);
        advance(slot);
      }
    }
  }

  /** Moves a batch to its next phase once enough members are in the current one. */
  private void advance(Slot slot) {
    PrePrepare accepted = slot.accepted;
    if (!replica.active || accepted == null || accepted.view() != replica.view) {
      return;
    }
    if (!slot.preparedIn(replica.view)) {
      if (slot.prepares(accepted) + 1 < replica.config.quorum()) {
        return;
      }
      PreparedCertificate certificate = new PreparedCertificate(accepted, slot.matching(accepted));
      slot.prepared = certificate;
      replica.outbox.announce(PbftMilestone.PREPARED);
      replica.outbox.append(new PbftRecord.Certified(certificate));
      replica.multicast(commit(accepted));
    }
    if (slot.committed == null && slot.commits(accepted) >= replica.config.quorum()) {
      slot.committed = accepted;
      replica.outbox.announce(PbftMilestone.COMMITTED);
    }
  }

  /**
   * Executes committed batches, in order.
   *
   * @return whether there were any
   */
  boolean execute() {
    long before = replica.executed;
    Slot next = replica.log.get(replica.executed + 1);
    while (next != null && next.committed != null) {
      execute(next.committed);
      next = replica.log.get(replica.executed + 1);
    }
    return replica.executed > before;
  }

  private void execute(PrePrepare committed) {
    int index = 0;
    for (ClientRequest request : committed.requests()) {
      requests.executed(request, replica.service.execute(committed.sequence(), index++, request));
    }
    replica.executed = committed.sequence();
    if (replica.executed % replica.config.checkpointInterval() == 0) {
      checkpoints.take();
    }
  }

  /** Starts a view with the batches that earlier views may have committed. */
  void begin(NewView newView) {
    requests.viewBegins();
    lastGiven = newView.stable();
    for (PrePrepare prePrepare : newView.prePrepares()) {
      lastGiven = prePrepare.sequence();
      if (prePrepare.sequence() > replica.stable) {
        agree(prePrepare);
      }
    }
  }

  /** Continues after a restart. */
  void resume() {
    lastGiven = replica.begun == null ? 0 : replica.begun.stable();
    for (Slot slot : replica.log.all()) {
      if (slot.acceptedIn(replica.view)) {
        lastGiven = Math.max(lastGiven, slot.sequence);
        advance(slot);
      }
    }
  }

  /**
   * The sequence number up to which this member lacks nothing. A batch that was executed in an
   * earlier view has to be prepared again in this one, for members that have not executed it.
   */
  long complete() {
    for (Slot slot : replica.log.all()) {
      if (slot.sequence <= replica.executed
          && slot.acceptedIn(replica.view)
          && !slot.preparedIn(replica.view)) {
        return slot.sequence - 1;
      }
    }
    return replica.executed;
  }

  /** Sends a member again what it may lack after the last batch that it has executed. */
  void sendAgain(NodeId to, long executed) {
    int sent = 0;
    for (Slot slot : replica.log.after(executed)) {
      PrePrepare accepted = slot.accepted;
      if (sent++ == MOST_SENT_AGAIN || accepted == null || accepted.view() != replica.view) {
        return;
      }
      replica.outbox.send(to, replica.isPrimary() ? accepted : prepare(accepted));
      if (slot.preparedIn(replica.view)) {
        replica.outbox.send(to, commit(accepted));
      }
    }
  }
}
