package dev.synod.protocols.adapter;

import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.LibraryMessage;
import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.Node;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A node that runs one instance of a library. Return it from {@code Protocol.create}. */
public final class LibraryNode implements Node {

  private final NodeId self;
  private final double speed;
  private final Function<NodeEnvironment, Adapter> boot;
  private @Nullable NodeEnvironment environment;
  private @Nullable Adapter adapter;

  /**
   * Creates a node.
   *
   * @param timeout how long the library is configured to wait before it starts an election, at the
   *     least. The library's clock and timers are scaled so that this duration lasts as long as the
   *     election timeout of the deployment, on which delays, faults and the bound on recovery are
   *     based.
   * @param boot starts the library from {@link NodeEnvironment#recovered}
   * @throws IllegalArgumentException if the timeout is not positive
   */
  public LibraryNode(
      NodeId self,
      Deployment deployment,
      Duration timeout,
      Function<NodeEnvironment, Adapter> boot) {
    if (!timeout.isPositive()) {
      throw new IllegalArgumentException(
          "timeout: found " + timeout + ", expected a positive duration");
    }
    this.self = self;
    this.boot = boot;
    speed = (double) timeout.toNanos() / deployment.electionTimeoutNanos();
  }

  /**
   * Returns the adapter, for invariants that inspect it.
   *
   * @throws IllegalStateException if the node has not started
   */
  public Adapter adapter() {
    if (adapter == null) {
      throw new IllegalStateException(self + " has not started");
    }
    return adapter;
  }

  @Override
  public void on(long nowNanos, Event event, Consumer<? super Effect> effects) {
    if (event instanceof Event.Started(List<JournalRecord> journal)) {
      environment = new NodeEnvironment(self, speed, nowNanos, journal);
    }
    NodeEnvironment running = environment;
    if (running == null) {
      throw new IllegalStateException(self + " has not started");
    }
    running.step(nowNanos, effects, () -> take(event, running));
  }

  private void take(Event event, NodeEnvironment running) {
    switch (event) {
      case Event.Started started -> adapter = boot.apply(running);
      case Event.Fired fired -> running.woken();
      case Event.Flushed(long writes) -> running.flushed(writes);
      case Event.Received(NodeId from, Message message) ->
          running.deliver(() -> adapter().received(from, ((LibraryMessage) message).content()));
      case Event.Requested(long ticket, Request request) ->
          running.deliver(
              () -> adapter().requested(request, answer -> running.reply(ticket, answer)));
    }
  }

  @Override
  public String summary() {
    return adapter == null ? "not started" : adapter.summary();
  }
}
