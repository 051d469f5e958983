package dev.synod.protocols.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.protocol.SessionToken;
import org.jspecify.annotations.Nullable;

/** A client with a session of its own, which asks whom a test tells it to. */
final class Client {

  private final Cluster cluster;
  private final long session;
  private long sequence;
  private SessionToken seen = SessionToken.NOTHING;

  Client(Cluster cluster) {
    this.cluster = cluster;
    Response opened = cluster.reply(cluster.ask(cluster.primary(), new Request.OpenSession()));
    assertThat(opened).isInstanceOf(Response.SessionOpened.class);
    session = ((Response.SessionOpened) opened).session();
  }

  /** Writes; returns the answer, or null if there is none yet. */
  @Nullable Response write(int node, long value) {
    sequence++;
    return repeat(node, new Operation.Write("x", Value.of(value)));
  }

  @Nullable Response compareAndSet(int node, long expected, long update) {
    sequence++;
    return repeat(node, new Operation.CompareAndSet("x", Value.of(expected), Value.of(update)));
  }

  /** Sends an operation under the number of the last one. */
  @Nullable Response repeat(int node, Operation operation) {
    return ask(node, operation, Consistency.LINEARIZABLE, Request.Operate.ANY_AGE);
  }

  @Nullable Response read(int node, Consistency level) {
    return read(node, level, Request.Operate.ANY_AGE);
  }

  @Nullable Response read(int node, Consistency level, long maximumAgeNanos) {
    return ask(node, new Operation.Read("x"), level, maximumAgeNanos);
  }

  private @Nullable Response ask(int node, Operation operation, Consistency level, long age) {
    long ticket =
        cluster.ask(
            node,
            new Request.Operate(session, sequence, sequence - 1, seen, operation, level, age));
    Response response = cluster.reply(ticket);
    if (response instanceof Response.Answered answered) {
      seen = seen.and(answered.seen());
    }
    return response;
  }

  /** The value of an answer. */
  static Value value(@Nullable Response response) {
    assertThat(response).isInstanceOf(Response.Answered.class);
    return ((Response.Answered) response).result();
  }
}
