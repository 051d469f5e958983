package dev.synod.stores.postgres;

import dev.synod.stores.jdbc.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Sends {@code NOTIFY} for transactions that have changed tasks, after they have ended.
 *
 * <p>PostgreSQL serializes the commits of all transactions that notify, and cannot prepare them for
 * a two-phase commit. The application's transactions therefore only leave their IDs here. A
 * background thread asks the server which of them have ended, and notifies their queues in the same
 * statement, which needs no fsync. One statement serves any number of transactions. A notification
 * that is lost costs only latency, because workers also poll.
 */
final class TaskNotifier {
  /** Quoted, so that it is not qualified with a schema. The payload is the name of a queue. */
  static final String CHANNEL = "\"synod_task\"";

  /** Stands for a transaction that has already ended. */
  static final long ENDED = 0;

  private static final String NOTIFY =
      """
      with t as materialized (
        select q, x, x = 0 or pg_visible_in_snapshot(x::text::xid8, pg_current_snapshot()) as ended
          from unnest(?::text[], ?) r(q, x))
      select array(select x from t where not ended),
        (select count(pg_notify('synod_task', q)) from (select distinct q from t where ended) d)
      """;

  private static final long FIRST_PAUSE_NANOS = Duration.ofMillis(1).toNanos();

  /** The pause after a notification, which limits the rate under load. */
  private static final long RATE_NANOS = Duration.ofMillis(10).toNanos();

  /** Workers poll no more often than this while tasks arrive in a steady stream. */
  private static final long BUSY_RATE_NANOS = Duration.ofMillis(25).toNanos();

  private static final long FAILURE_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long FORGET_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long IDLE_NANOS = Duration.ofSeconds(30).toNanos();
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
  private static final int MAX_PENDING = 10_000;

  private record Change(String queue, long transaction) {}

  private final TaskSession session;

  /** The changes to announce, and when each was made. */
  private final Map<Change, Long> pending = new ConcurrentHashMap<>();

  private final Semaphore arrived = new Semaphore(0);
  private final AtomicBoolean running = new AtomicBoolean();
  private volatile @Nullable Thread thread;
  private volatile boolean closed;

  TaskNotifier(TaskSession session) {
    this.session = session;
  }

  /** Notifies a queue once the given transaction has ended. This does not block. */
  void announce(String queue, long transaction) {
    if (closed || pending.size() >= MAX_PENDING) {
      return;
    }
    pending.put(new Change(queue, transaction), System.nanoTime());
    if (arrived.availablePermits() == 0) {
      arrived.release();
    }
    startIfNeeded();
  }

  private void startIfNeeded() {
    if (!running.get() && !closed && !pending.isEmpty() && running.compareAndSet(false, true)) {
      try {
        thread =
            Thread.ofPlatform()
                .daemon()
                .inheritInheritableThreadLocals(false)
                .name("synod-task-notifier")
                .start(this::run);
      } catch (OutOfMemoryError noThread) { // The next change tries again.
        running.set(false);
      }
    }
  }

  /** Waits for a notification that is being sent, because the pool is often closed next. */
  void close() {
    closed = true;
    arrived.release();
    Thread sending = thread;
    if (sending != null) {
      LockSupport.unpark(sending);
      try {
        sending.join(CLOSE_TIMEOUT);
      } catch (InterruptedException interrupt) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void run() {
    try {
      long pause = FIRST_PAUSE_NANOS;
      while (!closed
          && (!pending.isEmpty() || arrived.tryAcquire(IDLE_NANOS, TimeUnit.NANOSECONDS))) {
        LockSupport.parkNanos(pause);
        arrived.drainPermits();
        long rest = send();
        LockSupport.parkNanos(rest);
        pause = rest > 0 ? FIRST_PAUSE_NANOS : Math.min(2 * pause, RATE_NANOS);
      }
    } catch (InterruptedException ended) {
      // Only a shutdown of the process interrupts this thread.
    } finally {
      running.set(false);
    }
    startIfNeeded();
  }

  /** Returns the pause before the next notification, which is zero if none has been sent. */
  private long send() {
    long now = System.nanoTime();
    pending.values().removeIf(made -> now - made > FORGET_NANOS);
    Map<Change, Long> sent = Map.copyOf(pending);
    if (sent.isEmpty()) {
      return FIRST_PAUSE_NANOS;
    }
    try {
      Set<Long> open =
          session.own("notify workers", c -> notifyEnded(c, List.copyOf(sent.keySet())));
      boolean notified = false;
      for (Map.Entry<Change, Long> change : sent.entrySet()) {
        if (!open.contains(change.getKey().transaction())) {
          notified = true;
          pending.remove(change.getKey(), change.getValue());
        }
      }
      return !notified ? 0 : sent.size() > 2 ? BUSY_RATE_NANOS : RATE_NANOS;
    } catch (RuntimeException failure) { // The workers report an outage, and poll without this.
      System.getLogger(TaskNotifier.class.getPackageName())
          .log(System.Logger.Level.DEBUG, "could not notify task workers", failure);
      return FAILURE_PAUSE_NANOS;
    }
  }

  /** Returns the transactions that are still open. */
  private static Set<Long> notifyEnded(Connection connection, List<Change> changes)
      throws SQLException {
    String[] queues = changes.stream().map(Change::queue).toArray(String[]::new);
    long[] transactions = changes.stream().mapToLong(Change::transaction).toArray();
    Sql.Reader<Set<Long>> open = row -> new HashSet<>(List.of((Long[]) row.getArray(1).getArray()));
    return Sql.query(connection, NOTIFY, open, queues, transactions).getFirst();
  }
}
