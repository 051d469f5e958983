package dev.synod.protocols.store;

import dev.synod.core.protocol.Family;
import dev.synod.protocols.replication.ConfigChecks;

/**
 * What a {@link Store} remembers of its clients at most. Equal for all nodes of a cluster.
 *
 * @param sessions the number of sessions, from 1. Further clients expire the sessions of others.
 * @param answers the number of unacknowledged answers of a session, from 1. A client must not have
 *     more concurrent operations.
 */
public record SessionLimits(int sessions, int answers) {

  /** 10,000 sessions with 64 answers each. */
  public static final SessionLimits USUAL = new SessionLimits(10_000, 64);

  public SessionLimits {
    ConfigChecks.atLeast("sessionLimit", sessions, 1);
    ConfigChecks.atLeast("answerLimit", answers, 1);
  }

  /** The options {@code session-limit} and {@code answer-limit}. */
  public static SessionLimits chosen(Family.Choices choices) {
    return new SessionLimits(
        (int) choices.between("session-limit", 16, 64, USUAL.sessions),
        (int) choices.between("answer-limit", 8, 64, USUAL.answers));
  }

  /** A store with these limits and the content of a snapshot. */
  public Store restore(StoreSnapshot snapshot) {
    return Store.restore(snapshot, this);
  }
}
