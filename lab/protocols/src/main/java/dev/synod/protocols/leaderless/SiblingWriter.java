package dev.synod.protocols.leaderless;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.SessionToken;
import dev.synod.time.dotted.DottedVersionVectorSet;
import dev.synod.time.vector.VectorClock;
import java.util.Collections;

/**
 * Creates the versions of a coordinator's writes if siblings are kept. Each write is an event of
 * the coordinator, counted for each key. The coordinator therefore stores the version, even if it
 * is not a replica.
 */
final class SiblingWriter {

  /** Riak warns of 25 siblings and refuses to write more than 100. */
  static final int MOST = 1_000;

  private final NodeId self;
  private final VersionStore replica;

  SiblingWriter(NodeId self, VersionStore replica) {
    this.self = self;
    this.replica = replica;
  }

  private DottedVersionVectorSet<Value> set(String key) {
    return replica.latest(key) instanceof Version.Siblings siblings
        ? siblings.set()
        : DottedVersionVectorSet.empty();
  }

  /** Whether a key has too many siblings. Clients have to read and replace them first. */
  boolean areTooMany(String key) {
    return replica.latest(key) instanceof Version.Siblings siblings
        && siblings.set().siblings().size() >= MOST;
  }

  /** Creates a version that replaces the siblings in the session's context, and no others. */
  Version issue(Operation.Write write, SessionToken seen) {
    VectorClock context = CausalContexts.of(seen, write.key());
    Version issued =
        new Version.Siblings(set(write.key()).update(context, self.number(), write.value()));
    replica.store(write.key(), issued);
    return issued;
  }

  /**
   * The session's context after its write. It includes the write only if the session had seen all
   * earlier writes of this coordinator, since a context has no gaps.
   */
  SessionToken seen(String key, SessionToken before) {
    DottedVersionVectorSet<Value> set = set(key);
    long own = set.siblings().stream().filter(each -> each.dot().node() == self.number()).count();
    if (own != 1) {
      return before;
    }
    long events = set.context().counter(self.number());
    return new CausalContexts(
        key, VectorClock.of(Collections.singletonMap((long) self.number(), events)));
  }
}
