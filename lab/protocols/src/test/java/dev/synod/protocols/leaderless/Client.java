package dev.synod.protocols.leaderless;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.protocol.SessionToken;
import org.jspecify.annotations.Nullable;

/**
 * A client of a {@link ManualCluster}: its session lives at one member, and it may read anywhere.
 */
final class Client {

  private final ManualCluster cluster;
  private final int home;
  private final long session;
  private long sequence;
  private SessionToken seen = SessionToken.NOTHING;

  Client(ManualCluster cluster, int home) {
    this.cluster = cluster;
    this.home = home;
    session =
        cluster.ask(home, new Request.OpenSession()) instanceof Response.SessionOpened(long name)
            ? name
            : 0;
  }

  /** Writes, and returns whether it was acknowledged. */
  boolean write(String key, long value) {
    return ask(home, new Operation.Write(key, Value.of(value))) != null;
  }

  /** Deletes, and returns whether it was acknowledged. */
  boolean delete(String key) {
    return ask(home, new Operation.Write(key, Value.NIL)) != null;
  }

  /** What a read at home returns; null if there is no answer. */
  @Nullable Value read(String key) {
    return read(home, key);
  }

  /** What a read at a member returns; null if there is no answer. */
  @Nullable Value read(int member, String key) {
    return ask(member, new Operation.Read(key));
  }

  private @Nullable Value ask(int member, Operation operation) {
    sequence++;
    Request request =
        new Request.Operate(
            session, sequence, sequence - 1, seen, operation, Consistency.LINEARIZABLE);
    if (cluster.ask(member, request)
        instanceof Response.Answered(Value result, SessionToken token)) {
      seen = seen.and(token);
      return result;
    }
    return null;
  }
}
