package dev.synod.spring.task;

import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.spring.StartRefusedException;
import dev.synod.spring.store.TaskDatabase;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * Opens the task table when it is first needed. An application that uses no tasks therefore needs
 * no table, no privileges and no supported database. After a failure, the next call tries again.
 */
final class TaskTable implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(TaskTable.class);

  private final TaskDatabase.Finder databases;
  private final SingletonSupplier<TaskDatabase> database;
  private final boolean notifications;
  private final ReentrantLock lock = new ReentrantLock();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile @Nullable TaskStore store;
  private boolean closed;

  TaskTable(TaskDatabase.Finder databases, TaskProperties properties) {
    this.notifications = properties.notifications();
    this.databases = databases;
    this.database =
        SingletonSupplier.of(
            () -> databases.forTasks(Optional.ofNullable(properties.dataSource())));
  }

  boolean hasDataSource() {
    return databases.exist();
  }

  OptionalInt poolSize() {
    return hasDataSource() ? database().poolSize() : OptionalInt.empty();
  }

  boolean isOpen() {
    return store != null;
  }

  /** Registers a listener that is called once, after the table has been opened. */
  void onOpen(Runnable listener) {
    listeners.add(listener);
  }

  /** Returns the database, or throws an exception that says what is missing. */
  TaskDatabase database() {
    return afterStartup(database::obtain);
  }

  /** Returns the store, or throws an exception that says what is missing. */
  TaskStore store() {
    TaskStore opened = store;
    return opened != null ? opened : afterStartup(() -> open(true));
  }

  /** Outside the startup, there is no failure report that would show the suggested action. */
  private static <R> R afterStartup(Supplier<R> work) {
    try {
      return work.get();
    } catch (StartRefusedException missing) {
      throw new StoreException(
          missing.getMessage() + System.lineSeparator() + missing.action(),
          false,
          missing.getCause());
    }
  }

  /** Opens the table if it exists and can be used, and returns whether it is open. */
  boolean openIfPresent() {
    try {
      if (!isOpen() && hasDataSource() && database.obtain().hasTable()) {
        open(false);
      }
    } catch (SQLException | StartRefusedException | StoreException unusable) {
      LOG.debug("Sagas cannot use the task table", unusable);
    }
    return isOpen();
  }

  /**
   * Opens the table, unless it is open.
   *
   * @throws StartRefusedException if it cannot be used
   */
  TaskStore open(boolean create) {
    TaskStore opened;
    lock.lock();
    try {
      opened = store;
      if (opened != null) {
        return opened;
      }
      if (closed) {
        throw StoreException.closed();
      }
      opened = database.obtain().open(create, notifications);
      store = opened;
    } finally {
      lock.unlock();
    }
    listeners.forEach(Runnable::run);
    return opened;
  }

  @Override
  public void close() {
    lock.lock();
    try {
      if (!closed && store != null) {
        store.close();
      }
      closed = true;
    } finally {
      lock.unlock();
    }
  }
}
