package dev.synod.protocols.adapter;

import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.LibraryMessage;
import dev.synod.core.protocol.Milestone;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Response;
import dev.synod.core.protocol.Timer;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The executor, clock, random generator, network and disk of a {@link LibraryNode}, from its start
 * until it crashes.
 *
 * <p>A step of a node cannot wait, but a library expects {@link #flush} to block. The method
 * therefore returns at once, and the environment delays everything that the caller does afterward:
 * messages, responses and further writes are held back in order until the fsync completes, and the
 * executor starts no other task. A crash discards what is held back. Other nodes cannot distinguish
 * this from a blocked thread.
 *
 * <p>Messages and records are not serialized, so they must not be modified afterward.
 */
public final class NodeEnvironment {

  private static final int MAXIMUM_TASKS_IN_A_STEP = 1_000_000;

  private enum Wake implements Timer {
    NEXT_TASK
  }

  private record Written(Object content) implements JournalRecord {}

  private record Reached(String kind) implements Milestone {
    @Override
    public String toString() {
      return kind;
    }
  }

  /** An action that waits until so many writes are durable. */
  private record Held(long writes, Runnable action) {}

  private final NodeId self;
  private final List<Object> recovered;
  private final ScaledTime time;
  private final Random random;
  private final NodeExecutor executor;
  private final Queue<Held> held = new ArrayDeque<>();
  private Consumer<? super Effect> effects = effect -> {};
  private volatile @Nullable Thread stepping;
  private volatile @Nullable IllegalStateException intrusion;
  private long writes;
  private long awaitedWrites;
  private long durableWrites;
  private long wakeNanos = NodeExecutor.NEVER;

  NodeEnvironment(NodeId self, double speed, long nowNanos, List<JournalRecord> journal) {
    this.self = self;
    recovered = journal.stream().map(record -> ((Written) record).content()).toList();
    time = new ScaledTime(speed, nowNanos);
    // The run's seed determines each node's clock offset, and a restart reads a later time.
    random = new Random(new SplittableRandom(31 * nowNanos + self.number()).nextLong());
    executor = new NodeExecutor(time, this::requireStep);
  }

  /** Returns the ID of this node. */
  public NodeId self() {
    return self;
  }

  /** Returns the records that were on disk when the node started, in the order of their writes. */
  public List<Object> recovered() {
    return recovered;
  }

  /**
   * Returns a single-threaded executor whose delays follow {@link #clock}. An exception in a task
   * that was passed to {@code execute} violates {@code steps-complete}. An exception in any other
   * task is stored in its future and logged. Waiting for an unfinished task would block the only
   * thread, and throws {@link IllegalStateException}.
   */
  public ScheduledExecutorService executor() {
    return executor;
  }

  /**
   * Returns the node's clock. It drifts and jumps forward, but does not advance during a task. The
   * clocks of different nodes are not synchronized, and can be hours apart.
   */
  public Clock clock() {
    return time.clock(ZoneOffset.UTC);
  }

  /** Returns the reading of {@link #clock} in nanoseconds, in place of {@link System#nanoTime}. */
  public long nanoTime() {
    return time.libraryNanos();
  }

  /** Returns a generator whose seed depends on the run, the node and the time of its start. */
  public Random random() {
    return random;
  }

  /** Sends a message, which can be lost, delayed or duplicated. */
  public void send(NodeId to, Object message) {
    emit(new Effect.Send(to, new LibraryMessage(message)));
  }

  /** Appends a record to the node's disk. A crash can lose it until {@link #flush} is called. */
  public void append(Object record) {
    emit(new Effect.Append(new Written(record)));
    writes++;
  }

  /** Atomically replaces all records. A crash can undo this until {@link #flush} is called. */
  public void replaceAll(List<?> records) {
    emit(new Effect.Checkpoint(records.stream().<JournalRecord>map(Written::new).toList()));
    writes++;
  }

  /** Makes all writes durable before anything that the library does afterward takes effect. */
  public void flush() {
    if (writes > awaitedWrites) {
      emit(Effect.Sync.SYNC);
      awaitedWrites = writes;
    }
  }

  /** Announces one of the family's milestones, at which the simulator can inject faults. */
  public void announce(String milestone) {
    emit(new Effect.Announce(new Reached(milestone)));
  }

  /**
   * Runs an action once all earlier calls of {@link #flush} have completed, unless the node crashes
   * first. Use it to update the state that invariants inspect, so that they do not see the result
   * of code that a real flush would still have blocked.
   */
  public void afterFlush(Runnable action) {
    requireStep();
    if (isFlushing()) {
      held.add(new Held(awaitedWrites, action));
    } else {
      action.run();
    }
  }

  private void emit(Effect effect) {
    afterFlush(() -> effects.accept(effect));
  }

  private boolean isFlushing() {
    return durableWrites < awaitedWrites;
  }

  void reply(long ticket, Response response) {
    emit(new Effect.Reply(ticket, response));
  }

  void deliver(Runnable delivery) {
    executor.enqueue(delivery);
  }

  void woken() {
    wakeNanos = NodeExecutor.NEVER;
  }

  void flushed(long durable) {
    durableWrites = durable;
    while (!held.isEmpty() && held.element().writes() <= durable) {
      held.remove().action().run();
    }
  }

  /** Handles an event, and then runs tasks until none is ready or one of them flushes. */
  void step(long nowNanos, Consumer<? super Effect> receiver, Runnable event) {
    effects = receiver;
    time.advanceTo(nowNanos);
    stepping = Thread.currentThread();
    try {
      executor.releaseDueTasks();
      event.run();
      for (int tasks = 0; !isFlushing() && executor.runNext(); tasks++) {
        if (tasks == MAXIMUM_TASKS_IN_A_STEP) {
          throw new IllegalStateException("a million tasks ran without time advancing");
        }
      }
    } finally {
      stepping = null;
    }
    if (intrusion != null) {
      throw intrusion;
    }
    long due = executor.nextDueNanos();
    if (due < wakeNanos) {
      wakeNanos = due;
      receiver.accept(new Effect.SetTimer(Wake.NEXT_TASK, due - nowNanos, due - nowNanos));
    }
  }

  /** The exception is kept for the next step, because the foreign thread may swallow it. */
  private void requireStep() {
    if (!Thread.currentThread().equals(stepping)) {
      IllegalStateException foreign =
          new IllegalStateException(
              self + " was called from a thread that the simulation does not control");
      intrusion = foreign;
      throw foreign;
    }
  }
}
