package dev.synod.core.protocol;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The false messages that Byzantine members of a protocol can send (Lamport, Shostak and Pease, The
 * Byzantine Generals Problem, TOPLAS 1982). The driver runs an honest node and replaces its
 * messages by these. A protocol may assume that some lies are impossible, such as forged
 * signatures; its package description says which.
 */
public interface Lies {

  /** How many members may lie while all guarantees still hold. */
  int tolerated();

  /**
   * Sends different messages to different members.
   *
   * @param to the receiver, never the liar itself
   * @param honest the message of an honest node
   * @param chance a uniformly distributed random number from the driver
   * @return the messages to send instead, in order
   */
  List<Message> equivocate(NodeId self, NodeId to, Message honest, long chance);

  /**
   * Ignores some requests of clients, always of the same kind.
   *
   * @param received what the liar receives
   * @return the event that it processes instead; null to ignore it
   */
  default @Nullable Event neglect(Event received) {
    return received;
  }

  /**
   * Forges messages in the name of other members, as far as the protocol's assumptions allow. The
   * parameters are those of {@link #equivocate}.
   */
  List<Message> forge(NodeId self, NodeId to, Message honest, long chance);
}
