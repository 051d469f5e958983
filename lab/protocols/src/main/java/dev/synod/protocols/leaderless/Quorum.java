package dev.synod.protocols.leaderless;

import java.util.List;

/**
 * A quorum: a minimum number of members in each of several sets. Members are bits, by their
 * positions in a preference list.
 */
record Quorum(List<Part> parts) {

  Quorum {
    parts = List.copyOf(parts);
  }

  /** A set of members, and the minimum number of them. */
  record Part(long members, int least) {}

  /** A quorum of a single set. */
  static Quorum of(long members, int least) {
    return new Quorum(List.of(new Part(members, least)));
  }

  /** Whether these members are a quorum. */
  boolean isMet(long answered) {
    for (int part = 0; part < parts.size(); part++) {
      if (Long.bitCount(answered & parts.get(part).members) < parts.get(part).least) {
        return false;
      }
    }
    return true;
  }
}
