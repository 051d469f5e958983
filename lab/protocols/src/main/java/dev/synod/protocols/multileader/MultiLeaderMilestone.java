package dev.synod.protocols.multileader;

import dev.synod.core.protocol.Milestone;
import java.util.List;

/** Events that faults can wait for. */
enum MultiLeaderMilestone implements Milestone {
  /** An update was created, and no other member has it yet. */
  UPDATE_ISSUED,
  /** A write was acknowledged, and no other region has it yet. */
  REGION_HOLDS,
  /** A member received missing updates, which are not on its disk yet. */
  CAUGHT_UP;

  static final List<String> KINDS =
      List.of(UPDATE_ISSUED.kind(), REGION_HOLDS.kind(), CAUGHT_UP.kind());

  @Override
  public String kind() {
    return switch (this) {
      case UPDATE_ISSUED -> "update-issued";
      case REGION_HOLDS -> "region-holds";
      case CAUGHT_UP -> "caught-up";
    };
  }
}
