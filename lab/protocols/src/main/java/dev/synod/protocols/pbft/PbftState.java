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

  long view;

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

  boolean isPrimary() {
    return config.primary(view).equals(self);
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
