package dev.synod.stores.postgres;

import dev.synod.patterns.framework.Scope;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/**
 * Keeps one connection in {@code LISTEN} while any queue is watched.
 *
 * <p>It tests itself with a notification through a second connection. If that does not arrive,
 * either a proxy drops notifications or this listener has taken the pool's last connection. It then
 * returns its connection, and tries again after a growing pause.
 */
final class TaskListener {
  private static final System.Logger LOG = System.getLogger(TaskListener.class.getPackageName());

  /** Not a valid queue name. */
  private static final String PROBE = "?";

  private static final int WAIT_MILLIS = 100;
  private static final int WAITS_BEFORE_CHECK = 100;
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
  private static final long PROBE_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long RECONNECT_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long FIRST_RETRY_NANOS = Duration.ofSeconds(15).toNanos();
  private static final long MAX_RETRY_NANOS = Duration.ofHours(1).toNanos();

  private record Watcher(String queue, Runnable listener) {}

  private final TaskSession session;
  private final TaskNotifier notifier;
  private final List<Watcher> watchers = new CopyOnWriteArrayList<>();
  private final ReentrantLock lock = new ReentrantLock();
  private volatile @Nullable Thread thread;
  private volatile boolean listening;

  TaskListener(TaskSession session, TaskNotifier notifier) {
    this.session = session;
    this.notifier = notifier;
  }

  Scope watch(String queue, Runnable listener) {
    Watcher watcher = new Watcher(queue, () -> listener.run());
    lock.lock();
    try {
      if (thread == null) {
        thread = Thread.ofPlatform().daemon().name("synod-task-listener").start(this::run);
      }
      watchers.add(watcher);
    } finally {
      lock.unlock();
    }
    return () -> {
      watchers.remove(watcher);
      LockSupport.unpark(thread);
    };
  }

  boolean isListening() {
    return listening;
  }

  /** Waits for the connection to be returned, because the pool is often closed next. */
  void close() {
    watchers.clear();
    Thread running = thread;
    if (running != null) {
      LockSupport.unpark(running);
      try {
        running.join(CLOSE_TIMEOUT);
      } catch (InterruptedException interrupt) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void run() {
    long retryNanos = FIRST_RETRY_NANOS;
    while (isNeeded()) {
      try {
        if (!session.own("listen for tasks", this::listen)) {
          LOG.log(
              Level.WARNING,
              "A test notification did not arrive, so task workers only poll for now. LISTEN needs"
                  + " one spare connection in the pool, and no transaction pooler.");
          pause(retryNanos);
          retryNanos = Math.min(4 * retryNanos, MAX_RETRY_NANOS);
        }
      } catch (RuntimeException failure) { // The workers report an outage, and poll without this.
        LOG.log(Level.DEBUG, "could not listen for tasks", failure);
        pause(RECONNECT_NANOS);
      }
    }
  }

  private boolean isNeeded() {
    lock.lock();
    try {
      if (watchers.isEmpty()) {
        thread = null;
      }
      return thread != null;
    } finally {
      lock.unlock();
    }
  }

  private void pause(long nanos) {
    long end = System.nanoTime() + nanos;
    while (!watchers.isEmpty() && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
  }

  /** Returns true when no queue is watched anymore, and false if the test fails. */
  private boolean listen(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("listen " + TaskNotifier.CHANNEL);
      try {
        return deliver(connection.unwrap(PGConnection.class), statement);
      } finally {
        listening = false;
        // This also tells a pool that the connection is broken, which the driver's own calls do
        // not.
        statement.execute("unlisten " + TaskNotifier.CHANNEL);
        connection.unwrap(PGConnection.class).getNotifications();
      }
    }
  }

  private boolean deliver(PGConnection driver, Statement statement) throws SQLException {
    notifier.announce(PROBE, TaskNotifier.ENDED);
    long probeEnd = System.nanoTime() + PROBE_NANOS;
    int quiet = 0;
    while (!watchers.isEmpty()) {
      boolean overdue = System.nanoTime() - probeEnd > 0;
      PGNotification[] notifications = driver.getNotifications(WAIT_MILLIS);
      if (notifications != null && notifications.length > 0) {
        quiet = 0;
        Stream.of(notifications).map(PGNotification::getParameter).distinct().forEach(this::wake);
      } else if (++quiet % WAITS_BEFORE_CHECK == 0) {
        statement.execute("select 1");
      }
      if (overdue && !listening) {
        return false;
      }
    }
    return true;
  }

  /** The first probe wakes all queues, whose notifications may have been missed until then. */
  private void wake(String queue) {
    boolean first = !listening && queue.equals(PROBE);
    listening |= first;
    for (Watcher watcher : watchers) {
      if (first || watcher.queue().equals(queue)) {
        watcher.listener().run();
      }
    }
  }
}
