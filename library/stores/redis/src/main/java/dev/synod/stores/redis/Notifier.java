package dev.synod.stores.redis;

import dev.synod.patterns.store.Watch.Subscription;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls the listeners for messages. It uses its own thread, because a listener may read the store,
 * and the client's thread must not wait. The client subscribes again after a reconnect.
 */
final class Notifier extends RedisPubSubAdapter<byte[], byte[]> {

  private final Server server;
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();
  private final ReentrantLock connecting = new ReentrantLock();
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          Thread.ofVirtual().name("notifications of Redis").factory());

  private @Nullable StatefulRedisPubSubConnection<byte[], byte[]> connection;
  private boolean closed;

  /** Not a record: subscriptions are compared by identity. */
  private static final class Listener {
    private final String prefix;
    private final Consumer<String> hints;

    Listener(String prefix, Consumer<String> hints) {
      this.prefix = prefix;
      this.hints = hints;
    }
  }

  Notifier(Server server) {
    this.server = server;
  }

  Subscription subscribe(String prefix, Consumer<String> hints, Deadline deadline)
      throws RedisCallException {
    connecting.lock();
    try {
      if (connection == null && !closed) {
        connect(deadline);
      }
    } finally {
      connecting.unlock();
    }
    Listener listener = new Listener(prefix, hints);
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  private void connect(Deadline deadline) throws RedisCallException {
    StatefulRedisPubSubConnection<byte[], byte[]> made;
    try {
      made = server.connections().hints().get();
    } catch (RuntimeException refused) {
      throw RedisCallException.of(refused);
    }
    try {
      made.addListener(this);
      deadline.await(made.async().subscribe(server.channel()));
      connection = made;
    } finally {
      if (connection == null) {
        made.close();
      }
    }
  }

  @Override
  public void message(byte[] channel, byte[] message) {
    String key = new String(message, StandardCharsets.UTF_8);
    for (Listener listener : listeners) {
      if (!key.isEmpty() && key.startsWith(listener.prefix)) {
        try {
          thread.execute(() -> deliver(listener, key));
        } catch (RejectedExecutionException ended) {
          // Notifications end with the store.
        }
      }
    }
  }

  private static void deliver(Listener listener, String key) {
    try {
      listener.hints.accept(key);
    } catch (RuntimeException dropped) {
      // The contract of watch allows lost notifications.
    }
  }

  void close() {
    listeners.clear();
    thread.shutdown();
    connecting.lock();
    try {
      closed = true;
      if (connection != null) {
        connection.close();
      }
    } finally {
      connecting.unlock();
    }
  }
}
