package dev.synod.cli.prove;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Large;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.exception.CannotReplicateException;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Reproduces MicroRaft's full-log bug without any of Synod's code, so that it cannot be an artifact
 * of the simulator or the adapter.
 *
 * <p>The log has room for the entries between two snapshots and for the pending entries. Each new
 * leader appends an entry without checking for room. If the pending entries are at their limit just
 * before a snapshot, a few elections fill the log, and no later leader can commit anything.
 */
class MicroRaftFullLogTest {

  private static final int PENDING = 500;
  private static final int SNAPSHOT_EVERY = RaftConfig.DEFAULT_COMMIT_COUNT_TO_TAKE_SNAPSHOT;

  @Test
  @Large
  void writesNeverResumeIfElectionsFillTheLogJustBeforeASnapshot() {
    CompletableFuture<?> write = writeAnHourAfterAnOutageAt(2 * SNAPSHOT_EVERY - 1);

    assertThat(write).isCompletedExceptionally();
    assertThat(write.exceptionNow()).isInstanceOf(CannotReplicateException.class);
  }

  @Test
  void writesResumeAfterTheSameOutageIfTheLogHasRoom() {
    assertThat(writeAnHourAfterAnOutageAt(1_000)).isCompleted();
  }

  private static CompletableFuture<?> writeAnHourAfterAnOutageAt(int commitIndex) {
    Cluster cluster = new Cluster();
    cluster.pass(Duration.ofSeconds(30));
    // The first leader has committed an entry of its own.
    for (int left = commitIndex - 1; left > 0; left -= PENDING) {
      cluster.write(Math.min(left, PENDING));
      cluster.pass(Duration.ofMillis(100));
    }
    cluster.dropsAcknowledgments = true;
    cluster.write(PENDING);
    cluster.pass(Duration.ofSeconds(90));
    cluster.dropsAcknowledgments = false;
    cluster.pass(Duration.ofHours(1));
    CompletableFuture<?> write = cluster.write(1);
    cluster.pass(Duration.ofMinutes(1));
    return write;
  }

  private record Endpoint(int number) implements RaftEndpoint {
    @Override
    public Object getId() {
      return number;
    }
  }

  /** Three nodes on one event queue. All settings are the defaults, except the pending limit. */
  private static final class Cluster implements RaftNodeExecutor, Transport, StateMachine {
    private final NavigableMap<Long, Queue<Runnable>> agenda = new TreeMap<>();
    private final List<RaftNode> nodes = new ArrayList<>();
    private long nowMillis = Duration.ofDays(1).toMillis();
    private boolean dropsAcknowledgments;

    Cluster() {
      List<RaftEndpoint> members = List.of(new Endpoint(0), new Endpoint(1), new Endpoint(2));
      InstantSource clock = () -> Instant.ofEpochMilli(nowMillis);
      for (RaftEndpoint member : members) {
        nodes.add(
            RaftNode.newBuilder()
                .setGroupId("group")
                .setConfig(RaftConfig.newBuilder().setMaxPendingLogEntryCount(PENDING).build())
                .setLocalEndpoint(member)
                .setInitialGroupMembers(members)
                .setExecutor(this)
                .setTransport(this)
                .setStateMachine(this)
                .setClock(clock.withZone(ZoneOffset.UTC))
                .setRandom(new Random(nodes.size()))
                .build());
      }
      nodes.forEach(RaftNode::start);
    }

    /** Sends writes to the leader, and returns the last one. */
    CompletableFuture<?> write(int count) {
      RaftNode leader =
          nodes.stream()
              .filter(node -> node.getLocalEndpoint().equals(node.getTerm().getLeaderEndpoint()))
              .findFirst()
              .orElseThrow();
      CompletableFuture<?> last = leader.replicate("write");
      return count == 1 ? last : write(count - 1);
    }

    void pass(Duration time) {
      long end = nowMillis + time.toMillis();
      while (agenda.firstKey() <= end) {
        Map.Entry<Long, Queue<Runnable>> due = agenda.pollFirstEntry();
        nowMillis = due.getKey();
        due.getValue().forEach(Runnable::run);
      }
      nowMillis = end;
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
      agenda.computeIfAbsent(nowMillis + unit.toMillis(delay), at -> new ArrayDeque<>()).add(task);
    }

    @Override
    public void execute(Runnable task) {
      schedule(task, 0, TimeUnit.MILLISECONDS);
    }

    @Override
    public void submit(Runnable task) {
      execute(task);
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
      if (!(dropsAcknowledgments && message instanceof AppendEntriesSuccessResponse)) {
        RaftNode receiver = nodes.get(((Endpoint) target).number());
        schedule(() -> receiver.handle(message), 1, TimeUnit.MILLISECONDS);
      }
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
      return true;
    }

    @Override
    public Object runOperation(long index, Object operation) {
      return operation;
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
      chunks.accept("no state");
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {}

    @Override
    public Object getNewTermOperation() {
      return "no-op";
    }
  }
}
