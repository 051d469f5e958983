package dev.synod.protocols.leaderless;

import dev.synod.core.protocol.Milestone;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Events that faults can wait for. */
enum LeaderlessMilestone implements Milestone {
  /** A write was sent to its replicas. */
  WRITE_BEGINS,
  /** A write was acknowledged. */
  WRITE_ENDS,
  /** A read found different versions. */
  COPIES_DIFFER,
  /** A member keeps a hint for an unavailable replica. */
  HINT_KEPT;

  static final List<String> KINDS = Arrays.stream(values()).map(LeaderlessMilestone::kind).toList();

  private final String kind = name().toLowerCase(Locale.ROOT).replace('_', '-');

  @Override
  public String kind() {
    return kind;
  }
}
