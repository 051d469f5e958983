package dev.synod.stores.postgres;

import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lets the operations of concurrent callers share a statement and its commit.
 *
 * <p>An operation that finds no statement in flight is sent at once. Those that arrive meanwhile
 * form the next group. Its first caller sends it, so there is no background thread. An operation
 * that the shared statement does not decide is sent alone by its own caller. Waits ignore
 * interrupts, and leave the interrupt status set.
 */
final class GroupCommit {

  /** The largest group. */
  static final int MOST = 64;

  /**
   * How many times longer a statement holds up the next one if the server can respond within the
   * usual wait. A slow response then means that it is busy, and more statements would not help.
   */
  private static final int BUSY_FACTOR = 5;

  private final Function<Operation, Result> alone;
  private final Function<Collection<Operation>, Map<String, Result>> together;
  private final long longestWaitNanos;
  private final ReentrantLock lock = new ReentrantLock();

  /** The group that was sent last, until it has ended. */
  private @Nullable Group inFlight;

  /** When the group in flight stops holding up the next one. */
  private long overdue;

  private @Nullable Group gathering;

  /** The duration of the fastest recent statement. A lost update only delays its adjustment. */
  private volatile long fastestNanos;

  private static final class Group {
    final SortedMap<String, Operation> operations = new TreeMap<>();
    final Semaphore turn = new Semaphore(0);
    final CompletableFuture<Map<String, Result>> results = new CompletableFuture<>();
    final AtomicInteger callers = new AtomicInteger();
  }

  private enum Role {
    SEND_NOW,
    SEND_NEXT,
    FOLLOW,
    STAY_OUT
  }

  private record Place(Group group, Role role, long overdue) {}

  /**
   * Creates an instance with nothing in flight.
   *
   * @param alone applies one operation
   * @param together applies operations, which are sorted by their distinct keys, and returns the
   *     results that it knows, by key
   * @param longestWait how long after its start a statement holds up the next one; it may be
   *     waiting for a locked row or a distant server
   */
  GroupCommit(
      Function<Operation, Result> alone,
      Function<Collection<Operation>, Map<String, Result>> together,
      Duration longestWait) {
    this.alone = alone;
    this.together = together;
    this.longestWaitNanos = longestWait.toNanos();
    this.fastestNanos = longestWaitNanos;
  }

  Result apply(Operation operation) {
    Place place = enter(operation);
    Group group = place.group();
    if (place.role() == Role.STAY_OUT) {
      return alone.apply(operation);
    }
    Result result;
    try {
      if (place.role() == Role.SEND_NEXT) {
        awaitTurn(group, place.overdue());
      }
      if (place.role() != Role.FOLLOW) {
        send(group, operation);
      }
      result = group.results.join().get(operation.key());
    } finally {
      leave(group);
    }
    return result == null ? alone.apply(operation) : result;
  }

  private Place enter(Operation operation) {
    lock.lock();
    try {
      Group group = gathering == null ? new Group() : gathering;
      if (group.operations.putIfAbsent(operation.key(), operation) != null) {
        return new Place(group, Role.STAY_OUT, overdue);
      }
      int callers = group.callers.incrementAndGet();
      if (callers == MOST) {
        gathering = null;
        group.turn.release();
      }
      if (callers > 1) {
        return new Place(group, Role.FOLLOW, overdue);
      }
      if (inFlight == null || System.nanoTime() - overdue >= 0) {
        depart(group);
        return new Place(group, Role.SEND_NOW, overdue);
      }
      gathering = group;
      return new Place(group, Role.SEND_NEXT, overdue);
    } finally {
      lock.unlock();
    }
  }

  /** Waits for the statement in flight, and then closes the group. */
  private void awaitTurn(Group group, long end) {
    boolean interrupted = false;
    while (true) {
      try {
        boolean unused = group.turn.tryAcquire(end - System.nanoTime(), TimeUnit.NANOSECONDS);
        break;
      } catch (InterruptedException deferred) {
        interrupted = true;
      }
    }
    lock.lock();
    try {
      depart(group);
    } finally {
      lock.unlock();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** The caller holds the lock. */
  private void depart(Group group) {
    inFlight = group;
    overdue =
        System.nanoTime() + longestWaitNanos * (fastestNanos < longestWaitNanos ? BUSY_FACTOR : 1);
    if (gathering == group) {
      gathering = null;
    }
  }

  /** If this method throws, the other callers send their operations themselves. */
  private void send(Group group, Operation own) {
    Map<String, Result> results = Map.of();
    long began = System.nanoTime();
    try {
      results =
          group.operations.size() == 1
              ? Map.of(own.key(), alone.apply(own))
              : together.apply(group.operations.values());
    } finally {
      long earlier = fastestNanos;
      fastestNanos = Math.min(System.nanoTime() - began, earlier + earlier / 256 + 1);
      group.results.complete(results);
    }
  }

  /**
   * A group ends when its last caller has its result, and not when the server responds. Callers
   * that continue with another operation can then join the next group, instead of forming a second
   * group that alternates with it.
   */
  private void leave(Group group) {
    if (group.callers.decrementAndGet() > 0) {
      return;
    }
    lock.lock();
    try {
      if (inFlight == group) {
        inFlight = null;
        if (gathering != null) {
          gathering.turn.release();
        }
      }
    } finally {
      lock.unlock();
    }
  }
}
