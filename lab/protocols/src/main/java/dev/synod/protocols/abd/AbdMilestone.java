package dev.synod.protocols.abd;

import dev.synod.core.protocol.Milestone;
import java.util.List;

/** Events that faults can wait for. */
enum AbdMilestone implements Milestone {
  /** A write has its timestamp, and no node has stored it yet. */
  WRITE_BEGINS,
  /** A quorum has stored the version of a read or a write. */
  QUORUM_HOLDS;

  static final List<String> KINDS = List.of(WRITE_BEGINS.kind(), QUORUM_HOLDS.kind());

  @Override
  public String kind() {
    return this == WRITE_BEGINS ? "write-begins" : "quorum-holds";
  }
}
