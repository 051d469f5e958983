package dev.synod.protocols.pbft;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Outbox;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The state that the parts of a member share. */
final class PbftState {

  final NodeId self;
  final PbftConfig config;
  final Outbox outbox;
  final Certificates certificates;

  /** The slots above the stable checkpoint. */
  final NavigableMap<Long, Slot> log = new TreeMap<>();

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

  /** The slot that was asked for last: most messages in a row are about the same one. */
  private @Nullable Slot recent;

  private long recentSequence;

  PbftState(NodeId self, PbftConfig config) {
    this.self = self;
    this.config = config;
    outbox = new Outbox();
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
    Slot slot = recent;
    if (slot == null || sequence != recentSequence || sequence <= stable) {
      slot = log.computeIfAbsent(sequence, any -> new Slot());
      recent = slot;
      recentSequence = sequence;
    }
    return slot;
  }

  Signature signature() {
    return Signature.of(self);
  }
}
