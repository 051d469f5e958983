package dev.synod.rehearsal.probe;

import dev.synod.rehearsal.Waiting;
import dev.synod.rehearsal.machine.MachineException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Writes unique numbers to every node that claims to be a primary. One client per node finds a new
 * primary at once, and keeps writing to a deposed one, as a connection pool does.
 */
public final class WriteProbe implements AutoCloseable {

  /** The highest write rate of a client. */
  public static final int WRITES_PER_SECOND = 20;

  private static final Duration PACE = Duration.ofSeconds(1).dividedBy(WRITES_PER_SECOND);
  private static final Duration RETRY = Duration.ofMillis(300);
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final Session.Factory sessions;
  private final Queue<Writes.Write> acknowledged = new ConcurrentLinkedQueue<>();
  private final AtomicLong ids = new AtomicLong();
  private volatile boolean isClosed;
  private volatile String lastError = "no node is a primary";

  public WriteProbe(Session.Factory sessions) {
    this.sessions = sessions;
  }

  /** Starts the client of a node. */
  public void add(String node) {
    Thread.ofPlatform().daemon().name("probe " + node).start(() -> run(node));
  }

  private void run(String node) {
    while (!isClosed) {
      try (Session session = sessions.open(node)) {
        while (!isClosed && !session.isPrimary()) {
          Waiting.sleep(RETRY);
        }
        while (!isClosed) {
          long id = ids.incrementAndGet();
          session.write(id);
          acknowledged.add(new Writes.Write(id, node, System.nanoTime()));
          Waiting.sleep(PACE);
        }
      } catch (IOException failure) {
        lastError = node + ": " + failure.getMessage();
        Waiting.sleep(RETRY);
      }
    }
  }

  /** Waits for two seconds' worth of writes, and fails if the system does not accept them. */
  public void awaitWrites() {
    if (!Waiting.until(LIMIT, () -> acknowledged.size() >= 2 * WRITES_PER_SECOND)) {
      throw new MachineException(
          "the cluster does not accept writes even without a fault (%s)".formatted(lastError));
    }
  }

  public Writes writes() {
    return new Writes(List.copyOf(acknowledged));
  }

  /** The nodes that acknowledged a write in the period that ends now. */
  public Set<String> writableNodes(Duration period) {
    return writes().since(System.nanoTime() - period.toNanos()).nodes();
  }

  /** The number of these writes that a node lacks; null if the node cannot be read. */
  public @Nullable Integer lost(Writes writes, String node) {
    AtomicReference<@Nullable Integer> lost = new AtomicReference<>();
    Waiting.until(
        LIMIT,
        () -> {
          try (Session session = sessions.open(node)) {
            lost.set(writes.missingFrom(session.read()));
            return true;
          } catch (IOException unreadable) {
            return false;
          }
        });
    return lost.get();
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
