package dev.synod.protocols.pbft;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Outbox;
import org.jspecify.annotations.Nullable;

/** The state that the parts of a member share. */
final class PbftState {

  final NodeId self;
  final PbftConfig config;
  final Outbox outbox;
  final Certificates certificates;
  private final Signature signature;

  /** The slots above the stable checkpoint. */
  final SlotLog log = new SlotLog();

  /** Set by {@link #enter}. */
  long view;

  /** The primary of the view. */
  NodeId primary;

  /** Whether the view has started. Otherwise this member has left the last view and waits. */
  boolean active = true;

  /** The message that started the view; null in the first view, and before the start. */
  PbftMessage.@Nullable NewView begun;

  /** All batches up to this sequence number are executed. */
  long executed;

  /** The low watermark: the sequence number of the last stable checkpoint. */
  long stable;

  Service service;

  PbftState(NodeId self, PbftConfig config) {
    this.self = self;
    this.config = config;
    view = config.firstView();
    primary = config.primary(view);
    outbox = new Outbox();
    signature = Signature.of(self);
    certificates = new Certificates(config);
    service = new Service(PbftSnapshot.EMPTY, config);
  }

  /**
   * Sends a message to all members, including this one, so that its own message counts once it is
   * durable.
   */
  void multicast(PbftMessage message) {
    for (NodeId member : config.members()) {
      outbox.send(member, message);
    }
  }

  /**
   * Moves to a view.
   *
   * @param start the message that started it; null if this member waits for that
   */
  void enter(long next, PbftMessage.@Nullable NewView start) {
    view = next;
    primary = config.primary(next);
    active = start != null;
    begun = start;
  }

  boolean isPrimary() {
    return primary.number() == self.number();
  }

  NodeId primary(long ofView) {
    return ofView == view ? primary : config.primary(ofView);
  }

  /** Whether a sequence number is between the watermarks. */
  boolean inWindow(long sequence) {
    return sequence > stable && sequence <= stable + config.window();
  }

  Slot slot(long sequence) {
    return log.getOrAdd(sequence);
  }

  Signature signature() {
    return signature;
  }
}
