package dev.synod.protocols.pbft;

import dev.synod.core.protocol.NodeId;

/**
 * A simulated signature that cannot be forged. A member, even a Byzantine one, can only create
 * signatures with itself as the signer, and a signature stays with its message.
 *
 * @param replica the claimed sender
 * @param signer the member that created the signature
 */
record Signature(NodeId replica, NodeId signer) {

  /** The signature of an honest member. */
  static Signature of(NodeId self) {
    return new Signature(self, self);
  }

  boolean verifies() {
    return replica.equals(signer);
  }

  @Override
  public String toString() {
    return verifies() ? replica.toString() : replica + " (forged by " + signer + ")";
  }
}
