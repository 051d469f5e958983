package microraft;

import dev.synod.core.history.Operation;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.protocols.adapter.Adapter;
import dev.synod.protocols.adapter.NodeEnvironment;
import dev.synod.protocols.store.Command;
import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.exception.CannotReplicateException;
import io.microraft.exception.NotLeaderException;
import io.microraft.exception.RaftException;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.RaftMessage;
import io.microraft.transport.Transport;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs one MicroRaft node, and provides its transport and executor. */
final class Member implements Adapter, Transport, RaftNodeExecutor {

  private record Endpoint(NodeId node) implements RaftEndpoint {
    @Override
    public Object getId() {
      return node;
    }

    @Override
    public String toString() {
      return node.toString();
    }
  }

  private final NodeEnvironment environment;
  private final KeyValueMachine machine;
  private final RaftNode raft;
  private String lastRejection = "";

  Member(NodeEnvironment environment, MicroRaft group) {
    this.environment = environment;
    machine = new KeyValueMachine(environment);
    Disk disk = new Disk(environment);
    RaftNode.RaftNodeBuilder builder =
        RaftNode.newBuilder()
            .setGroupId("kv")
            .setConfig(group.config())
            .setExecutor(this)
            .setTransport(this)
            .setStore(disk)
            .setStateMachine(machine)
            .setClock(environment.clock())
            .setRandom(environment.random());
    List<RaftEndpoint> members =
        group.deployment().voters().stream().<RaftEndpoint>map(Endpoint::new).toList();
    disk.restore()
        .ifPresentOrElse(
            builder::setRestoredState,
            () ->
                builder
                    .setLocalEndpoint(new Endpoint(environment.self()))
                    .setInitialGroupMembers(members));
    raft = builder.build();
    raft.start().exceptionally(this::failToStart);
  }

  /** A future would swallow the exception, whereas a task reports it to the simulator. */
  private <T> T failToStart(Throwable cause) {
    execute(() -> {
      throw new IllegalStateException("MicroRaft failed to start: " + cause, cause);
    });
    return null;
  }

  KeyValueMachine machine() {
    return machine;
  }

  @Override
  public void received(NodeId from, Object message) {
    raft.handle((RaftMessage) message);
  }

  @Override
  public void requested(Request request, Consumer<Response> reply) {
    submit(request)
        .whenComplete((result, failure) -> {
          if (failure == null) {
            reply.accept(result.getResult());
          } else if (failure instanceof NotLeaderException
              || failure instanceof CannotReplicateException) {
            // Only these two mean that the operation had no effect. Others get no response.
            lastRejection = ", last threw " + failure.getClass().getSimpleName();
            reply.accept(new Response.NotLeader(other(((RaftException) failure).getLeader())));
          }
        });
  }

  private CompletableFuture<Ordered<Response>> submit(Request request) {
    if (!(request instanceof Request.Operate operate)) {
      return raft.replicate(new Command.OpenSession());
    }
    return operate.operation() instanceof Operation.Read read
        ? raft.query(read, QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty())
        : raft.replicate(Command.of(operate));
  }

  private NodeId other(RaftEndpoint leader) {
    return leader instanceof Endpoint(NodeId node) && !node.equals(environment.self())
        ? node
        : null;
  }

  @Override
  public String summary() {
    return "term %d, leader %s, applied %d%s"
        .formatted(
            raft.getTerm().getTerm(),
            raft.getTerm().getLeaderEndpoint(),
            machine.lastIndex(),
            lastRejection);
  }

  @Override
  public void send(RaftEndpoint target, RaftMessage message) {
    environment.send(((Endpoint) target).node(), message);
  }

  @Override
  public boolean isReachable(RaftEndpoint endpoint) {
    return true;
  }

  @Override
  public void execute(Runnable task) {
    environment.executor().execute(task);
  }

  @Override
  public void submit(Runnable task) {
    environment.executor().execute(task);
  }

  @Override
  public void schedule(Runnable task, long delay, TimeUnit unit) {
    environment.executor().schedule(task, delay, unit);
  }
}
