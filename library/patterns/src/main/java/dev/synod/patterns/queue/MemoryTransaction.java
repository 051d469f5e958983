package dev.synod.patterns.queue;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The state behind a connection of {@link MemoryTaskStore}, which cannot execute SQL. */
final class MemoryTransaction implements InvocationHandler {
  /** The rows that the open transaction has written. The store's lock guards this list. */
  final List<MemoryTask> written = new ArrayList<>();

  private final BiConsumer<MemoryTransaction, Boolean> end;
  private volatile boolean autoCommit;

  /** Creates a transaction that calls {@code end} with true to commit and false to roll back. */
  MemoryTransaction(BiConsumer<MemoryTransaction, Boolean> end) {
    this.end = end;
  }

  Connection connection() {
    return (Connection)
        Proxy.newProxyInstance(
            MemoryTransaction.class.getClassLoader(), new Class<?>[] {Connection.class}, this);
  }

  static MemoryTransaction of(Connection connection) {
    if (Proxy.isProxyClass(connection.getClass())
        && Proxy.getInvocationHandler(connection) instanceof MemoryTransaction transaction) {
      return transaction;
    }
    throw new IllegalArgumentException("expected a connection from MemoryTaskStore.connect()");
  }

  void endStatement() {
    if (autoCommit) {
      end.accept(this, true);
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // A connection is equal only to itself.
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments)
      throws SQLFeatureNotSupportedException {
    switch (method.getName() + "/" + method.getParameterCount()) {
      case "commit/0" -> end.accept(this, true);
      case "rollback/0", "close/0" -> end.accept(this, false);
      case "setAutoCommit/1" -> {
        autoCommit = (Boolean) arguments[0];
        endStatement();
      }
      case "getAutoCommit/0" -> {
        return autoCommit;
      }
      case "isClosed/0" -> {
        return false; // Closing only rolls back.
      }
      case "equals/1" -> {
        return proxy == arguments[0];
      }
      case "hashCode/0" -> {
        return 0;
      }
      case "toString/0" -> {
        return "connection to an in-memory task store";
      }
      default ->
          throw new SQLFeatureNotSupportedException(
              "an in-memory task store does not support Connection." + method.getName());
    }
    return null;
  }
}
